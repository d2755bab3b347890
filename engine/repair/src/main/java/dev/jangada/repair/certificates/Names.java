package dev.jangada.repair.certificates;

import dev.jangada.problem.NameList;
import java.util.List;

/** Shortens lists of files for messages. */
final class Names {

    private Names() {}

    /** The first few, without their usual directories. */
    static String ofFiles(List<String> paths) {
        return NameList.of(paths.stream()
                .map(path ->
                        path.replaceFirst("^/(etc/kubernetes(/pki|/ssl)?|etc/ssl/etcd/ssl|var/lib/kubelet/pki)/", ""))
                .distinct()
                .toList());
    }
}
