package dev.jangada.cli.repository;

import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.repository.AcceptLosses;
import dev.jangada.operations.repository.RepairRepository;
import dev.jangada.problem.Message;
import java.util.function.Consumer;

/**
 * Shows the plans of {@code repository repair --accept-losses}, and asks about them. Without a terminal, the option itself is the consent.
 *
 * @param isJson whether standard output is reserved for the result
 * @param onRepair reports what was put back
 */
record AcceptDialog(Jangada jangada, boolean isJson, Consumer<RepairRepository.Result> onRepair)
        implements AcceptLosses.Listener {

    @Override
    public boolean wereRemovedOnPurpose(VanishedSnapshots removed, VanishedSnapshots needed) {
        if (!needed.isEmpty()) {
            say(RepositoryCommandMessage.PLAN_NEEDED);
            list(needed);
        }
        if (removed.isEmpty()) {
            return true;
        }
        say(RepositoryCommandMessage.PLAN_REMOVED);
        list(removed);
        return !jangada.terminal().canAsk() || Confirmation.ask(jangada, RepositoryCommandMessage.ON_PURPOSE_ASK);
    }

    @Override
    public void repaired(RepairRepository.Result result) {
        onRepair.accept(result);
    }

    @Override
    public void confirm(AcceptLosses.Plan plan) {
        Terminal terminal = jangada.terminal();
        say(RepositoryCommandMessage.PLAN_LOST);
        list(plan.losses());
        for (AcceptLosses.LostHold lost : plan.holds()) {
            item(terminal.text(
                    RepositoryCommandMessage.PLAN_HOLD,
                    lost.hold().subject(),
                    lost.cluster(),
                    terminal.text(lost.hold().why())));
        }
        plan.files().forEach(id -> item(terminal.text(RepositoryCommandMessage.PLAN_FILE, id.brief())));
        if (plan.losses().isRecordLost()) {
            item(terminal.text(RepositoryCommandMessage.PLAN_RECORD));
        }
        if (plan.losses().isAfterMove()) {
            say(RepositoryCommandMessage.PLAN_KEPT_ELSEWHERE);
        }
        if (terminal.canAsk()) {
            Confirmation.require(jangada, RepositoryCommandMessage.ACCEPT_ASK);
        }
    }

    private void list(VanishedSnapshots losses) {
        Terminal terminal = jangada.terminal();
        VanishedText.sentences(terminal, losses).forEach(this::item);
        losses.listOthers().ifPresent(others -> item(terminal.text(others)));
    }

    private void say(Message message) {
        if (isJson) {
            jangada.terminal().note(message);
        } else {
            jangada.terminal().say(message);
        }
    }

    private void item(String text) {
        if (isJson) {
            jangada.terminal().note(RepositoryCommandMessage.PLAN_ITEM, text);
        } else {
            jangada.terminal().say(RepositoryCommandMessage.PLAN_ITEM, text);
        }
    }
}
