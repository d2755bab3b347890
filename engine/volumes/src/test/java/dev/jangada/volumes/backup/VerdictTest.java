package dev.jangada.volumes.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.filetree.DatabaseFile;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.volumes.backup.CopyFacts.Activity;
import dev.jangada.volumes.backup.CopyFacts.DumpCoverage;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.store.Consistency;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All combinations of the facts of one volume, and of two volumes in a Pod. */
@Tag("gate")
@Tag("volumes")
class VerdictTest {
    private static final DatabaseFile SERVER = new DatabaseFile(DatabaseKind.POSTGRESQL, "pg/PG_VERSION");
    private static final DatabaseFile EMBEDDED = new DatabaseFile(DatabaseKind.SQLITE, "app.db-wal");
    private static final List<List<DatabaseFile>> CONTENTS =
            List.of(List.of(), List.of(SERVER), List.of(EMBEDDED), List.of(EMBEDDED, SERVER));
    private static final List<Optional<Consistency>> PROTECTIONS =
            List.of(Optional.empty(), Optional.of(Consistency.PAUSED), Optional.of(Consistency.BACKUP_MODE));

    private final List<CopyFacts> all = new ArrayList<>();

    VerdictTest() {
        for (Activity activity : Activity.values()) {
            for (List<DatabaseFile> files : CONTENTS) {
                for (List<DatabaseFile> changed : CONTENTS) {
                    if (files.containsAll(changed) && (changed.isEmpty() || activity.hasChanged())) {
                        add(activity, files, changed);
                    }
                }
            }
        }
    }

    private void add(Activity activity, List<DatabaseFile> files, List<DatabaseFile> changed) {
        for (Optional<Consistency> protection : PROTECTIONS) {
            for (DumpCoverage dump : DumpCoverage.values()) {
                for (int bits = 0; bits < 8; bits++) {
                    Optional<Database> image = Database.ofImage((bits & 1) == 0 ? "nginx" : "redis");
                    all.add(new CopyFacts(
                            activity,
                            protection,
                            files,
                            changed,
                            image,
                            Optional.empty(),
                            (bits & 2) != 0,
                            dump,
                            (bits & 4) != 0));
                }
            }
        }
    }

    private static Verdict alone(CopyFacts copy) {
        return Verdict.of(copy, List.of(copy));
    }

    private static boolean isExcused(CopyFacts copy) {
        return copy.dump() == DumpCoverage.ALL || copy.acceptsLive();
    }

    @Test
    void aDatabaseThatChangedNeedsAPauseABackupModeADumpOrConsent() {
        assertThat(all).hasSize(2448).allMatch(copy -> {
            boolean isKnownByImage =
                    copy.databaseFiles().isEmpty() && copy.databaseByImage().isPresent();
            boolean hasChanged = copy.activity() == Activity.REWRITTEN
                    || copy.activity() == Activity.MAY_HAVE_CHANGED
                    || !copy.changedDatabases().isEmpty()
                    || (isKnownByImage && copy.activity() == Activity.CHANGED);
            return alone(copy).isUnprotected()
                    == (hasChanged && copy.protection().isEmpty() && !isExcused(copy));
        });
    }

    @ParameterizedTest
    @CsvSource({
        "node1, runc, false, QUIET",
        "node1, nvidia, false, QUIET",
        "node1, gvisor, false, MAY_HAVE_CHANGED",
        "node2, runc, false, MAY_HAVE_CHANGED",
        "node2, runc, true, QUIET",
        "'', runc, false, UNCHANGED"
    })
    void seeingNoChangeCountsOnlyIfTheNodeSeesAllWriters(
            String node, String runtime, boolean isReadOnly, Activity expected) throws IOException {
        JsonNode pod = new ObjectMapper().readTree("""
                {"spec": {"nodeName": "%s", "runtimeClassName": "%s",
                  "containers": [{"volumeMounts": [{"name": "v", "readOnly": %s}]}],
                  "volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "data"}}]}}
                """.formatted(node, runtime, isReadOnly));

        assertThat(Activity.ofRecentDatabase(List.of(pod), "data", "node1")).isEqualTo(expected);
    }

    @Test
    void noPauseOrSnapshotProtectsAServerWhoseDataIsElsewhere() {
        Optional<Database> server = Database.ofImage("mysql");
        assertThat(all).allMatch(copy -> {
            Verdict verdict = alone(new CopyFacts(
                    copy.activity(),
                    copy.protection(),
                    copy.databaseFiles(),
                    copy.changedDatabases(),
                    server,
                    server,
                    copy.isChanging(),
                    copy.dump(),
                    copy.acceptsLive()));
            return verdict.consistency() == Consistency.LIVE
                    && verdict.database().equals(server)
                    && verdict.isUnprotected() == (copy.dump() != DumpCoverage.ALL);
        });
    }

    @Test
    void noPauseOrSnapshotProtectsADatabaseThatIsPartlyExcluded() {
        var log = new DatabaseFile(DatabaseKind.POSTGRESQL, "pg/pg_wal", true);

        assertThat(all).allMatch(copy -> {
            Verdict verdict = alone(new CopyFacts(
                    copy.activity(),
                    copy.protection(),
                    List.of(EMBEDDED, SERVER, log),
                    copy.changedDatabases(),
                    copy.databaseByImage(),
                    Optional.empty(),
                    copy.isChanging(),
                    copy.dump(),
                    copy.acceptsLive()));
            return verdict.consistency() == Consistency.LIVE
                    && verdict.database().equals(Database.ofImage("postgres"))
                    && verdict.isUnprotected() != isExcused(copy);
        });
    }

    @Test
    void neitherADumpNorConsentRaisesTheConsistency() {
        assertThat(all).allMatch(copy -> {
            Consistency plain = switch (copy.activity()) {
                case SNAPSHOT -> Consistency.SNAPSHOT;
                case UNCHANGED, QUIET -> Consistency.UNCHANGED;
                case MAY_HAVE_CHANGED, CHANGED, REWRITTEN -> Consistency.LIVE;
            };
            return alone(copy).consistency() == copy.protection().orElse(plain);
        });
    }

    @Test
    void aServerThatChangedIsNamedBeforeAnotherDatabase() {
        assertThat(all)
                .filteredOn(copy -> copy.changedDatabases().contains(SERVER))
                .extracting(copy -> alone(copy).database().orElseThrow().product())
                .containsOnly("PostgreSQL");
    }

    @Test
    void aSecondVolumeCountsExactlyIfItHasAPartOfTheServerFromAnotherInstant() {
        for (CopyFacts copy : all) {
            Verdict single = alone(copy);
            assertThat(all).as("beside %s", copy).allMatch(other -> {
                Verdict verdict = Verdict.of(copy, List.of(other, copy));
                if (hasBusyServer(copy) && hasBusyServer(other) && !shareAnInstant(copy, other)) {
                    return verdict.consistency() == Consistency.LIVE && verdict.isUnprotected() != isExcused(copy);
                }
                return verdict.equals(single);
            });
        }
    }

    private static boolean hasBusyServer(CopyFacts copy) {
        return copy.isChanging() && copy.databaseFiles().contains(SERVER);
    }

    /** A backup mode covers all volumes of its server, so a paused volume beside it has another server. */
    private static boolean shareAnInstant(CopyFacts first, CopyFacts second) {
        if (first.protection().isPresent() || second.protection().isPresent()) {
            return first.protection().isPresent() && second.protection().isPresent();
        }
        return first.activity() == Activity.UNCHANGED && second.activity() == Activity.UNCHANGED;
    }
}
