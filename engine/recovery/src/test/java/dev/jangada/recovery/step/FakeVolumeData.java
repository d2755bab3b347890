package dev.jangada.recovery.step;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.volumes.ImportedImages;
import dev.jangada.recovery.volumes.PlannedVolume;
import dev.jangada.recovery.volumes.RecoveredData;
import dev.jangada.recovery.volumes.VolumeData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A stand-in for the volumes of a backup, each with one file. {@code VolumeRecoveryTest} has the real ones. */
final class FakeVolumeData implements VolumeData {

    final Map<String, Path> directories = new HashMap<>();

    /** The PVCs of which only a part is written. */
    final Set<String> failing = new HashSet<>();

    /** Each PVC, whenever its write begins. */
    final List<String> written = new ArrayList<>();

    private Path directory(PlannedVolume volume) {
        return Objects.requireNonNull(directories.get(volume.pvc()));
    }

    @Override
    public Optional<String> lostDirectory(PlannedVolume volume) {
        return Optional.of(directory(volume))
                .filter(path -> Stream.of("sub", "found").noneMatch(name -> Files.exists(path.resolve(name))))
                .map(Path::toString);
    }

    @Override
    public Optional<String> provisionedDirectory(PlannedVolume volume) {
        return Optional.ofNullable(directories.get(volume.pvc())).map(Path::toString);
    }

    @Override
    public void write(PlannedVolume volume, Consumer<LocalizedMessage> progress) {
        written.add(volume.pvc());
        boolean fails = failing.contains(volume.pvc());
        try {
            Files.writeString(
                    Files.createDirectories(directory(volume).resolve("sub")).resolve("file"),
                    fails ? "part" : "whole");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (fails) {
            throw new Problem(ExitCode.CORRUPT, StepMessage.CANNOT_READ, "a pack", "damaged");
        }
    }

    @Override
    public ImportedImages importImages(Consumer<LocalizedMessage> progress) {
        throw new UnsupportedOperationException("these plans import no images");
    }

    @Override
    public RecoveredData describe(List<PlannedVolume> volumes) {
        throw new IllegalStateException("no test gets as far as the report");
    }
}
