package dev.jangada.cli.repository;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.ByteProgress;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.cli.volumes.data.VolumeDataMessage;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.repository.CheckRepository;
import dev.jangada.operations.repository.CopyRecord;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.check.AffectedSnapshot;
import dev.jangada.repository.check.ArchivedData;
import dev.jangada.repository.check.CheckFinding;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.CheckReport;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.maintenance.MissingVolumes;
import dev.jangada.volumes.store.VolumeCatalog;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada repository check}: finds damage, the backups that it affects, and what can still be read. */
@Command(name = "check")
final class RepositoryCheckCommand implements Callable<Integer> {

    private static final Pattern PART = Pattern.compile("([0-9]{1,3})/([0-9]{1,3})");
    private static final Pattern SHARE = Pattern.compile("([0-9]{1,3}(?:\\.[0-9]{1,6})?)%");
    private static final int MAX_SUBSETS = 256;
    private static final double MAX_PERCENT = 100;

    /** So many lost paths of a snapshot are listed. */
    private static final int MAX_PATHS = 20;

    private final Jangada jangada;

    @Mixin
    private RepositoryAccessOptions access;

    @Option(names = "--read-data", descriptionKey = "repository.check.read-data")
    private boolean readData;

    @Option(names = "--read-data-subset", paramLabel = "N/T|P%", descriptionKey = "repository.check.read-data-subset")
    @Nullable
    private String subset;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    RepositoryCheckCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        PackSelection packs = packs();
        Terminal terminal = jangada.terminal();
        CheckRepository.Result result;
        try (Repository repository = access.open(jangada)) {
            try (Progress progress = Progress.start(terminal)) {
                result = new CheckRepository(access.cluster(jangada), repository)
                        .run(packs, new ProgressLine(terminal, progress));
            }
            var advice = new CheckAdvice(jangada, access, repository, result);
            if (!output.isJson()) {
                text(result, advice);
            }
            result.warnings().forEach(advice::warn);
        }
        ObjectNode json = Json.object().put("formatVersion", 1);
        if (output.isJson()) {
            json(result.outer().location(), result.outer().report(), VolumeCatalog.EMPTY, json);
            result.volumes()
                    .ifPresent(part ->
                            json(part.location(), part.report(), result.volumeBackups(), json.putObject("volumes")));
        }
        result.open().archived().ifPresent(terminal::warn);
        result.vanished().problem(words -> access.followUp(jangada, words)).ifPresent(problem -> {
            terminal.warn(problem);
            VanishedJson.put(json.putObject("vanished"), result.vanished());
        });
        MissingVolumes missing = result.missing();
        missing.problem(result.outer().location()).ifPresent(terminal::warn);
        if (!missing.isEmpty()) {
            ObjectNode lost = json.putObject("missingVolumes").put("count", missing.count());
            missing.names().forEach(lost.putArray("volumes")::add);
            missing.backups().stream().map(Id::toString).forEach(lost.putArray("backups")::add);
        }
        if (output.isJson()) {
            JsonOutput.print(terminal, json.put("sound", result.isIntact()));
        } else if (result.isIntact() && !readData && subset == null) {
            terminal.hint(RepositoryCommandMessage.CHECK_NOT_READ);
        }
        if (result.isHealed()) {
            jangada.globals().dropDamageAdvice();
        } else {
            CopyRecord.damageFound(access.cluster(jangada), terminal.locale());
        }
        if (!result.isUndamaged()) {
            return ExitCode.CORRUPT.code();
        }
        return (result.isIntact() ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
    }

    /** The word "intact" must not come first if the volume data is damaged or missing. */
    private void text(CheckRepository.Result result, CheckAdvice advice) {
        VanishedText.sentences(jangada.terminal(), result.vanished()).forEach(jangada.terminal()::paragraph);
        if (!result.vanished().isEmpty()
                && result.outer().report().isIntact()
                && result.volumes().stream().allMatch(part -> part.report().isIntact())) {
            jangada.terminal().say(RepositoryCommandMessage.CHECK_ONLY_VANISHED);
            jangada.terminal().out().flush();
            return;
        }
        if (result.outer().report().isIntact() && !result.isUndamaged()) {
            jangada.terminal().say(RepositoryCommandMessage.CHECK_ONLY_VOLUMES);
            jangada.terminal().out().flush();
        } else {
            text(result.outer(), result, advice);
        }
        result.volumes()
                .filter(part -> !part.report().isIntact() || result.missing().isEmpty())
                .ifPresent(part -> text(part, result, advice));
    }

