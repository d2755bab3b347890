package dev.jangada.server.pages.hosts;

import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.breadcrumb;
import static dev.jangada.server.frame.PageParts.code;
import static dev.jangada.server.frame.PageParts.commandBox;
import static dev.jangada.server.frame.PageParts.fact;
import static dev.jangada.server.frame.PageParts.facts;
import static dev.jangada.server.frame.PageParts.h1;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.progressBar;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.frame.Tables.*;
import static dev.jangada.server.frame.Tables.column;
import static dev.jangada.server.frame.Tables.columns;
import static dev.jangada.server.frame.Tables.rowHead;
import static dev.jangada.server.frame.Tables.table;
import static dev.jangada.server.frame.Tables.td;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.hosts.procedure.ProcedureProgress;
import dev.jangada.hosts.procedure.ProcedureProgress.Phase;
import dev.jangada.hosts.procedure.ProcedureProgress.State;
import dev.jangada.hosts.procedure.StepKind;
import dev.jangada.operations.recover.procedure.Procedures;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.repair.procedure.RepairKind;
import dev.jangada.repair.procedure.RepairPlan;
import dev.jangada.repair.procedure.RepairStep;
import dev.jangada.server.data.CachedValue;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.Sentences;
import dev.jangada.server.html.Html;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A recovery, repair or maintenance procedure, step by step and host by host, wherever it is run. */
record RecoveryPage(ClusterData data) {

    /** Browsers ask every two seconds. */
    private static final Duration PROGRESS_TTL = Duration.ofSeconds(2);

    private static final Duration PROGRESS_TIMEOUT = Duration.ofMillis(2500);

    /** Longer than a recovery is usually silent: what it does on the workstation takes seconds. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(3);

    Page page(PageContext context) {
        LocaleFormat format = context.format();
        CachedValue.Known<Optional<ProcedureProgress<ProcedurePlan>>> known =
                data.recovery().since(data.recently(PROGRESS_TTL), PROGRESS_TIMEOUT);
        Html crumb = breadcrumb(Section.HOSTS.address(), HostsPageMessage.TITLE);
        Optional<ProcedureProgress<ProcedurePlan>> recovery = known.value().flatMap(found -> found);
        // Hosts that are busy with a recovery may be silent for a moment.
        boolean isLive = known.isBeingRead()
                || known.problem().isPresent()
                || recovery.filter(one -> one.phase().isUnfinished()).isPresent();
        Html title = recovery.map(one -> title(one))
                .orElseGet(() -> text(
                        known.problem().isPresent()
                                ? HostsPageMessage.RECOVERY_UNKNOWN
                                : known.isWhole() ? HostsPageMessage.NO_RECOVERY : HostsPageMessage.BEING_ASKED));
        Html content = recovery.map(one -> content(format, crumb, one))
                .orElseGet(() -> head(crumb, h1(title), nothing(known)));
        // The whole page is replaced, because whether the recovery can be undone changes on the way.
        return Page.liveIf(isLive, "recovery", title, Section.HOSTS, content);
    }

    /** The content of the page if no recovery is known. */
    private Html nothing(CachedValue.Known<?> known) {
        if (known.problem().isPresent()) {
            return Sentences.paragraph(known.problem().get());
        }
        return when(
                known.isWhole(), p(HostsPageMessage.NO_RECOVERY_HINT), commandBox(data.commandLine("recover", "plan")));
    }

    /** The headline for the phase of a procedure. */
    static Html title(ProcedureProgress<ProcedurePlan> progress) {
        if (progress.plan() instanceof RepairPlan repair) {
            return title(progress.phase(), repair.kind());
        }
        return text(
                switch (progress.phase()) {
                    case RUNNING -> HostsPageMessage.RECOVERING;
                    case ABORTING -> HostsPageMessage.ABORTING;
                    case STOPPED -> HostsPageMessage.STOPPED;
                    case DONE -> HostsPageMessage.RECOVERED;
                    case ABORTED -> HostsPageMessage.ABORTED;
                });
    }

