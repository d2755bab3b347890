package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Lab;
import dev.jangada.lab.SourceCluster;
import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import dev.jangada.server.http.HttpServer;
import dev.jangada.server.login.Grants;
import dev.jangada.server.login.Role;
import dev.jangada.server.login.UserFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** As a person without the link: signs in with a password, finds what is gone in some backup, and sees what happened just before it. */
@Tag("release")
@Tag("web-ui")
@Lab
@Timeout(180)
class PasswordInBrowserTest {

    private static final Path PICTURES = Path.of("target", "pages");
    private static final int DESK = 1280;
    private static final int PHONE = 390;

    private static final String NAMESPACE = "porto";
    private static final String PASSWORD = "jangada-no-mar";

    @Test
    void whatWasDeletedIsFoundWithTheMinutesBefore(@SourceCluster ControlPlane cluster, @TempDir Path folder)
            throws Exception {
        UserFile.put(folder.resolve("users"), "ana", PASSWORD, Grants.everywhere(Role.VIEW));
        var access = new PageAccess(
                HttpServer.LOOPBACK, 0, Optional.empty(), Optional.of(UserFile.of(folder.resolve("users"))));
        cluster.kubectl("create", "namespace", NAMESPACE).orFail();
        SampleCluster sample = SampleCluster.of(folder, cluster.kubeconfig());
        try {
            cluster.kubectl("create", "configmap", "mare", "-n", NAMESPACE, "--from-literal=altura=1")
                    .orFail();
            cluster.kubectl("patch", "configmap", "mare", "-n", NAMESPACE, "-p", "{\"data\":{\"altura\":\"2\"}}")
                    .orFail();
            sample.backUpWithEtcd(cluster);
            cluster.kubectl("delete", "configmap", "mare", "-n", NAMESPACE).orFail();
            try (PageServer server = PageServer.start(access, sample.served(), (name, link) -> {});
                    Chromium browser = Chromium.start(folder.resolve("profile"))) {
                Tab tab = browser.open();
                tab.open(server.address() + "/objects?from=backups&name=mare");
                look(tab, "login");
                tab.run("document.querySelector('#user').value = 'ana'");
                tab.run("document.querySelector('#password').value = '" + PASSWORD + "'");
                tab.click("Sign in");
                tab.await("All backups: 1 object, 1 missing from the cluster");
                look(tab, "everywhere");
                tab.click("ConfigMap mare");
                tab.awaitFinished();
                tab.click("History");
                tab.awaitFinished();
                tab.click("Earlier revisions");
                tab.awaitFinished();
                assertThat(tab.heading()).isEqualTo("History of ConfigMap mare before a backup");
                assertThat(tab.text()).contains("data.altura", "revision ");
                look(tab, "revisions");
                // What is looked at is what would come back, and not what the backup or the newest one has.
                tab.loading(() -> tab.run("[...document.querySelectorAll('tbody th a')].at(-1).click()"));
                tab.awaitFinished();
                assertThat(tab.text()).contains("altura: \"1\"", ", revision ");
                tab.click("Restore this object");
                tab.awaitFinished();
                assertThat(tab.run("document.querySelector('[name=from]:checked').value")
                                .asText())
                        .matches("backup:[0-9a-f]{8}@\\d+");
                tab.click("Create plan");
                tab.awaitFinished();
                assertThat(tab.heading()).isEqualTo("Plan: create 1");
            }
        } finally {
            cluster.kubectl("delete", "namespace", NAMESPACE, "--wait=false").orFail();
        }
    }

    private static void look(Tab tab, String name) throws IOException {
        for (int width : new int[] {DESK, PHONE}) {
            boolean isDark = width == PHONE;
            tab.look(width, isDark);
            tab.picture(PICTURES.resolve(name + "-" + width + (isDark ? "-dark" : "") + ".png"));
            assertThat(tab.barriers()).as(name + " at " + width).isEmpty();
            assertThat(tab.isTooWide()).as(name + " at " + width).isFalse();
        }
    }
}
