package dev.jangada.operations.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.ssh.SshMessage;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.access.Surroundings;
import dev.jangada.operations.access.UserSettings;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.RepositoryOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code recover} does if logins only time out, as they do on an overloaded workstation. */
@Tag("gate")
@Tag("recovery")
class SlowLoginsTest {

    private final FakeUser user = new FakeUser();
    private final Queue<String> logins = new ConcurrentLinkedQueue<>();

    @TempDir
    private Path folder;

    private Proposal preview(Map<String, SshMessage> failures) throws IOException {
        Path settings = Files.writeString(folder.resolve("jangada.yaml"), """
                hosts:
                - {name: node1, address: 127.0.0.1, roles: [control-plane, etcd]}
                - {name: node2, address: 127.0.0.2, roles: [control-plane, etcd]}
                """);
        Function<Host, ConnectedHost> connect = host -> {
            logins.add(host.name());
            var reason = new Problem(ExitCode.FAILED, failures.getOrDefault(host.name(), SshMessage.NO_ANSWER), 10);
            throw new Problem(ExitCode.FAILED, SshMessage.NOT_CONNECTED, host.name(), host.address(), reason);
        };
        Map<String, String> environment = Map.of("HOME", folder.toString());
        var setup = new UserSetup(
                environment,
                new UserSettings(Optional.of(settings), environment, user),
                user,
                user,
                new Surroundings(RepositoryOptions.defaults(), RepositoryLocation::connect, Optional.of(connect)));
        try (var recover = new Recover(new Cluster(setup, "test", ClusterOverrides.NONE, FakeUser.HINTS))) {
            return recover.preview(
                    new RecoverRequest(Optional.empty(), List.of(), false, Optional.empty(), true, false),
                    PlanningListener.NONE);
        }
    }

    @Test
    void allAreTriedAgainAndThenTheStateIsUnknown() throws IOException {
        Proposal proposal = preview(Map.of());

        assertThat(logins).containsExactlyInAnyOrder("node1", "node1", "node2", "node2");
        assertThat(user.warnings()).containsExactly("slow-logins");
        assertThat(proposal.diagnosis().orElseThrow().causes())
                .extracting(Cause::code)
                .containsExactly("no-response");
        assertThat(proposal.recovery()).as("its obstacles would suggest --gone").isEmpty();
        assertThat(proposal.isRefused()).isTrue();
        assertThat(proposal.toJson().path("case").asText()).isEqualTo("unknown");
    }

    @Test
    void anyOtherResultShowsThatThisMachineWorks() throws IOException {
        Proposal proposal = preview(Map.of("node1", SshMessage.PORT_CLOSED));

        assertThat(logins).containsExactlyInAnyOrder("node1", "node2");
        assertThat(proposal.isRefused()).isTrue();
    }
}