    private PackSelection packs() {
        if (subset == null) {
            return readData ? PackSelection.all() : PackSelection.none();
        }
        if (readData) {
            throw new Problem(ExitCode.USAGE, RepositoryCommandMessage.CHECK_AND_SUBSET);
        }
        Matcher part = PART.matcher(subset);
        if (part.matches()) {
            int which = Integer.parseInt(part.group(1));
            int of = Integer.parseInt(part.group(2));
            if (of >= 1 && of <= MAX_SUBSETS && which >= 1 && which <= of) {
                return PackSelection.part(which, of);
            }
        }
        Matcher share = SHARE.matcher(subset);
        if (share.matches() && Double.parseDouble(share.group(1)) <= MAX_PERCENT) {
            return PackSelection.share(Double.parseDouble(share.group(1)) / MAX_PERCENT, new SecureRandom().nextLong());
        }
        throw new Problem(ExitCode.USAGE, RepositoryCommandMessage.SUBSET_BAD, subset);
    }

    private void text(CheckRepository.Part part, CheckRepository.Result result, CheckAdvice advice) {
        String location = part.location();
        CheckReport report = part.report();
        Terminal terminal = jangada.terminal();
        boolean isIndexWhole = report.remedy(location).isEmpty();
        for (CheckFinding finding : report.findings()) {
            terminal.paragraph(sentence(terminal, finding, isIndexWhole));
        }
        for (AffectedSnapshot snapshot : report.affected()) {
            result.volumeBackups()
                    .byId(snapshot.id())
                    .ifPresent(volume -> terminal.say(VolumeDataMessage.AFFECTED_VOLUME, volume.name()));
            result.open()
                    .nameOf(LossKind.WAL, snapshot.id())
                    .ifPresent(volume -> terminal.say(VolumeDataMessage.AFFECTED_WAL, volume));
            printAffected(terminal, snapshot);
        }
        if (report.isIntact() && !report.archived().snapshots().isEmpty()) {
            terminal.say(
                    RepositoryCommandMessage.CHECK_ARCHIVED,
                    location,
                    report.archived().snapshots().size(),
                    report.snapshots());
            terminal.out().flush();
            return;
        }
        if (report.isIntact()) {
            terminal.say(
                    RepositoryCommandMessage.CHECK_SOUND,
                    location,
                    report.snapshots(),
                    report.packs(),
                    report.packsRead(),
                    terminal.size(report.bytesRead()));
            terminal.out().flush();
            return;
        }
        long whole = Math.max(
                0,
                report.snapshots()
                        - Stream.concat(
                                        report.affected().stream().map(AffectedSnapshot::id),
                                        report.archived().snapshots().stream())
                                .distinct()
                                .count());
        terminal.say(RepositoryCommandMessage.CHECK_UNAFFECTED, whole);
        terminal.out().flush();
        terminal.note(RepositoryCommandMessage.CHECK_DAMAGED, location);
        advice.print(part);
    }

    /**
     * A finding in the language of the terminal.
     *
     * @param isIndexWhole whether the index names every pack that is needed
     */
    private static String sentence(Terminal terminal, CheckFinding finding, boolean isIndexWhole) {
        Locale locale = terminal.locale();
        return switch (finding) {
            case CheckFinding.DamagedFile file ->
                RepositoryCommandMessage.FINDING_DAMAGED_FILE.in(
                        locale, file.path(), file.why().in(locale));
            case CheckFinding.MissingPack pack ->
                RepositoryCommandMessage.FINDING_MISSING_PACK.in(
                        locale, pack.pack().brief());
            case CheckFinding.DamagedPack pack ->
                RepositoryCommandMessage.FINDING_DAMAGED_PACK.in(
                        locale,
                        pack.pack().brief(),
                        pack.why().in(locale),
                        pack.damaged().size());
            case CheckFinding.UnindexedBlob blob ->
                RepositoryCommandMessage.FINDING_UNINDEXED_BLOB.in(
                        locale, blob.blob().id().brief());
            case CheckFinding.BadTree tree ->
                RepositoryCommandMessage.FINDING_BAD_TREE.in(
                        locale, tree.tree().brief(), tree.why().in(locale));
            case CheckFinding.UnusedPack pack ->
                (isIndexWhole
                                ? RepositoryCommandMessage.FINDING_UNUSED_PACK
                                : RepositoryCommandMessage.FINDING_UNNAMED_PACK)
                        .in(locale, pack.pack().brief(), terminal.size(pack.bytes()));
        };
    }