    private static Html title(Phase phase, RepairKind kind) {
        return text(
                switch (phase) {
                    case RUNNING -> HostsPageMessage.PROCEDURE_RUNNING;
                    case ABORTING -> HostsPageMessage.PROCEDURE_ABORTING;
                    case STOPPED -> HostsPageMessage.PROCEDURE_STOPPED;
                    case DONE -> HostsPageMessage.PROCEDURE_DONE;
                    case ABORTED -> HostsPageMessage.PROCEDURE_ABORTED;
                },
                switch (kind) {
                    case REPAIR -> 0;
                    case CERTIFICATE_RENEWAL -> 1;
                    case DEFRAGMENTATION -> 2;
                });
    }

    private Html content(LocaleFormat format, Html crumb, ProcedureProgress<ProcedurePlan> recovery) {
        Mark mark = switch (recovery.phase()) {
            case RUNNING, ABORTING -> Mark.RUN;
            case STOPPED -> Mark.WARN;
            case DONE -> Mark.OK;
            case ABORTED -> Mark.BACK;
        };
        return Html.all(
                head(crumb, mark.headline(title(recovery)), p(about(format, recovery))),
                recovery.phase().isUnfinished()
                        ? Html.all(progress(format, recovery), interrupt(format, recovery))
                        : Html.NONE,
                steps(format, recovery),
                recovery.plan() instanceof RecoveryPlan plan ? why(plan) : Html.NONE);
    }

    private static String about(LocaleFormat format, ProcedureProgress<ProcedurePlan> recovery) {
        String name = Procedures.title(recovery.plan()).in(format.locale());
        if (recovery.begun().isEmpty() || recovery.lastActivity().isEmpty()) {
            return format.text(HostsPageMessage.BY, name, recovery.who());
        }
        Instant begun = recovery.begun().get();
        return recovery.phase().isUnfinished()
                ? format.text(HostsPageMessage.BY_SINCE, name, recovery.who(), format.moment(begun))
                : format.text(
                        HostsPageMessage.BY_IN,
                        name,
                        recovery.who(),
                        format.moment(begun),
                        format.took(
                                Duration.between(begun, recovery.lastActivity().get())));
    }

    private static Html progress(LocaleFormat format, ProcedureProgress<ProcedurePlan> recovery) {
        int all = recovery.plan().steps().size();
        long done = recovery.done();
        return sheet(
                "count",
                recovery.phase() == Phase.ABORTING
                        ? text(HostsPageMessage.STEPS_LEFT, done)
                        : text(
                                HostsPageMessage.STEP_OF,
                                Math.min(done + 1, all),
                                all,
                                recovery.current()
                                        .map(type -> format.text(type.title()))
                                        .orElse("")),
                progressBar("count", done, all));
    }

    /** Explains whether the recovery can be interrupted, and what to do if it seems stuck. */
    private static Html interrupt(LocaleFormat format, ProcedureProgress<ProcedurePlan> recovery) {
        boolean hasCommitted = recovery.current()
                .filter(step -> step.stage() == StepKind.Stage.COMMIT)
                .isPresent();
        boolean isSilent = recovery.lastActivity()
                .filter(sign -> sign.isBefore(format.now().minus(MAX_SILENCE)))
                .isPresent();
        HostsPageMessage heading = recovery.phase() == Phase.STOPPED
                ? HostsPageMessage.GO_ON
                : isSilent ? HostsPageMessage.SILENT_RECOVERY : HostsPageMessage.SAFE_TO_STOP;
        return (hasCommitted || isSilent || recovery.phase() == Phase.STOPPED ? Note.WARN : Note.RUN)
                .section(
                        "stop",
                        text(heading, recovery.lastActivity().map(format::age).orElse("")),
                        when(
                                isSilent && recovery.phase() != Phase.STOPPED,
                                p(text(HostsPageMessage.SILENT_RECOVERY_HINT, recovery.who()))),
                        p(format.text(advice(recovery, hasCommitted))));
    }

