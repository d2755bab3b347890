package dev.jangada.kube.velero;

import dev.jangada.kube.model.ObjectSource;
import dev.jangada.lab.source.ObjectSourceContract;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("gate")
@Tag("objects")
final class VeleroContractTest extends ObjectSourceContract {

    @Override
    protected ObjectSource open(Path folder) throws IOException {
        return VeleroBackups.open(Archives.backup(folder, "all", "", "Completed", objects()), "velero:all");
    }
}
