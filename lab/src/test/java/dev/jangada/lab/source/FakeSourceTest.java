package dev.jangada.lab.source;

import dev.jangada.kube.model.ObjectSource;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The stand-in does what real sources do; it has no order of its own, so objects are put in order for it. */
@Tag("gate")
@Tag("tooling")
final class FakeSourceTest extends ObjectSourceContract {

    @Override
    protected ObjectSource open(Path folder) {
        var source = new FakeSource();
        objects().forEach(source::add);
        return source;
    }
}
