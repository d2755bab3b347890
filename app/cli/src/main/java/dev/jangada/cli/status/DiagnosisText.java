package dev.jangada.cli.status;

import dev.jangada.cli.terminal.Colour;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.problem.Problem;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Remedy;
import java.util.List;

/** A diagnosis as text: for each cause its headline, the evidence and the remedy. */
public record DiagnosisText(Terminal terminal) {
    /** Prints the causes with an empty line after each, and nothing if there is none. */
    public void print(Diagnosis diagnosis) {
        List<Cause> causes = diagnosis.causes();
        List<Cause> known = causes.stream().filter(Cause::isKnown).toList();
        for (Cause cause : causes) {
            terminal.paragraph(cause.isOutage() ? Colour.RED : Colour.YELLOW, headline(cause, known));
            cause.evidence().forEach(line -> terminal.paragraph("  * " + terminal.text(line)));
            terminal.paragraph(terminal.text(
                    cause.remedy() instanceof Remedy.Manual ? StatusCommandMessage.ADVICE : StatusCommandMessage.REPAIR,
                    cause.remedy().text()));
            terminal.line("");
        }
        for (Problem problem : diagnosis.observation().unchecked()) {
            terminal.paragraph(terminal.text(StatusCommandMessage.DIAGNOSIS_INCOMPLETE, problem));
            terminal.line("");
        }
        terminal.flush();
    }

    private String headline(Cause cause, List<Cause> known) {
        return cause.isKnown()
                ? terminal.text(
                        known.size() == 1 ? StatusCommandMessage.CAUSE : StatusCommandMessage.CAUSE_OF_SEVERAL,
                        cause.headline(),
                        known.indexOf(cause) + 1,
                        known.size())
                : terminal.text(cause.headline());
    }
}
