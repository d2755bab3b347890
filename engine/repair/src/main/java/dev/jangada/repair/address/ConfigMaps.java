package dev.jangada.repair.address;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.addresses.AddressConfigMaps;
import dev.jangada.recovery.proof.ApiServer;
import dev.jangada.repair.procedure.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes the new addresses into the ConfigMaps from which kubeadm, joining nodes and kube-proxy learn them. */
record ConfigMaps(StepContext context, Moves moves) {

    private static final String OTHERS_FILE = "changed-addresses.objects";
    private static final Duration API_TIMEOUT = Duration.ofMinutes(2);

    static ConfigMaps of(StepContext context) {
        return new ConfigMaps(context, context.parameters(Moves.class));
    }

    /** Without an API server, the repair continues: the diagnosis at its end names the reason. */
    void update() {
        ApiServer server = context.apiServer();
        boolean isUp = context.waiting()
                .until(
                        AddressMessage.WAIT_API.of(),
                        API_TIMEOUT,
                        () -> Optional.of(!server.get("namespace/kube-system").isEmpty()),
                        _ -> false);
        if (!isUp) {
            return;
        }
        List<String> others =
                of(moves).update(server, (name, before) -> context.save("configmap-" + name + ".json", before));
        context.save(OTHERS_FILE, String.join(", ", others));
    }

    static AddressConfigMaps of(Moves moves) {
        return new AddressConfigMaps(
                moves::apply,
                moves.moves().stream()
                        .map(move -> move.host() + "=" + move.to())
                        .collect(Collectors.joining(",")));
    }

    List<LocalizedMessage> notes() {
        Optional<String> others = context.load(OTHERS_FILE);
        if (others.isEmpty()) {
            return List.of(AddressWarning.CONFIG_MAPS_NOT_UPDATED.of(moves.describe()));
        }
        return others.get().isEmpty()
                ? List.of()
                : List.of(AddressWarning.OTHER_OBJECTS.of(others.get(), moves.describe()));
    }
}
