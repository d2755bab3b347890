package dev.jangada.hosts.procedure;

import dev.jangada.concurrent.Workers;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostScript;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The newest procedure as the hosts know it, from whichever workstation it is run, also when it has ended.
 *
 * @param who the user and machine that run it
 * @param hasEnded whether it holds no host any more
 * @param journals what it did on each host that knows it: one JSON document on each line
 */
public record HostJournals<P extends ProcedurePlan>(
        P plan, String who, boolean hasEnded, Map<String, String> journals) {

    private static final int MAX_PARALLEL_HOSTS = 32;
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    public HostJournals {
        journals = Map.copyOf(journals);
    }

    /** The output of {@code journal.sh}. */
    private record HostAnswer(String id, String who, boolean isHeld, String plan, String journal) {

        private static final int OUTPUT_LINES = 4;

        /** Empty if the host knows of no procedure. */
        static Optional<HostAnswer> of(String output) {
            String[] lines = output.split("\n", OUTPUT_LINES);
            String[] holder = lines[0].split(" ", 2);
            return lines.length < OUTPUT_LINES - 1 || holder.length < 2
                    ? Optional.empty()
                    : Optional.of(new HostAnswer(
                            holder[0],
                            holder[1],
                            lines[1].equals("held"),
                            lines[2],
                            lines.length < OUTPUT_LINES ? "" : lines[OUTPUT_LINES - 1]));
        }
    }

    /**
     * Asks all hosts at once. A procedure that has locked a host takes precedence over one that has ended later.
     *
     * @return empty if no host knows of any
     * @throws Problem if its plan is from a newer Jangada, or a host did not say, and no other knows of any
     */
    public static <P extends ProcedurePlan> Optional<HostJournals<P>> newest(
            HostConnections hosts, ProcedurePlan.Reader<P> reader) {
        return newest(hosts, reader, READ_TIMEOUT);
    }

    /** The same with another time limit for each host. */
    public static <P extends ProcedurePlan> Optional<HostJournals<P>> newest(
            HostConnections hosts, ProcedurePlan.Reader<P> reader, Duration limit) {
        var answers = new ConcurrentHashMap<String, HostAnswer>();
        var silent = new ConcurrentLinkedQueue<Problem>();
        List<ConnectedHost> reachable = List.copyOf(hosts.reachable().values());
        Command script = HostScript.of(HostJournals.class, "journal.sh").within(limit);
        Workers.forEach(reachable, Math.clamp(reachable.size(), 1, MAX_PARALLEL_HOSTS), host -> {
            try {
                HostAnswer.of(host.asRoot().output(script)).ifPresent(answer -> answers.put(host.name(), answer));
            } catch (Problem problem) {
                silent.add(problem);
            }
        });
        if (answers.isEmpty() && !silent.isEmpty()) {
            throw silent.element();
        }
        return answers.entrySet().stream()
                .max(Comparator.comparing((Map.Entry<String, HostAnswer> one) ->
                                one.getValue().isHeld())
                        .thenComparing(one -> one.getValue().id()))
                .map(newest -> of(newest.getKey(), newest.getValue(), answers, reader));
    }

    private static <P extends ProcedurePlan> HostJournals<P> of(
            String host, HostAnswer newest, Map<String, HostAnswer> answers, ProcedurePlan.Reader<P> reader) {
        var journals = new HashMap<String, String>();
        answers.forEach((name, answer) -> {
            if (answer.id().equals(newest.id())) {
                journals.put(name, answer.journal());
            }
        });
        try {
            P plan = reader.read(Json.mapper().readTree(newest.plan()), host + ":" + newest.id());
            return new HostJournals<>(plan, newest.who(), !newest.isHeld(), journals);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
