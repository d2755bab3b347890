package dev.jangada.operations.backup.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.Selection;
import dev.jangada.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("backup")
class BackupSelectionTest {

    @TempDir
    Path folder;

    private BackupSelection selection(String settings, String... namespaces) throws IOException {
        Path file = Files.writeString(folder.resolve("jangada.yaml"), "selection: " + settings + "\n");
        return new BackupSelection(SettingsFile.read(file, folder).settings().selection(), List.of(namespaces));
    }

    @Test
    void shortNamesAreKnownWithoutTheApi() throws IOException {
        Selection wanted = selection("{includeKinds: [cm, deploy, boats], excludeKinds: [ev]}")
                .selection(Optional.empty());
        assertThat(wanted.kinds()).extracting(Object::toString).contains("configmaps", "deployments.apps", "boats");
        assertThat(wanted.exceptKinds()).extracting(Object::toString).contains("events");
    }

    @Test
    void otherNamespacesThanThoseOfTheSettingsMakeAPart() throws IOException {
        String settings = "{includeNamespaces: [shop, mail]}";
        assertThat(selection(settings).isPart()).isFalse();
        assertThat(selection(settings, "mail", "shop").isPart()).isFalse();
        assertThat(selection(settings, "shop").isPart()).isTrue();
        assertThat(selection(settings, "*").isPart()).isFalse();
        assertThat(selection(settings, "shop").selection(Optional.empty()).namespaces())
                .hasToString("[shop]");
    }
}
