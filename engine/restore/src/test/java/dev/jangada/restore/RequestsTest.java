package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.fault.Exchange;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.lab.fault.Faults;
import dev.jangada.lab.source.FakeSource;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How many requests a restore sends, and which of them wait for others: what makes it fast on every machine. */
@Tag("release")
@Tag("restore")
class RequestsTest extends SharedTarget {

    private static final int EACH = 60;

    private FaultProxy proxy;

    @BeforeAll
    void listen() {
        proxy = FaultProxy.before(cluster);
    }

    @AfterAll
    void hangUp() {
        proxy.close();
    }

    private static FakeSource source(String namespace) {
        FakeSource source = FakeSource.of(Made.namespace(namespace));
        for (int i = 0; i < EACH; i++) {
            String name = namespace + "-" + i;
            source.add(Made.configMap(namespace, name, "a"));
            source.add(Made.deployment(namespace, name, "a"));
            source.add(Made.yaml(
                    "{apiVersion: v1, kind: Service, metadata: {namespace: %s, name: %s}, spec: {ports: [{port: 80}]}}",
                    namespace, name));
            source.add(Made.claim(namespace, name, name));
            source.add(Made.volume(name, "Retain", "disk.example.com", namespace, name));
        }
        return source;
    }

    @Test
    void eachObjectIsWrittenOnceAndReadWithItsKind() {
        FakeSource source = source("counted");
        // Into a namespace that is there, where each volume's claim might be too.
        post(Made.namespace("counted"));
        proxy.heal();
        Plan plan = restoring.plan(source, proxy.kubeconfig(), in("counted"));
        assertThat(plan.header().writes()).isEqualTo(5 * EACH);
        assertThat(proxy.requests("GET")).isLessThan(EACH);

        proxy.forget();
        assertThat(restoring.apply(plan, source, proxy.kubeconfig()).failures()).isEmpty();
        assertThat(proxy.requests("POST")).isEqualTo(5 * EACH);
        // Of a volume and its claim each is told once that they are bound.
        assertThat(proxy.requests("PATCH")).isLessThanOrEqualTo(2 * EACH);
    }

    @Test
    void servicesHoldUpOnlyWhatNeedsThem() {
        FakeSource source = source("slow");
        proxy.forget();
        proxy.inject(Faults.always(Fault.delay(Duration.ofMillis(200)))
                .where(request -> request.isWrite() && request.path().endsWith("/services")));
        assertThat(restoring
                        .apply(restoring.plan(source, cluster, in("slow")), source, proxy.kubeconfig())
                        .failures())
                .isEmpty();
        proxy.heal();
        List<String> created = proxy.writes().stream()
                .filter(exchange -> exchange.request().method().equals("POST"))
                .map(RequestsTest::kind)
                .toList();
        assertThat(created.lastIndexOf("configmaps")).isLessThan(created.lastIndexOf("services"));
        assertThat(created.indexOf("deployments")).isGreaterThan(created.lastIndexOf("services"));
    }

    private static String kind(Exchange exchange) {
        String path = exchange.request().path();
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
