package dev.jangada.server.pages.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.incident.Incident;
import dev.jangada.backup.moment.TimeError;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.MissingObjects;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("web-ui")
class MassDeletionTest {

    private static final Incident BLOG_DELETED = new Incident(
            "t",
            7,
            Instant.EPOCH,
            TimeError.NONE,
            Instant.EPOCH,
            List.of("blog"),
            List.of(),
            new TreeMap<>(Map.of("secrets", 4L)),
            List.of("blog"),
            List.of(),
            false,
            false);

    private static MissingObjects missing(List<String> namespaces, Map<String, Long> objects) {
        Id id = Id.of(new byte[0]);
        var snapshot =
                new Snapshot(Instant.EPOCH, id, Optional.empty(), List.of(), "production", "ana", List.of(), "test");
        return new MissingObjects(
                new Backup(id, snapshot),
                Map.of(),
                namespaces,
                List.of(),
                objects,
                objects,
                true,
                Map.of(),
                Optional.empty(),
                List.of());
    }

    @Test
    void aFindingIsOmittedOnlyIfTheIncidentExplainsAllOfIt() {
        assertThat(MassDeletion.repeats(FindingType.NAMESPACES_GONE, missing(List.of("blog"), Map.of()), BLOG_DELETED))
                .isTrue();
        assertThat(MassDeletion.repeats(
                        FindingType.NAMESPACES_GONE, missing(List.of("blog", "shop"), Map.of()), BLOG_DELETED))
                .isFalse();
        assertThat(MassDeletion.repeats(
                        FindingType.OBJECTS_GONE, missing(List.of("blog"), Map.of("shop", 2L)), BLOG_DELETED))
                .isFalse();
        assertThat(MassDeletion.repeats(FindingType.DRILL_FAILED, missing(List.of("blog"), Map.of()), BLOG_DELETED))
                .isFalse();
    }
}
