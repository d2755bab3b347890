package dev.jangada.server.pages.restore;

import static dev.jangada.server.frame.Tables.*;
import static dev.jangada.server.html.Html.*;

import dev.jangada.operations.restore.RestoreHeadings;
import dev.jangada.restore.Action;
import dev.jangada.restore.RestoreSteps;
import dev.jangada.restore.RestoreSteps.Step;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.html.Html;
import java.util.ArrayList;
import java.util.List;

/** What a restore does one after the other, with how many objects, and how far it has come. */
final class StepTable {

    private StepTable() {}

    /**
     * The table.
     *
     * @param steps how far they have come
     * @param isRunning whether the restore goes on; else it was stopped
     */
    static Html of(LocaleFormat format, RestoreSteps restore, List<Step> steps, boolean isRunning) {
        var rows = new ArrayList<Html>();
        long overwritten =
                restore.header().count(Action.CHANGE) + restore.header().count(Action.DELETE);
        boolean isSaved = overwritten == 0 || restore.began().isPresent();
        if (overwritten > 0) {
            rows.add(row(
                    format.text(RestorePageMessage.SAVE_STEP),
                    isSaved ? done() : goesOn(isRunning),
                    format.number(overwritten)));
        }
        boolean isNext = isSaved;
        for (Step step : steps) {
            rows.add(row(
                    format.beginning(step.wave().map(RestoreHeadings::of).orElse(RestorePageMessage.DELETE_STEP)),
                    state(step, isRunning, isNext),
                    step.done() == step.all()
                            ? format.number(step.all())
                            : format.number(step.done()) + " / " + format.number(step.all())));
            isNext &= step.isOver();
        }
        return table(
                columns(
                        RestorePageMessage.HEAD_STEP,
                        RestorePageMessage.HEAD_STATE,
                        column(".num", RestorePageMessage.HEAD_OBJECTS)),
                rows);
    }

    private static Html row(String name, Html state, String objects) {
        return tr(rowHead(name), td(state), tag("td.num", objects));
    }

    /**
     * The state of a step.
     *
     * @param isNext whether all before it are over
     */
    private static Html state(Step step, boolean isRunning, boolean isNext) {
        if (step.isOver()) {
            return step.failed() == 0 ? done() : Mark.WARN.with(text(RestorePageMessage.STEP_FAILED, step.failed()));
        }
        return step.hasBegun() || (isRunning && isNext)
                ? goesOn(isRunning)
                : Mark.WAIT.with(RestorePageMessage.STEP_WAITING);
    }

    private static Html done() {
        return Mark.OK.with(RestorePageMessage.STEP_DONE);
    }

    private static Html goesOn(boolean isRunning) {
        return isRunning
                ? Mark.RUN.with(RestorePageMessage.STEP_RUNNING)
                : Mark.PARTIAL.with(RestorePageMessage.STEP_STOPPED);
    }
}
