package dev.jangada.kubespray.check;

import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.kubespray.variable.KubesprayVariables;
import dev.jangada.problem.Severity;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The form of the image repositories and download URLs that an inventory sets. Findings show no values, which can contain credentials. */
final class DownloadRules {

    /** Kubespray appends a slash and a name, and an image name has no scheme, credentials, spaces or empty parts. */
    private static final Pattern INVALID_REPOSITORY = Pattern.compile("//|/$|[@\\s]");

    private static final Pattern URL = Pattern.compile("(?i)(https?|ftp|file)://.*");

    private DownloadRules() {}

    static List<Finding> check(PlannedCluster cluster) {
        return Finding.onEach(cluster.hosts(), host -> {
            VariableValues values = cluster.values(host);
            return values.names().stream()
                    .filter(KubesprayVariables::isDownloadLocation)
                    .filter(name -> KubesprayVariables.name(name)
                            .filter(known -> known.isReadBy(cluster.release()))
                            .isPresent())
                    .sorted()
                    .flatMap(name -> values
                            .text(name)
                            .flatMap(text -> brokenRule(name, text.strip()))
                            .map(rule -> Finding.of(Severity.ERROR, rule, name).about(name, values))
                            .stream());
        });
    }

    private static Optional<Rule> brokenRule(String name, String text) {
        return name.endsWith("_url")
                ? Optional.of(Rule.INVALID_DOWNLOAD_URL)
                        .filter(_ -> !URL.matcher(text).matches())
                : Optional.of(Rule.INVALID_IMAGE_REPOSITORY)
                        .filter(_ -> INVALID_REPOSITORY.matcher(text).find());
    }
}
