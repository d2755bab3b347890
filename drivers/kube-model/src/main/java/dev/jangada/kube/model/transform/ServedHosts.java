package dev.jangada.kube.model.transform;

import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the host names under which a cluster is reached. */
public final class ServedHosts {

    private ServedHosts() {}

    /**
     * Those in the Ingresses and other routes of a source, in lower case.
     *
     * @throws Problem if the objects cannot be read
     */
    public static Set<String> in(ObjectSource source) {
        Set<String> hosts = ConcurrentHashMap.newKeySet();
        source.kinds().all().stream()
                .filter(kind -> HostNames.isServed(kind.groupKind(), "spec.")
                        && source.coverage().covers(kind.groupKind()))
                .forEach(kind -> {
                    var _ = source.read(
                            kind,
                            Selection.ALL,
                            route -> TextFields.of(kind.groupKind(), route.tree())
                                    .forEach((path, text) -> {
                                        if (HostNames.isServed(kind.groupKind(), path)) {
                                            var _ = DnsNames.replace(text, found -> {
                                                hosts.add(found.name().toLowerCase(Locale.ROOT));
                                                return found.name();
                                            });
                                        }
                                    }));
                });
        return hosts;
    }
}
