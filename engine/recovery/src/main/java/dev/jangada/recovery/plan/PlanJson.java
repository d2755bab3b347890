package dev.jangada.recovery.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.facts.CertificateFiles;
import dev.jangada.hosts.facts.EtcdRunner;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.ProcedureMessage;
import dev.jangada.hosts.procedure.StepKind;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.volumes.PlannedVolume;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Plans as JSON, as they are kept here and on the hosts. They hold names and paths, and no secrets. */
public final class PlanJson {

    /** The version of the document; a reader refuses a newer one. */
    private static final int FORMAT_VERSION = 1;

    private PlanJson() {}

    /** The document. */
    public static ObjectNode of(RecoveryPlan plan) {
        ObjectNode root = Json.object();
        root.put("formatVersion", FORMAT_VERSION);
        root.put("id", plan.id());
        root.put("case", plan.type().code());
        plan.survivor().ifPresent(host -> root.put("survivor", host));
        plan.source().ifPresent(source -> root.put("source", source));
        root.put("token", plan.token());
        root.put("seenRevision", plan.seenRevision());
        root.put("executable", plan.isExecutable());
        messages(root.putArray("obstacles"), plan.obstacles());
        messages(root.putArray("warnings"), plan.warnings());
        root.put("expectedOutageSeconds", plan.outage().toSeconds());
        strings(root.putArray("gone"), plan.gone());
        ObjectNode moved = root.putObject("movedAddresses");
        new TreeMap<>(plan.moved()).forEach(moved::put);
        members(root.putArray("members"), plan.members());
        members(root.putArray("eventsMembers"), plan.eventsMembers());
        ArrayNode stale = root.putArray("staleMembers");
        for (StaleMember member : plan.staleMembers()) {
            strings(stale.addObject().put("id", Long.toHexString(member.id())).putArray("peerUrls"), member.peerUrls());
        }
        strings(root.putArray("supersededHosts"), plan.supersededHosts());
        plan.target().addTo(root);
        if (!plan.volumes().isEmpty()) {
            PlannedVolume.addTo(root.putArray("volumes"), plan.volumes());
        }
        ArrayNode steps = root.putArray("steps");
        for (PlannedStep step : plan.steps()) {
            strings(steps.addObject().put("step", step.type().code()).putArray("hosts"), step.hosts());
        }
        return root;
    }

    private static void members(ArrayNode array, List<PlannedMember> members) {
        for (PlannedMember member : members) {
            ObjectNode node = array.addObject();
            node.put("host", member.host()).put("name", member.name()).put("unit", member.unit());
            strings(node.putArray("peerUrls"), member.peerUrls());
            member.settings().ifPresent(file -> node.put("settings", file));
            node.put("clientUrl", member.clientUrl())
                    .put("dataDirectory", member.dataDirectory())
                    .put("logDirectory", member.logDirectory());
            member.clientFiles()
                    .ifPresent(files -> node.putObject("clientFiles")
                            .put("ca", files.ca())
                            .put("certificate", files.certificate())
                            .put("key", files.key()));
        }
    }

    private static void strings(ArrayNode array, List<String> values) {
        values.forEach(array::add);
    }

    /** Adds messages to an array, each with its code and its English text. */
    public static void messages(ArrayNode array, List<LocalizedMessage> messages) {
        for (LocalizedMessage message : messages) {
            ObjectNode node = array.addObject().put("code", message.code()).put("message", message.toString());
            if (ProcedureWarning.isUndone(message)) {
                node.put("undone", true);
            }
        }
    }

    /** The warnings of a stored plan that a resumed procedure must report too. They are in English. */
    public static List<LocalizedMessage> undone(JsonNode plan) {
        return plan.path("warnings")
                .valueStream()
                .filter(warning -> warning.path("undone").asBoolean())
                .map(warning -> PlanWarning.UNDONE_BEFORE_RESUME.of(
                        warning.path("message").asText()))
                .toList();
    }

