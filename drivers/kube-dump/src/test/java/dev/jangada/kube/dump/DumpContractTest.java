package dev.jangada.kube.dump;

import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.lab.source.ObjectSourceContract;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.Tag;

/** A dump as {@link DumpWriter} writes it is a source like any other. */
@Tag("gate")
@Tag("objects")
final class DumpContractTest extends ObjectSourceContract {

    @Override
    protected ObjectSource open(Path folder) {
        var source = new FakeSource();
        objects().forEach(source::add);
        var _ = new DumpWriter("jangada test", Clock.systemUTC())
                .write(
                        source,
                        folder.resolve("dump"),
                        new DumpOptions(SanitizeOptions.NONE, true, Selection.ALL, 2, false));
        return DumpSource.open(folder.resolve("dump"));
    }
}
