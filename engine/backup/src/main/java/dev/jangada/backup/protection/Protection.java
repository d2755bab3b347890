package dev.jangada.backup.protection;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.metrics.PrometheusText;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.Platform;
import dev.jangada.problem.LocalizedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What protects a cluster, and what would be lost now.
 *
 * @param rows one for each {@link Layer} that applies, in that order
 * @param copies the details of {@link Layer#SECOND_COPY}
 */
public record Protection(List<Row> rows, List<CopyRow> copies) {
    /** Nothing is known. */
    public static final Protection UNKNOWN = all(State.UNKNOWN);

    public Protection {
        rows = List.copyOf(rows);
        copies = List.copyOf(copies);
    }

    /** A table in which every layer has the same state. */
    public static Protection all(State state) {
        return new Protection(
                Stream.of(Layer.values())
                        .filter(layer -> !layer.isOptional())
                        .map(layer -> Row.of(layer, state, Optional.empty()))
                        .toList(),
                List.of());
    }

    public Row row(Layer layer) {
        return rows.stream().filter(row -> row.layer() == layer).findFirst().orElseThrow();
    }

    /** The layers in a state. */
    public List<Layer> layers(State state) {
        return rows.stream().filter(row -> row.state() == state).map(Row::layer).toList();
    }

    /** This table with a changed row. */
    public Protection with(Layer layer, UnaryOperator<Row> change) {
        return new Protection(
                rows.stream()
                        .map(row -> row.layer() == layer ? change.apply(row) : row)
                        .toList(),
                copies);
    }

    /** The titles of the columns: layer, state, loss and next step. */
    public static List<LocalizedMessage> columns() {
        return Stream.of(
                        ProtectionMessage.COLUMN_LAYER,
                        ProtectionMessage.COLUMN_STATE,
                        ProtectionMessage.COLUMN_LOSS,
                        ProtectionMessage.COLUMN_NEXT)
                .map(LocalizedMessage::of)
                .toList();
    }

    /** The rows by the codes of their layers. */
    public ObjectNode json() {
        ObjectNode json = Json.object();
        for (Row row : rows) {
            ObjectNode one =
                    json.putObject(row.layer().code()).put("state", row.state().code());
            row.last().ifPresent(time -> one.put(row.layer().timeField(), time.toString()));
            row.count().ifPresent(count -> one.put("covered", count.covered()).put("total", count.total()));
            row.omitted().ifPresent(selection -> one.put("selection", selection));
            row.needs().ifPresent(layer -> one.put("needs", layer.code()));
            row.platform().ifPresent(platform -> one.put("platform", platform.code()));
        }
        copies.forEach(copy ->
                copy.addTo(json.withObjectProperty(Layer.SECOND_COPY.code()).withArrayProperty("copies")));
        return json;
    }

    /** The same with the loss and the next step of each row in English. */
    public ObjectNode json(Instant now, Function<String[], String> command) {
        ObjectNode json = json();
        for (Row row : rows) {
            ObjectNode one = json.withObjectProperty(row.layer().code())
                    .put("atRisk", row.loss(now).toString());
            row.next(command).ifPresent(step -> one.put("next", step.toString()));
        }
        return json;
    }

    /** Adds the state of each layer to metrics. */
    public void addMetrics(PrometheusText out) {
        rows.stream()
                .filter(row -> row.layer() == Layer.OBJECT_LOCK)
                .flatMap(row -> row.last().stream())
                .forEach(until -> {
                    out.gauge(
                            "jangada_protected_until_timestamp_seconds",
                            "When the first object lock of the repository ends.");
                    out.sample(until);
                });
        out.gauge("jangada_protection", "1 for the state that a layer of protection is in, 0 for the others.");
        for (Row row : rows) {
            for (State state : State.values()) {
                out.sample(row.state() == state ? 1 : 0, "layer", row.layer().code(), "state", state.code());
            }
        }
        CopyRow.addMetrics(copies, out);
    }

    /** How many of the hosts or PVCs are in the backup. */
    public record Count(long covered, long total) {
        boolean isAll() {
            return covered >= total;
        }
    }

    /**
     * The state of one layer. It quotes no errors.
     *
     * @param last the time of the newest data that this layer protects, or of its last success; for object lock, the end of the protection
     * @param count for host files, volumes and locked backups, if it is known
     * @param omitted the options of the selection, if the backups have only some objects. Status documents have {@link #SOME}
     * @param needs the layer that must be set up first, if this one cannot work without it
     * @param platform the platform on which this layer is impossible, or is not set up as usual
     */
    public record Row(
            Layer layer,
            State state,
            Optional<Instant> last,
            Optional<Count> count,
            Optional<String> omitted,
            Optional<Layer> needs,
            Optional<Platform> platform) {
        /** Stands for a selection whose names must not be shown. */
        public static final String SOME = "";

        /** A row without further facts. */
        public static Row of(Layer layer, State state, Optional<Instant> last) {
            return new Row(layer, state, last, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        }

        public Row with(State other) {
            return new Row(layer, other, last, count, omitted, needs, platform);
        }

        public Row with(Count other) {
            return new Row(layer, state, last, Optional.of(other), omitted, needs, platform);
        }

        public Row omitting(String selection) {
            return new Row(layer, state, last, count, Optional.of(selection), needs, platform);
        }

        public Row needing(Layer other) {
            return new Row(layer, state, last, count, omitted, Optional.of(other), platform);
        }

        public Row limitedBy(Platform other) {
            return new Row(layer, state, last, count, omitted, Optional.empty(), Optional.of(other));
        }

        /** What is covered, such as "2 of 3 PVCs"; empty if there is nothing to count or omit. */
        public Optional<LocalizedMessage> detail() {
            return count.map(known -> LocalizedMessage.of(
                            switch (layer) {
                                case OBJECT_LOCK -> ProtectionMessage.BACKUPS;
                                case VOLUMES -> ProtectionMessage.PVCS;
                                case IMAGES -> ProtectionMessage.IMAGES_STORED;
                                default -> ProtectionMessage.HOSTS;
                            },
                            known.covered(),
                            known.total()))
                    .or(() -> omitted.map(selection -> LocalizedMessage.of(
                            selection.equals(SOME) ? ProtectionMessage.SOME_OBJECTS : ProtectionMessage.SELECTION,
                            selection)));
        }

        /** What would be lost now, or for layers that store nothing, what the cluster depends on. */
        public LocalizedMessage loss(Instant now) {
            if (last.isEmpty()) {
                return LocalizedMessage.of(state == State.UNKNOWN ? ProtectionMessage.UNKNOWN : lossWithoutData());
            }
            ProtectionMessage message = switch (layer) {
                case OBJECTS, ETCD, HOST_FILES, VOLUMES, IMAGES, CONTINUOUS_BACKUP -> ProtectionMessage.CHANGES_OF;
                case SCHEDULE -> ProtectionMessage.LAST_RUN;
                case VERIFICATION -> ProtectionMessage.LAST_VERIFIED;
                case DRILL -> ProtectionMessage.LAST_DRILL;
                case SECOND_COPY -> ProtectionMessage.COPY_LAG;
                case OBJECT_LOCK ->
                    last.get().isAfter(now) ? ProtectionMessage.PROTECTED_UNTIL : ProtectionMessage.NOT_PROTECTED;
                case NOTIFICATIONS -> ProtectionMessage.UNSENT_FOR;
            };
            if (layer == Layer.OBJECT_LOCK) {
                return LocalizedMessage.of(message, last.get());
            }
            LocalizedMessage loss = LocalizedMessage.of(message, age(Duration.between(last.get(), now)));
            return count.filter(known -> !known.isAll())
                    .map(known -> LocalizedMessage.of(
                            switch (layer) {
                                case VOLUMES -> ProtectionMessage.AND_PVCS;
                                case IMAGES -> ProtectionMessage.AND_IMAGES;
                                default -> ProtectionMessage.AND_HOSTS;
                            },
                            loss,
                            known.total() - known.covered()))
                    .orElse(loss);
        }

        private ProtectionMessage lossWithoutData() {
            return switch (layer) {
                case OBJECTS -> ProtectionMessage.ALL_OBJECTS;
                case ETCD -> ProtectionMessage.ALL_ETCD;
                case HOST_FILES -> ProtectionMessage.ALL_HOST_FILES;
                case VOLUMES -> hasNothingToProtect() ? ProtectionMessage.NOTHING : ProtectionMessage.ALL_VOLUMES;
                case IMAGES -> ProtectionMessage.UNKNOWN;
                case CONTINUOUS_BACKUP -> ProtectionMessage.BETWEEN_BACKUPS;
                case SCHEDULE -> ProtectionMessage.NO_RUNS;
                case VERIFICATION -> ProtectionMessage.NOT_VERIFIED;
                case DRILL -> ProtectionMessage.NOT_DRILLED;
                case SECOND_COPY -> ProtectionMessage.ONE_COPY;
                case OBJECT_LOCK -> ProtectionMessage.NOT_PROTECTED;
                case NOTIFICATIONS -> state == State.ON ? ProtectionMessage.NOTHING : ProtectionMessage.NOT_NOTIFIED;
            };
        }

        private boolean hasNothingToProtect() {
            return count.filter(known -> known.total() == 0).isPresent();
        }

        /** Rounded up, because it states a loss. */
        static LocalizedMessage age(Duration age) {
            long minutes = Math.max(1, Math.ceilDiv(age.toSeconds(), 60));
            if (minutes < 120) {
                return LocalizedMessage.of(ProtectionMessage.MINUTES, minutes);
            }
            long hours = Math.ceilDiv(minutes, 60);
            return hours <= 72
                    ? LocalizedMessage.of(ProtectionMessage.HOURS, hours)
                    : LocalizedMessage.of(ProtectionMessage.DAYS, Math.ceilDiv(hours, 24));
        }

        /**
         * What to do next; empty if the layer works. A command comes last in it, after a colon.
         *
         * @param command writes words as a command line for this cluster
         */
        public Optional<LocalizedMessage> next(Function<String[], String> command) {
            Function<String, LocalizedMessage> run = words ->
                    LocalizedMessage.of(ProtectionMessage.RUN, command.apply(("jangada " + words).split(" ", -1)));
            // The setup cannot write the settings of a Helm chart.
            Function<String, LocalizedMessage> setup =
                    keys -> LocalizedMessage.of(ProtectionMessage.SET_OR_RUN, keys, run.apply("setup"));
            return switch (state) {
                case ON ->
                    count.filter(known -> !known.isAll() && layer != Layer.OBJECT_LOCK)
                            .map(_ -> layer == Layer.VOLUMES
                                    ? run.apply("volumes plan")
                                    : setup.apply("hosts, selection.includeWorkers"));
                case OFF -> hasNothingToProtect() ? Optional.empty() : Optional.of(setUp(run, setup));
                case FAILING -> Optional.of(run.apply(investigation()));
                case UNKNOWN -> Optional.empty();
            };
        }

        private LocalizedMessage setUp(
                Function<String, LocalizedMessage> run, Function<String, LocalizedMessage> setup) {
            if (platform.isPresent()) {
                if (!platform.get().mayOfferEtcd() || (layer != Layer.ETCD && layer != Layer.CONTINUOUS_BACKUP)) {
                    return LocalizedMessage.of(
                            ProtectionMessage.NOT_ON_PLATFORM, platform.get().title());
                }
                return LocalizedMessage.of(
                        ProtectionMessage.SET,
                        layer == Layer.ETCD ? "cluster.etcd.snapshotCommand" : "cluster.etcd.endpoints");
            }
            if (needs.isPresent()) {
                return LocalizedMessage.of(
                        ProtectionMessage.SET_UP_FIRST, needs.get().title());
            }
            return switch (layer) {
                case OBJECTS -> run.apply("setup");
                case ETCD, HOST_FILES -> setup.apply("hosts");
                case NOTIFICATIONS -> setup.apply("notify");
                case VOLUMES -> LocalizedMessage.of(ProtectionMessage.SET_VOLUMES_OR_RUN, run.apply("setup"));
                case IMAGES -> LocalizedMessage.of(ProtectionMessage.SET, "volumes.images");
                case CONTINUOUS_BACKUP -> run.apply("schedule install --continuous");
                case SCHEDULE -> run.apply("schedule install");
                case VERIFICATION -> LocalizedMessage.of(ProtectionMessage.SET, "schedule.verify");
                case OBJECT_LOCK -> LocalizedMessage.of(ProtectionMessage.SET, "repository.protectFor");
                case DRILL -> setup.apply("drill: true");
                case SECOND_COPY -> setup.apply("copies");
            };
        }

        private String investigation() {
            return switch (layer) {
                case OBJECTS, ETCD -> "backup create";
                case HOST_FILES -> "hosts list";
                case VOLUMES -> "volumes list";
                case IMAGES -> "images list";
                case CONTINUOUS_BACKUP, SCHEDULE -> "schedule status";
                case VERIFICATION -> last.isEmpty() ? "backup verify latest" : "repository check --read-data";
                case DRILL -> "backup evidence --drill latest";
                case SECOND_COPY -> "backup copy";
                case OBJECT_LOCK -> "repository protect";
                case NOTIFICATIONS -> "notify test";
            };
        }
    }
}