    private static HostsPageMessage advice(ProcedureProgress<ProcedurePlan> recovery, boolean hasCommitted) {
        boolean isRecovery = recovery.plan() instanceof RecoveryPlan;
        if (recovery.phase() == Phase.ABORTING) {
            return isRecovery ? HostsPageMessage.ABORT_GOES_ON : HostsPageMessage.PROCEDURE_ABORT_GOES_ON;
        }
        if (!isRecovery) {
            return HostsPageMessage.PROCEDURE_CAN_GO_BACK;
        }
        return hasCommitted ? HostsPageMessage.ONLY_FORWARD : HostsPageMessage.CAN_GO_BACK;
    }

    private static Html steps(LocaleFormat format, ProcedureProgress<ProcedurePlan> recovery) {
        List<String> hosts = recovery.plan().hosts();

        var rows = new ArrayList<Html>();
        int number = 1;
        for (PlannedStep step : recovery.plan().steps()) {
            boolean isNow = recovery.phase().isUnfinished()
                    && recovery.phase() != Phase.ABORTING
                    && recovery.current().filter(step.type()::equals).isPresent();
            Map<String, State> states = recovery.hosts().getOrDefault(step.type(), Map.of());
            rows.add(tag(
                    isNow ? "tr.now" : "tr",
                    rowHead(number++ + " " + format.text(step.type().title()), description(step)),
                    states.containsKey(ProcedureProgress.WORKSTATION)
                            ? td(
                                    attr("colspan", Integer.toString(Math.max(1, hosts.size()))),
                                    state(recovery, states.getOrDefault(ProcedureProgress.WORKSTATION, State.WAITING)))
                            : each(
                                    hosts,
                                    host -> td(
                                            states.containsKey(host)
                                                    ? state(recovery, states.getOrDefault(host, State.WAITING))
                                                    : tag("span.quiet", "\u2013")))));
        }
        return sheet(
                "every",
                HostsPageMessage.ALL_STEPS,
                table(".hosts", columns(HostsPageMessage.HEAD_STEP, each(hosts, host -> column("", host))), rows));
    }

    /** A repair can have several steps with one title, such as restarts of different components. */
    private static Html description(PlannedStep step) {
        return step.type() instanceof RepairStep repair && !repair.arguments().isEmpty()
                ? tag("p.quiet.small", repair.describe(step.hosts()))
                : Html.NONE;
    }

    private static Html state(ProcedureProgress<ProcedurePlan> recovery, State state) {
        return switch (state) {
            case WAITING ->
                recovery.phase().isUnfinished() && recovery.phase() != Phase.ABORTING
                        ? Mark.WAIT.with(HostsPageMessage.WAITING)
                        : tag("span.quiet", "\u2013");
            case RUNNING ->
                recovery.phase() == Phase.STOPPED
                        ? Mark.WARN.with(HostsPageMessage.RUN_INTERRUPTED)
                        : Mark.RUN.with(HostsPageMessage.RUN_RUNNING);
            case DONE -> Mark.OK.with(HostsPageMessage.RUN_DONE);
            case FAILED -> Mark.BAD.with(HostsPageMessage.RUN_FAILED);
            case UNDONE -> Mark.BACK.with(HostsPageMessage.UNDONE);
            case UNKNOWN -> Mark.UNKNOWN.with(HostsPageMessage.NOT_KNOWN);
        };
    }

    private static Html why(RecoveryPlan plan) {
        var facts = new ArrayList<Html>();
        facts.add(fact(
                HostsPageMessage.CASE,
                switch (plan.type()) {
                    case HEALTHY -> HostsPageMessage.CASE_HEALTHY;
                    case MEMBER_LOST -> HostsPageMessage.CASE_MEMBER_LOST;
                    case QUORUM_LOST -> HostsPageMessage.CASE_QUORUM_LOST;
                    case ALL_LOST -> HostsPageMessage.CASE_ALL_LOST;
                    case UNKNOWN -> HostsPageMessage.NOT_KNOWN;
                    case WRONG_DATA -> HostsPageMessage.CASE_WRONG_DATA;
                }));
        plan.source().or(plan::survivor).ifPresent(source -> facts.add(fact(HostsPageMessage.DATA_FROM, source)));
        if (plan.isNewCluster()) {
            facts.add(fact(HostsPageMessage.OLD_DATA, code(plan.oldData())));
        }
        return sheet("why", HostsPageMessage.WHY, facts(facts));
    }
}