    private static void printAffected(Terminal terminal, AffectedSnapshot snapshot) {
        if (snapshot.time().equals(Instant.EPOCH) && snapshot.host().isEmpty()) {
            terminal.say(RepositoryCommandMessage.AFFECTED_WHOLLY, snapshot.id().brief());
            return;
        }
        terminal.say(
                RepositoryCommandMessage.AFFECTED,
                snapshot.id().brief(),
                snapshot.host(),
                TimeFormat.text(snapshot.time()),
                snapshot.lostFiles(),
                snapshot.lostDirectories(),
                snapshot.readableFiles(),
                terminal.size(snapshot.readableBytes()));
        snapshot.paths().stream().limit(MAX_PATHS).forEach(path -> terminal.line("  " + path));
        if (snapshot.lostFiles() + snapshot.lostDirectories()
                > Math.min(MAX_PATHS, snapshot.paths().size())) {
            terminal.line("  " + terminal.text(RepositoryCommandMessage.AFFECTED_MORE));
        }
    }

    private void json(String location, CheckReport report, VolumeCatalog volumes, ObjectNode json) {
        Terminal terminal = jangada.terminal();
        json.put("location", location)
                .put("sound", report.isIntact() && report.archived().snapshots().isEmpty())
                .put("snapshots", report.snapshots())
                .put("trees", report.trees())
                .put("packs", report.packs())
                .put("packsRead", report.packsRead())
                .put("bytesRead", report.bytesRead());
        var findings = json.putArray("findings");
        Terminal english = terminal.inLanguage(Locale.ENGLISH);
        boolean isIndexWhole = report.remedy(location).isEmpty();
        for (CheckFinding finding : report.findings()) {
            put(findings.addObject(), finding, sentence(english, finding, isIndexWhole));
        }
        ArchivedData archived = report.archived();
        if (!archived.packs().isEmpty()) {
            ObjectNode counts = json.putObject("archived")
                    .put("packs", archived.packs().size())
                    .put("bytes", archived.bytes());
            archived.classes().stream().sorted().forEach(counts.putArray("storageClasses")::add);
            archived.snapshots().stream().sorted().map(Id::toString).forEach(counts.putArray("snapshots")::add);
        }
        var affected = json.putArray("affected");
        for (AffectedSnapshot snapshot : report.affected()) {
            ObjectNode one = affected.addObject();
            put(one, snapshot);
            volumes.byId(snapshot.id())
                    .ifPresent(volume -> one.put("volume", volume.name().toString()));
        }
    }

    private static void put(ObjectNode json, CheckFinding finding, String text) {
        switch (finding) {
            case CheckFinding.DamagedFile file ->
                json.put("code", "damaged-file").put("path", file.path());
            case CheckFinding.MissingPack pack ->
                json.put("code", "missing-pack").put("pack", pack.pack().toString());
            case CheckFinding.DamagedPack pack -> {
                json.put("code", "damaged-pack").put("pack", pack.pack().toString());
                var blobs = json.putArray("blobs");
                pack.damaged().forEach(blob -> blobs.add(blob.id().toString()));
            }
            case CheckFinding.UnindexedBlob blob ->
                json.put("code", "unindexed-blob").put("blob", blob.blob().id().toString());
            case CheckFinding.BadTree tree ->
                json.put("code", "bad-tree").put("tree", tree.tree().toString());
            case CheckFinding.UnusedPack pack ->
                json.put("code", "unused-pack")
                        .put("pack", pack.pack().toString())
                        .put("bytes", pack.bytes());
        }
        json.put("damage", finding.isDamage()).put("text", text);
    }

    private static void put(ObjectNode json, AffectedSnapshot snapshot) {
        json.put("snapshot", snapshot.id().toString())
                .put("time", snapshot.time().toString())
                .put("host", snapshot.host())
                .put("lostFiles", snapshot.lostFiles())
                .put("lostDirectories", snapshot.lostDirectories())
                .put("readableFiles", snapshot.readableFiles())
                .put("readableBytes", snapshot.readableBytes());
        var paths = json.putArray("paths");
        snapshot.paths().forEach(paths::add);
    }

    /** The progress of a check. */
    private static final class ProgressLine implements CheckProgress {

        private final Terminal terminal;
        private final Progress progress;

        private @Nullable ByteProgress packsFlow;
        private @Nullable ByteProgress treesFlow;

        ProgressLine(Terminal terminal, Progress progress) {
            this.terminal = terminal;
            this.progress = progress;
            var _ = progress.flow(terminal.text(RepositoryCommandMessage.CHECK_STRUCTURE));
        }

        @Override
        public synchronized void packs(int packs, int allPacks, long bytes, long allBytes) {
            ByteProgress flow = packsFlow;
            if (flow == null) {
                flow = progress.flow("");
                packsFlow = flow;
            }
            flow.name(terminal.text(RepositoryCommandMessage.CHECK_PACKS, packs, allPacks));
            flow.at(bytes, allBytes);
        }

        @Override
        public synchronized void trees(int trees) {
            ByteProgress flow = treesFlow;
            if (flow == null) {
                flow = progress.flow("");
                treesFlow = flow;
            }
            flow.name(terminal.text(RepositoryCommandMessage.CHECK_TREES, trees));
        }
    }
}
