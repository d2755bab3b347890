package dev.jangada.settings;

import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.LabelSelector;
import java.util.List;

/**
 * What to back up; each value works like the option of the same name. Lists hold globs; an empty list includes
 * everything, or excludes nothing. Whether a kind exists, only a cluster knows.
 *
 * @param selector the label selector
 * @param includeWorkers whether to include the files of workers, and not only those of the control plane and etcd
 */
public record SelectionSettings(
        List<String> includeNamespaces,
        List<String> excludeNamespaces,
        List<String> includeKinds,
        List<String> excludeKinds,
        List<String> includeNames,
        List<String> excludeNames,
        LabelSelector selector,
        FieldSelector fieldSelector,
        boolean includeWorkers) {

    public SelectionSettings {
        includeNamespaces = List.copyOf(includeNamespaces);
        excludeNamespaces = List.copyOf(excludeNamespaces);
        includeKinds = List.copyOf(includeKinds);
        excludeKinds = List.copyOf(excludeKinds);
        includeNames = List.copyOf(includeNames);
        excludeNames = List.copyOf(excludeNames);
    }
}