    /**
     * Reads a plan that can be executed.
     *
     * @param name where it comes from, for messages
     * @param stepByCode throws {@link IllegalArgumentException} for an unknown code
     * @throws Problem if it is no such plan, or from a newer Jangada
     */
    public static RecoveryPlan read(JsonNode root, String name, Function<String, StepKind> stepByCode) {
        if (root.path("formatVersion").asInt(0) != FORMAT_VERSION
                || !root.path("executable").asBoolean()) {
            throw new Problem(ExitCode.FAILED, ProcedureMessage.NO_PLAN, name);
        }
        try {
            return new RecoveryPlan(
                    text(root, "id"),
                    Arrays.stream(RecoveryCase.values())
                            .filter(type -> type.code().equals(root.path("case").asText()))
                            .findFirst()
                            .orElseThrow(() -> new IllegalArgumentException("case")),
                    optional(root, "survivor"),
                    optional(root, "source"),
                    text(root, "token"),
                    root.path("seenRevision").asLong(),
                    strings(root.path("gone")),
                    moved(root.path("movedAddresses")),
                    members(root.path("members")),
                    steps(root.path("steps"), stepByCode),
                    List.of(),
                    undone(root),
                    Duration.ofSeconds(root.path("expectedOutageSeconds").asLong()),
                    staleMembers(root.path("staleMembers")),
                    members(root.path("eventsMembers")),
                    strings(root.path("supersededHosts")),
                    PlanTarget.read(root),
                    PlannedVolume.read(root.path("volumes")));
        } catch (IllegalArgumentException e) {
            throw new Problem(e, ExitCode.FAILED, ProcedureMessage.NO_PLAN, name);
        }
    }

    private static List<StaleMember> staleMembers(JsonNode array) {
        var members = new ArrayList<StaleMember>();
        for (JsonNode node : array) {
            members.add(new StaleMember(Long.parseUnsignedLong(text(node, "id"), 16), strings(node.path("peerUrls"))));
        }
        return members;
    }

    private static Map<String, String> moved(JsonNode object) {
        Map<String, String> moved = new HashMap<>();
        object.properties()
                .forEach(address ->
                        moved.put(address.getKey(), address.getValue().asText()));
        return moved;
    }

    private static List<PlannedMember> members(JsonNode array) {
        var members = new ArrayList<PlannedMember>();
        for (JsonNode node : array) {
            JsonNode files = node.path("clientFiles");
            members.add(new PlannedMember(
                    text(node, "host"),
                    text(node, "name"),
                    runner(optional(node, "unit"), optional(node, "settings")),
                    strings(node.path("peerUrls")),
                    text(node, "clientUrl"),
                    text(node, "dataDirectory"),
                    text(node, "logDirectory"),
                    files.isObject()
                            ? Optional.of(new CertificateFiles(
                                    text(files, "ca"), text(files, "certificate"), text(files, "key")))
                            : Optional.empty()));
        }
        return members;
    }

    private static EtcdRunner runner(Optional<String> unit, Optional<String> settings) {
        if (unit.isEmpty()) {
            return new EtcdRunner.StaticPod(settings.orElse(""));
        }
        return settings.isPresent()
                ? new EtcdRunner.Container(unit.get(), settings)
                : new EtcdRunner.SystemdUnit(unit.get());
    }

    private static List<PlannedStep> steps(JsonNode array, Function<String, StepKind> stepByCode) {
        var steps = new ArrayList<PlannedStep>();
        for (JsonNode node : array) {
            steps.add(new PlannedStep(stepByCode.apply(text(node, "step")), strings(node.path("hosts"))));
        }
        return steps;
    }

    private static List<String> strings(JsonNode array) {
        var strings = new ArrayList<String>();
        array.forEach(value -> strings.add(value.asText()));
        return strings;
    }

    private static Optional<String> optional(JsonNode node, String name) {
        return Optional.of(node.path(name).asText()).filter(text -> !text.isEmpty());
    }

    private static String text(JsonNode node, String name) {
        return optional(node, name).orElseThrow(() -> new IllegalArgumentException(name));
    }
}
