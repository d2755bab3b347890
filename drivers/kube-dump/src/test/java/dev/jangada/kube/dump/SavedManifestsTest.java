package dev.jangada.kube.dump;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.BuiltinKinds;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.print.JsonPrinter;
import dev.jangada.kube.model.print.ObjectPrinter;
import dev.jangada.kube.model.print.YamlPrinter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever objects {@code get} prints, and however somebody saves them: read again they are the same. */
@Tag("gate")
@Tag("objects")
class SavedManifestsTest {

    private static final int ROUNDS = 60;
    private static final List<Charset> CHARSETS =
            List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);

    /** Digits behind the last one that counts are lost in YAML, there as here. */
    private static final Comparator<JsonNode> SAME = (a, b) ->
            a.equals(b) || (a.isNumber() && b.isNumber() && a.decimalValue().compareTo(b.decimalValue()) == 0) ? 0 : 1;

    @TempDir
    private Path folder;

    @Test
    void objectsComeBackAsTheyWere() throws IOException {
        long seed = Long.getLong("jangada.seed", 1);
        System.out.println("seed " + seed);
        var random = new Random(seed);
        for (int round = 0; round < ROUNDS; round++) {
            var objects = new RandomObjects(random, BuiltinKinds.all().subList(0, 40));
            var written = new HashMap<ObjectKey, JsonNode>();
            String text = print(random, objects, written);
            Path file = Files.write(folder.resolve("file"), save(random, text));
            try (DumpSource source = DumpSource.open(file)) {
                assertThat(read(source)).as("seed %s, round %s", seed, round).satisfies(read -> {
                    assertThat(read).hasSameSizeAs(written);
                    written.forEach((key, tree) -> assertThat(tree.equals(SAME, read.get(key)))
                            .as("%s of\n%s\nbut was\n%s", key, tree, read.get(key))
                            .isTrue());
                });
            }
        }
    }

    private static String print(Random random, RandomObjects objects, Map<ObjectKey, JsonNode> written)
            throws IOException {
        boolean json = random.nextBoolean();
        boolean list = random.nextBoolean();
        var text = new StringWriter();
        ObjectPrinter printer = json ? new JsonPrinter(text, list) : new YamlPrinter(text, list);
        int count = 1 + random.nextInt(20);
        for (int i = 0; i < count; i++) {
            KubeObject object = objects.next();
            written.put(object.key(), object.tree());
            if (!json && !list) {
                text.write(random.nextBoolean() ? "---\n" : "---\n# Source: a.yaml\n\n");
            }
            printer.print(object);
        }
        printer.end();
        return text.toString();
    }

    private static byte[] save(Random random, String text) throws IOException {
        Charset charset = CHARSETS.get(random.nextInt(CHARSETS.size()));
        String mark = random.nextBoolean() || !charset.equals(StandardCharsets.UTF_8) ? "\uFEFF" : "";
        byte[] bytes = (mark + (random.nextBoolean() ? text.replace("\n", "\r\n") : text)).getBytes(charset);
        if (random.nextInt(3) > 0) {
            return bytes;
        }
        var packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }

    private static Map<ObjectKey, JsonNode> read(DumpSource source) {
        var read = new HashMap<ObjectKey, JsonNode>();
        source.kinds()
                .all()
                .forEach(kind -> source.read(kind, Selection.ALL, object -> read.put(object.key(), object.tree())));
        return read;
    }
}
