package dev.jangada.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("base")
class UserTextTest {

    private static final String TEXT = "name: operação\nkey: 🛶\n";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsUtf8AndUtf16WithAMark(String charset) throws IOException {
        byte[] bytes = ("\uFEFF" + TEXT).getBytes(Charset.forName(charset));
        Path file = Files.write(folder.resolve("file"), bytes);
        assertThat(UserText.read(file, 1000, ExitCode.USAGE)).isEqualTo(TEXT);
        assertThat(UserText.inUtf8(new ByteArrayInputStream(bytes)).readAllBytes())
                .isEqualTo(TEXT.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void refusesUtf16WithoutAMark(String charset) {
        for (String text : List.of(TEXT, "correct horse", "a")) {
            assertThatThrownBy(() -> UserText.decode(text.getBytes(Charset.forName(charset)), "file", ExitCode.USAGE))
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(problem.is(FilesMessage.TEXT_HAS_NUL))
                                    .isTrue());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "ab", "abc"})
    void readsTheShortest(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        assertThat(UserText.decode(bytes, "file", ExitCode.USAGE)).isEqualTo(text);
        assertThat(UserText.inUtf8(new ByteArrayInputStream(bytes)).readAllBytes())
                .isEqualTo(bytes);
    }

    @Test
    void namesTheLineThatIsInAnotherEncoding() {
        byte[] latin = "one: 1\ntwo: operação\n".getBytes(StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> UserText.decode(latin, "rules.yaml", ExitCode.USAGE))
                .asInstanceOf(InstanceOfAssertFactories.type(Problem.class))
                .satisfies(problem -> {
                    assertThat(problem.exitCode()).isEqualTo(ExitCode.USAGE);
                    assertThat(problem.in(Locale.ENGLISH))
                            .isEqualTo("rules.yaml, line 2: invalid UTF-8. Save the file as UTF-8.");
                });
    }

    @Test
    void refusesWhatIsTooLargeWithoutReadingItAll() {
        // This file has no end.
        assertThatThrownBy(() -> UserText.read(Path.of("/dev/zero"), 1000, ExitCode.USAGE))
                .isInstanceOf(Problem.class)
                .hasMessage("/dev/zero exceeds the limit of 1,000 bytes for this type of file. Check the path.");
    }

    /** Characters of two halves at every place, so that one is cut wherever the stream reads piece by piece. */
    @Test
    void cutsNoCharacter() throws IOException {
        String text = "a" + "🛶".repeat(20_000);
        try (var stream = UserText.inUtf8(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_16)))) {
            assertThat(new String(stream.readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualTo(text);
        }
    }

    @RepeatedTest(50)
    void anyTextComesBackInEachEncoding(RepetitionInfo repetition) throws IOException {
        var random = new Random(repetition.getCurrentRepetition());
        var text = new StringBuilder("a");
        // Letters of one to four bytes.
        for (int length = random.nextInt(200); length > 0; length--) {
            text.appendCodePoint(
                    List.of(9, 10, 13, 65, 0xE7, 0x65E5, 0x1F6F6).get(random.nextInt(7)) + random.nextInt(2));
        }
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            for (String mark : charset.equals("UTF-8") ? List.of("", "\uFEFF") : List.of("\uFEFF")) {
                byte[] bytes = (mark + text).getBytes(Charset.forName(charset));
                assertThat(UserText.decode(bytes, "file", ExitCode.USAGE))
                        .as("%s, seed %d", charset, repetition.getCurrentRepetition())
                        .isEqualTo(text.toString());
                assertThat(UserText.inUtf8(new ByteArrayInputStream(bytes)).readAllBytes())
                        .isEqualTo(text.toString().getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
