package dev.jangada.restore.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.BuiltinKinds;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ResourceKind;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("restore")
class AdmissionWebhookTest {

    /**
     * Else nobody could repair a webhook that refuses everything: IsExemptAdmissionConfigurationResource in the API server's
     * plugin/webhook/predicates/rules.
     */
    @Test
    void theServerAsksNoneAboutWebhooksAndAdmissionPolicies() throws IOException {
        var everything = new AdmissionWebhook(
                "ValidatingWebhookConfiguration all", Json.mapper().readTree("""
                {"rules": [{"apiGroups": ["*"], "apiVersions": ["*"], "resources": ["*"], "operations": ["*"]}]}
                """));
        assertThat(BuiltinKinds.all().stream()
                        .filter(kind -> !everything.covers(kind, Set.of("CREATE")))
                        .map(ResourceKind::kind))
                .containsExactlyInAnyOrder(
                        "MutatingWebhookConfiguration",
                        "ValidatingWebhookConfiguration",
                        "MutatingAdmissionPolicy",
                        "MutatingAdmissionPolicyBinding",
                        "ValidatingAdmissionPolicy",
                        "ValidatingAdmissionPolicyBinding");
    }
}
