package dev.jangada.kubespray.playbook;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.jangada.kube.model.Json;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.plan.WrittenInventories;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.kubespray.toolchain.Toolchain;
import dev.jangada.lab.Parts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real Ansible runs tasks like those of Kubespray on this machine. */
@Tag("release")
@Tag("installation")
@Tag("lab")
class RealPlaybookTest {

    /** {@code ansible-vault encrypt_string Planted-Secret-47}, with the password {@code vault-pass-9}. */
    private static final String ENCRYPTED = """
        own_text: !vault |
          $ANSIBLE_VAULT;1.1;AES256
          61303935373438333365393130626336666365613466663063663966663461633761326266303130
          6563366430393737343665653061353230613965363863330a333065313163616537333761626330
          61636535626537393230303234346337613063653135646462353135323065656132616339626638
          3234353932393739350a343065376631623437336263343866316530376234636139313038303631
          34383661393763633131376361656632646566613665363436313032376138303834
        """;

    private static final String PAUSES = """
        - hosts: all
          gather_facts: false
          serial: 1
          tasks:
            - pause: {prompt: "Ready to upgrade node {{ inventory_hostname }}? (Press Enter to continue)"}
            - pause: {prompt: Never asked}
              when: false
            - debug: {msg: "drained {{ inventory_hostname }}"}
        """;

    @TempDir
    private Path folder;

    private final List<String> printed = Collections.synchronizedList(new ArrayList<>());
    private final List<PlaybookEvent> events = new ArrayList<>();

    /** As Kubespray creates the group {@code k8s_cluster} for its own sample inventory, and gathers {@code service_facts}. */
    @Test
    void secretsComeFromTheInventoryAndNotFromFacts() throws IOException {
        int exit = run("""
            - hosts: node1
              gather_facts: false
              tasks:
                - group_by: {key: k8s_cluster}
                - set_fact:
                    cacheable: true
                    services: {systemd-ask-password-console.service: {source: systemd, status: static}}
            - hosts: k8s_cluster
              gather_facts: false
              tasks:
                - debug: {msg: "{{ own_text }} and {{ own_password }} for a static systemd unit"}
            """, _ -> false);
        assertThat(exit).as(printed.toString()).isZero();
        assertThat(printed.toString() + events)
                .contains("******** and ******** for a static systemd unit")
                .doesNotContain("Planted-Secret");
    }

    @Test
    void aFailedTaskShowsItsCauseWithoutSecrets() throws IOException {
        HttpServer mirror = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        mirror.start();
        String address = "127.0.0.1:" + mirror.getAddress().getPort();
        try {
            run("""
                - hosts: node1
                  gather_facts: false
                  ignore_errors: true
                  vars: {download: {url: "http://ana:Planted-Url-7@%s/runc"}, unsafe_show_logs: false}
                  tasks:
                    - get_url: {url: "{{ download.url }}", dest: "%s/runc", use_proxy: false}
                      no_log: "{{ not unsafe_show_logs }}"
                      register: result
                      until: "'OK' in result.msg"
                      retries: 1
                      delay: 0
                    - shell: "seq 9 >&2; echo nginx:1.28 {{ own_password }} not found >&2; exit 3"
                    - shell: echo Planted-Output >&2; exit 1
                      no_log: true
                """.formatted(address, folder), _ -> false);
        } finally {
            mirror.stop(0);
        }
        assertThat(events)
                .filteredOn(event -> event.text("status").equals("ignored"))
                .extracting(event -> event.text("message"))
                .satisfiesExactly(
                        download -> assertThat(download).contains(address + "/runc", "404"),
                        command -> assertThat(command).endsWith("rc=3: …6 | 7 | 8 | 9 | nginx:1.28 ******** not found"),
                        hidden -> assertThat(hidden).isEmpty());
        assertThat(printed.toString() + events).doesNotContain("Planted");
    }

    @Test
    void theSocketsOfSshHaveAShortPrivateDirectoryDuringTheRun() throws IOException {
        int exit = run("""
                - hosts: node1
                  gather_facts: false
                  tasks:
                    - shell: stat -c '%%a %%n' {{ lookup('config', 'control_path_dir', plugin_type='connection', plugin_name='ssh') }} >%s/sockets
                """.formatted(folder), _ -> false);

        assertThat(exit).as(printed.toString()).isZero();
        String[] found = Files.readString(folder.resolve("sockets")).strip().split(" ");
        assertThat(found[0]).isEqualTo("700");
        assertThat(found[1]).hasSizeLessThan(40);
        assertThat(Path.of(found[1])).doesNotExist();
    }

    @Test
    void aPromptHoldsThePlayAndARefusalStopsIt() throws IOException {
        var prompts = new CopyOnWriteArrayList<String>();
        int exit = run(PAUSES, prompt -> prompts.add(prompt) && prompts.size() == 1);
        assertThat(prompts).containsExactly("Ready to upgrade node node1?", "Ready to upgrade node node2?");
        assertThat(exit).isEqualTo(PlaybookRunner.INTERRUPTED);
        assertThat(printed.toString()).contains("drained node1").doesNotContain("drained node2", "Not waiting");
        assertThat(events)
                .filteredOn(event -> event.text("event").equals("play"))
                .extracting(event -> event.number("number"))
                .containsExactly(1, 1);
    }

    private int run(String playbook, Predicate<String> answers) throws IOException {
        Path python = Parts.path("ansible-core").resolve("bin/python");
        Path inventory = Files.writeString(folder.resolve("hosts.yaml"), """
            all:
              vars:
                own_password: Planted-Secret-31
                ansible_connection: local
                ansible_become: false
                ansible_python_interpreter: %s
                ansible_remote_tmp: %s/tmp
              children:
                kube_control_plane: {hosts: {node1: {}, node2: {}}}
            """.formatted(python, folder));
        Files.writeString(Files.createDirectory(folder.resolve("group_vars")).resolve("k8s_cluster.yml"), ENCRYPTED);
        Files.writeString(folder.resolve("play.yml"), playbook);
        Path password = Files.writeString(folder.resolve("vault"), "vault-pass-9");
        var release = KubesprayReleases.of("2.31.0");
        var runner = new PlaybookRunner(
                new Toolchain(release, folder, "0", python, Json.object()),
                inventory,
                folder.resolve("facts"),
                new Passwords(Map.of(Passwords.Kind.VAULT, password), Map.of()),
                SecretMask.of(new PlannedCluster(WrittenInventories.read(inventory), release)));
        return runner.run(Playbook.of("play.yml"), folder.resolve("run"), new PlaybookListener() {
            @Override
            public void on(PlaybookEvent event) {
                events.add(event);
            }

            @Override
            public void printed(String line) {
                printed.add(line);
            }

            @Override
            public boolean confirm(String prompt) {
                return answers.test(prompt);
            }
        });
    }
}
