package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The application of {@code web-shop.yaml}, or a copy of it. It needs a Pod network. */
record WebShop(VolumeLab lab, String namespace) {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String WEB = "deployment/web";

    /** Like a real application, it writes each file before its row. */
    private static final String UPLOADER = """
            id=0
            while [ -e /tmp/uploading ]; do
              id=$((id + 1))
              head -c 4000 /dev/urandom >/uploads/$id
              echo "INSERT INTO uploads VALUES ($id, '$(md5sum </uploads/$id | cut -c1-32)');"
              usleep 100000
            done | psql --quiet --set=ON_ERROR_STOP=1 "$DATABASE_URL" && touch /tmp/uploaded
            """;

    void install() throws IOException {
        lab.apply(
                namespace,
                Files.readString(PackageHost.ROOT.resolve("dist/src/test/resources/dev/jangada/dist/web-shop.yaml")));
        awaitReady();
    }

    void awaitReady() {
        lab.awaitReady(namespace, Postgres.POD);
        await(
                "web is not ready",
                () -> lab.tryKubectl("", "exec", "-n", namespace, WEB, "--", "cat", "/tmp/started")
                                .exit()
                        == 0);
    }

    private void await(String failure, BooleanSupplier condition) {
        Wait.until(TIMEOUT, condition, () -> new LabException(namespace + ": " + failure + "\n" + lab.diagnosis()));
    }

    void startUploads() {
        String start = "touch /tmp/uploading; setsid sh -c \"$0\" </dev/null >/tmp/uploads.log 2>&1 &";
        lab.kubectl("exec", "-n", namespace, WEB, "--", "sh", "-c", start, UPLOADER);
        await("nothing is uploaded", () -> rows().size() >= 20);
    }

    /** Fails if the uploader has ever lost its connection. */
    void stopUploads() {
        inWeb(
                "rm /tmp/uploading; timeout 120 sh -c 'until [ -e /tmp/uploaded ]; do sleep 1; done' || ! cat /tmp/uploads.log >&2");
    }

    String inWeb(String script) {
        return lab.exec(namespace, WEB, script);
    }

    String query(String sql) {
        return new Postgres(lab, namespace).query(sql);
    }

    /** The uploads that the database knows, oldest first, as {@code md5sum} prints them. */
    List<String> rows() {
        return query("SELECT md5 || '  ' || id FROM uploads ORDER BY id")
                .lines()
                .toList();
    }

    List<String> files() {
        return inWeb("cd /uploads; ls | xargs -r md5sum").lines().toList();
    }

    List<String> visits() {
        return query("SELECT writer FROM visits ORDER BY writer").lines().toList();
    }

    /** Runs a Job of the CronJob to its end. */
    void report() {
        lab.kubectl("create", "job", "now", "-n", namespace, "--from=cronjob/report");
        lab.kubectl("wait", "job/now", "-n", namespace, "--for=condition=Complete", "--timeout=5m");
    }

    /** A field of an object, or nothing if that is missing. */
    String get(String object, String path) {
        return lab.kubectl("get", object, "-n", namespace, "--ignore-not-found", "--output=jsonpath={" + path + "}");
    }

    /** The rows and files, and the version of every object and PV. */
    List<String> everything() {
        String columns = "--output=custom-columns=:.kind,:.metadata.name,:.metadata.resourceVersion";
        String objects = lab.kubectl(
                "get",
                "all,configmaps,secrets,serviceaccounts,ingresses,pvc",
                "-n",
                namespace,
                "--no-headers",
                columns);
        String[] volumes = get("pvc", ".items[*].spec.volumeName").split(" ", -1);
        assertThat(volumes).hasSize(2);
        return Stream.of(
                        rows(),
                        files(),
                        visits(),
                        objects.lines().toList(),
                        lab.kubectl("get", "pv", volumes[0], volumes[1], "--no-headers", columns)
                                .lines()
                                .toList())
                .flatMap(List::stream)
                .toList();
    }
}
