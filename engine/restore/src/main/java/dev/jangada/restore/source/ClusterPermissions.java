package dev.jangada.restore.source;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The ClusterRoleBindings of the ServiceAccounts in the selected namespaces, and the ClusterRoles that those namespaces are given. */
final class ClusterPermissions {

    private static final String ACCOUNTS = "system:serviceaccount";

    private final RestoreOptions options;
    private final Set<ObjectKey> restored = new HashSet<>();
    private final List<KubeObject> bindings = new ArrayList<>();

    /** Reads the bindings of a source. */
    ClusterPermissions(ObjectSource source, RestoreOptions options) {
        this.options = options;
        read(source, RestoredKinds.CLUSTER_ROLE_BINDING, binding -> {
            JsonNode subjects = binding.tree().path("subjects");
            if (subjects.valueStream().anyMatch(this::isSelected)) {
                bindings.add(binding);
                // Restoring a namespace must give nothing to anybody else.
                if (subjects.valueStream().allMatch(this::isSelected)) {
                    restored.add(binding.key());
                    addRole(binding);
                }
            }
        });
        read(source, RestoredKinds.ROLE_BINDING, binding -> {
            if (isSelected(binding.namespace())) {
                addRole(binding);
            }
        });
    }

    private void read(ObjectSource source, GroupKind kind, Consumer<KubeObject> consumer) {
        Selection selection = options.selection();
        try {
            source.kinds()
                    .find(kind)
                    .filter(found -> source.coverage().covers(kind) && selection.wants(found))
                    .ifPresent(found -> {
                        var _ = source.read(found, selection, consumer::accept);
                    });
        } catch (Problem forbidden) {
            // The owner of a namespace could not create them either.
            System.getLogger(ClusterPermissions.class.getName()).log(System.Logger.Level.DEBUG, kind.kind(), forbidden);
        }
    }

    private void addRole(KubeObject binding) {
        JsonNode role = binding.tree().path("roleRef");
        if (role.path("kind").asText().equals(RestoredKinds.CLUSTER_ROLE.kind())) {
            restored.add(new ObjectKey(
                    RestoredKinds.CLUSTER_ROLE, "", role.path("name").asText()));
        }
    }

    /** Whether a subject stands for ServiceAccounts of a selected namespace: as such, as a user or as a group. */
    boolean isSelected(JsonNode subject) {
        if (subject.path("kind").asText().equals("ServiceAccount")) {
            return isSelected(subject.path("namespace").asText());
        }
        String name = subject.path("name").asText();
        String[] parts = name.split(":", -1);
        return name.startsWith(ACCOUNTS) && parts.length > 2 && isSelected(parts[2]);
    }

    private boolean isSelected(String namespace) {
        return options.selection().wantsNamespace(namespace)
                && (options.has(RestoreFlag.SYSTEM_NAMESPACES) || !Sanitizer.SYSTEM_NAMESPACES.contains(namespace));
    }

    boolean includes(ObjectKey key) {
        return restored.contains(key);
    }

    boolean includesAny(GroupKind kind) {
        return restored.stream().anyMatch(key -> key.groupKind().equals(kind));
    }

    /** The ClusterRoleBindings with a selected subject, even those that have other subjects too. */
    List<KubeObject> bindings() {
        return bindings;
    }
}
