package dev.jangada.operations.access;

import dev.jangada.files.ChildProcess;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.FileReason;
import dev.jangada.problem.Problem;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A program that prints a passphrase. Its standard error goes to that of this process.
 *
 * @param words the program and its arguments; no shell is involved
 */
public record PassphraseCommand(List<String> words) {

    public PassphraseCommand {
        words = List.copyOf(words);
    }

    /**
     * Splits a command into words: at white space that is not in quotes. Nothing is replaced.
     *
     * @param from the option or variable that holds the command, for messages
     * @throws Problem if there is no program, or a quote is left open
     */
    static PassphraseCommand parse(String text, String from) {
        return new PassphraseCommand(
                split(text).orElseThrow(() -> new Problem(ExitCode.USAGE, AccessMessage.PASSPHRASE_COMMAND_BAD, from)));
    }

    /** The words; empty if there is no program, or a quote is left open. */
    public static Optional<List<String>> split(String text) {
        var words = new ArrayList<String>();
        var word = new StringBuilder();
        boolean isWord = false;
        char quote = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (quote != 0) {
                if (c == quote) {
                    quote = 0;
                } else {
                    word.append(c);
                }
            } else if (c == '"' || c == '\'') {
                quote = c;
                isWord = true;
            } else if (Character.isWhitespace(c)) {
                if (isWord) {
                    words.add(word.toString());
                    word.setLength(0);
                    isWord = false;
                }
            } else {
                word.append(c);
                isWord = true;
            }
        }
        if (isWord) {
            words.add(word.toString());
        }
        return quote != 0 || words.isEmpty() || words.getFirst().isEmpty() ? Optional.empty() : Optional.of(words);
    }

    /** The program, without its arguments. */
    String program() {
        return words.getFirst();
    }

    /**
     * Runs the program to its end.
     *
     * @param mayAsk whether it gets the terminal, to ask the person there
     * @return its output; of one that is too long for a passphrase, the beginning
     */
    String run(boolean mayAsk) {
        ProcessBuilder builder = ChildProcess.command(words).redirectError(Redirect.INHERIT);
        if (mayAsk) {
            builder.redirectInput(Redirect.INHERIT);
        }
        try (var child = new ChildProcess(builder.start())) {
            int limit = PassphraseSource.MOST_CHARACTERS * 4;
            byte[] output = child.output(limit + 1);
            int code = output.length > limit ? 0 : child.await();
            if (code != 0) {
                throw new Problem(ExitCode.FAILED, AccessMessage.PASSPHRASE_COMMAND_FAILED, program(), code);
            }
            return new String(output, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private Problem failure(IOException e) {
        Problem reason = FileFailure.reason(e);
        // One that is there may name an interpreter that is not.
        boolean missing = reason.is(FileReason.NO_SUCH_FILE) && !new File(program()).exists();
        AccessMessage why = missing
                ? AccessMessage.PASSPHRASE_COMMAND_MISSING
                : reason.is(FileReason.NOT_PERMITTED)
                        ? AccessMessage.PASSPHRASE_COMMAND_DENIED
                        : AccessMessage.PASSPHRASE_COMMAND_BROKEN;
        return new Problem(e, ExitCode.FAILED, why, program(), reason);
    }
}
