package dev.jangada.repair.webhooks;

import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.StepKind.Scope;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.procedure.Repair;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairStepType;
import dev.jangada.repair.procedure.StepContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Suspends the webhooks and APIServices that {@link DeadBackends} has found, after it has saved a copy of each on a node. */
public final class SuspendExtensions implements Repair {
    static final String CODE = "suspend-extensions";

    private static final Duration UNBLOCK_TIMEOUT = Duration.ofMinutes(2);

    private static final RepairStepType SUSPEND = RepairStepType.of(
                    CODE,
                    WebhookMessage.SUSPEND_TITLE,
                    WebhookMessage.SUSPEND,
                    Scope.WORKSTATION,
                    SuspendExtensions::suspend)
            .undoneBy(SuspendExtensions::putBack)
            .reporting(SuspendExtensions::notes);

    /** The parameters of the step: what it may suspend. */
    record Targets(List<Extension> extensions) {
        /** The name of the saved copy, which also records that the extension may have been suspended. */
        String file(Extension extension) {
            return extension.resource() + "-" + (extensions.indexOf(extension) + 1) + ".json";
        }
    }

    @Override
    public String code() {
        return CODE;
    }

    @Override
    public List<RepairStepType> steps() {
        return List.of(SUSPEND);
    }

    @Override
    public void plan(List<Cause> causes, Observation observation, RepairDraft draft) {
        String node = causes.getFirst().hosts().getFirst();
        List<Blockade> blockades = observation.get(new DeadBackends.Trial(node)).orElseThrow();
        List<Extension> proven = blockades.stream().map(Blockade::extension).toList();
        List<Extension> suspects = blockades.stream()
                .flatMap(blockade -> blockade.sameBackend().stream())
                .filter(other -> !proven.contains(other))
                .distinct()
                .toList();
        proven.forEach(extension -> draft.warning(consequence(extension), extension.title()));
        if (!suspects.isEmpty()) {
            draft.warning(WebhookWarning.SAME_BACKEND, titles(suspects));
        }
        draft.add(
                SUSPEND,
                List.of(node),
                new Targets(Stream.concat(proven.stream(), suspects.stream()).toList()),
                titles(proven));
        if (blockades.stream().anyMatch(Blockade::isOutage)) {
            // Its controllers would wait for up to 17 minutes before they try a failed request again.
            draft.restart(
                    ObservedHost.names(observation.hosts(HostRole.CONTROL_PLANE)),
                    List.of(Component.CONTROLLER_MANAGER.program()));
        }
    }

    private static WebhookWarning consequence(Extension extension) {
        return extension.isWebhook() ? WebhookWarning.UNPROTECTED : WebhookWarning.UNSERVED;
    }

    private static String titles(List<Extension> extensions) {
        return extensions.stream().map(Extension::title).collect(Collectors.joining(", "));
    }

    /** Everything is tried again first: a backend may have been restarting, or may have returned since the plan was made. */
    private static void suspend(StepContext context) {
        Targets targets = context.parameters(Targets.class);
        Kubectl kubectl = context.apiServer()::kubectl;
        var _ = context.waiting()
                .until(
                        WebhookMessage.WAIT_UNBLOCKED.of(),
                        UNBLOCK_TIMEOUT,
                        () -> {
                            List<Extension> blocking = WebhookTrial.run(kubectl).stream()
                                    .map(Blockade::extension)
                                    .filter(targets.extensions()::contains)
                                    .toList();
                            blocking.forEach(extension -> suspend(context, kubectl, extension));
                            return Optional.of(true).filter(_ -> blocking.isEmpty());
                        },
                        last -> {
                            throw last.orElseGet(() -> new Problem(
                                    ExitCode.FAILED, WebhookMessage.STILL_BLOCKED, titles(targets.extensions())));
                        });
        targets.extensions().stream()
                .filter(extension ->
                        !extension.isWebhook() && ApiServiceTrial.isUnavailable(kubectl.get(extension.object())))
                .forEach(service -> suspend(context, kubectl, service));
    }

    private static void suspend(StepContext context, Kubectl kubectl, Extension extension) {
        String file = context.parameters(Targets.class).file(extension);
        if (context.load(file).isEmpty()) {
            String copy = extension.copy(kubectl);
            if (copy.isEmpty()) {
                return;
            }
            context.save(file, copy);
        }
        extension.suspend(kubectl);
    }

    /** APIServices first, because a webhook that is back may block their creation. */
    private static void putBack(StepContext context) {
        Targets targets = context.parameters(Targets.class);
        Kubectl kubectl = context.apiServer()::kubectl;
        for (Extension extension : targets.extensions().stream()
                .sorted(Comparator.comparing(Extension::isWebhook))
                .toList()) {
            context.load(targets.file(extension))
                    .ifPresent(copy -> extension.putBack(kubectl, copy.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private static List<LocalizedMessage> notes(StepContext context) {
        Targets targets = context.parameters(Targets.class);
        List<LocalizedMessage> each = targets.extensions().stream()
                .filter(extension -> context.load(targets.file(extension)).isPresent())
                .flatMap(extension -> {
                    String copy = context.path(targets.file(extension));
                    return Stream.of(
                            consequence(extension).of(extension.title()),
                            WebhookMessage.PUT_BACK.of(context.host(), copy, extension.putBackCommand(copy)));
                })
                .toList();
        return each.isEmpty()
                ? List.of(WebhookMessage.NOTHING_SUSPENDED.of())
                : Stream.concat(each.stream(), Stream.of(WebhookWarning.MAY_RETURN.of()))
                        .toList();
    }
}
