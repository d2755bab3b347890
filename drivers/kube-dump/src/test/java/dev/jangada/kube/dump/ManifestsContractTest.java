package dev.jangada.kube.dump;

import dev.jangada.kube.model.ObjectSource;
import dev.jangada.lab.source.ObjectSourceContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** A file of manifests in any order is a source like any other. */
@Tag("gate")
@Tag("objects")
final class ManifestsContractTest extends ObjectSourceContract {

    @Override
    protected ObjectSource open(Path folder) throws IOException {
        return DumpSource.open(Files.write(
                folder.resolve("manifests.json"),
                objects().stream().map(Object::toString).toList()));
    }
}
