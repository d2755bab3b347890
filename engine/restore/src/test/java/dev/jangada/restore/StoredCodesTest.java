package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.sanitize.Sanitizer;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Codes in plans, journals and JSON output are those of the first release, whatever the constants are called today. */
@Tag("gate")
@Tag("restore")
class StoredCodesTest {

    private static final List<String> FIRST_MESSAGES = List.of("""
            BECAUSE DIFFERS NODE_MISSING NODE_HAS_ITS_OWN VOLUMES_SKIPPED VOLUME_PROVISIONED VOLUME_MISSING
            VOLUME_HELD VOLUME_OF_OTHER CLAIM_WAITS NEEDED CLUSTER_SCOPE NOT_SERVED VERSION_NOT_SERVED
            BEING_DELETED AWAITS_TERMINATION CONFLICTS REFUSED OWNERS_OUTSIDE OWNER_MISSING NODE_PORT_TAKEN
            ADDRESS_TAKEN SOURCE_CHANGED SOURCE_LOST DRIFTED NOT_ESTABLISHED NOT_BOUND NOT_CLAIMED
            NO_KIND_SELECTED NO_PLAN BAD_PLAN SHORT_PLAN WRONG_TARGET WRONG_SOURCE NO_RESTORE
            UNDOES CHANGED_SINCE NOT_EMPTY WEBHOOK_DOWN WEBHOOKS_UNKNOWN OBSTACLES
            PLANNED_ONLY NO_CLAIM CLAIM_HAS_OTHER CLAIM_CLASS CLAIM_SIZE CLAIM_MODE
            """.strip().split("\\s+"));

    @Test
    void constantsKeepTheirCodes() {
        assertThat(codes(Action.values())).containsExactly("create", "change", "same", "skip", "cannot", "delete");
        assertThat(codes(UpdateStrategy.values())).containsExactly("merge", "replace", "recreate", "node", "repoint");
        assertThat(codes(Outcome.values())).containsExactly("created", "changed", "deleted", "same", "failed");
        assertThat(codes(ExistingPolicy.values())).containsExactly("skip", "merge", "replace", "recreate");
        assertThat(codes(VolumePolicy.values())).containsExactly("reattach", "provision", "skip");
        assertThat(codes(RestoreFlag.values()))
                .containsExactly(
                        "force_conflicts",
                        "prune",
                        "prune_definitions",
                        "prune_volumes",
                        "include_cluster_resources",
                        "system_namespaces",
                        "finished_jobs",
                        "keep_service_addresses",
                        "managed_fields",
                        "drop_finalizers",
                        "suspend_cron_jobs",
                        "scale_to_zero",
                        "ignore_webhooks",
                        "verbatim",
                        "stopped",
                        "without_addresses",
                        "force",
                        "rehearsal",
                        "volume_data");
    }

    private static List<String> codes(Coded[] constants) {
        return Arrays.stream(constants).map(Coded::storedCode).toList();
    }

    @Test
    void everyReasonIsStoredByItsCode() {
        assertThat(codes(RestoreMessage.values())).containsAll(FIRST_MESSAGES);
        for (RestoreMessage message : RestoreMessage.values()) {
            Reason why = Reason.of(message, "a", "b", "c");
            assertThat(why.toJson().path("code").asText()).isEqualTo(message.storedCode());
            assertThat(Reason.of(why.toJson())).isEqualTo(why);
        }
    }

    @Test
    void aReasonThatWasStoredTwiceIsReadByItsCode() {
        Reason why = Reason.of(RestoreMessage.DATA_PVC_WITHOUT_VOLUME, "pv-1");
        JsonNode stored =
                Reason.of(RestoreMessage.BECAUSE, "A sentence.").toJson().set("exact", why.toJson());
        assertThat(Reason.of(stored)).isEqualTo(why);
    }

    @Test
    void aReasonOfTheFirstReleaseIsRead() {
        Reason why = Reason.of(Json.object().put("code", "CLUSTER_SCOPE"));
        assertThat(why).isEqualTo(Reason.of(RestoreMessage.CLUSTER_SCOPE));
        assertThat(why.code()).isEqualTo("cluster-scope");
    }

    @Test
    void theCountsOfLeftOutObjectsAreReadFromBothFields() {
        var counts = new EnumMap<Sanitizer.Reason, Long>(Sanitizer.Reason.class);
        Arrays.stream(Sanitizer.Reason.values()).forEach(reason -> counts.put(reason, 1L));
        PlanHeader header = new PlanHeader(
                Instant.EPOCH,
                "dump:x",
                Optional.empty(),
                Optional.empty(),
                new PlanHeader.ClusterIdentity("lab", "https://lab", ""),
                RestoreOptions.DEFAULT,
                0,
                Map.of(),
                counts,
                Set.of(),
                Set.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty());
        assertThat(PlanJson.of(header).path("leftOut").fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder(
                        "system_namespace",
                        "made_by_system",
                        "made_by_controller",
                        "finished_job",
                        "being_deleted",
                        "service_account_token",
                        "transient");
        assertThat(PlanJson.header(PlanJson.of(header)).leftOut()).isEqualTo(counts);

        ObjectNode older = PlanJson.of(header);
        older.putObject("alsoLeftOut")
                .set("being_deleted", older.withObjectProperty("leftOut").remove("being_deleted"));
        assertThat(PlanJson.header(older).leftOut()).isEqualTo(counts);
    }
}
