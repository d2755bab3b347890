package dev.jangada.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("cli")
class QuestionsTest {

    @Test
    void nothingIsPrintedWhileAQuestionIsOpen() {
        var questions = new Questions();
        var open = new CompletableFuture<Void>();
        var typed = new CompletableFuture<String>();
        var answer = CompletableFuture.supplyAsync(() -> questions.ask(() -> {
            open.complete(null);
            return typed.join();
        }));
        open.join();
        Duration before = questions.asked();
        var printed = CompletableFuture.supplyAsync(() -> {
            var wasAnswered = new boolean[1];
            questions.between(() -> wasAnswered[0] = typed.isDone());
            return wasAnswered[0];
        });
        assertThat(questions.asked()).isGreaterThan(before);
        typed.complete("yes");
        assertThat(answer.join()).isEqualTo("yes");
        assertThat(printed.join()).isTrue();
        Duration after = questions.asked();
        assertThat(questions.asked()).as("no question is open").isEqualTo(after);
    }
}
