package dev.jangada.lab.play;

import dev.jangada.lab.DetachedCluster;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.HostClusterOptions;
import dev.jangada.lab.hosts.Layout;
import dev.jangada.lab.kubespray.KubesprayLab;
import dev.jangada.lab.storage.AttachedDisks;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the script {@code lab/hosts} runs: hosts that outlive the command, for a person to play with. */
final class HostsCommand {

    private static final String USAGE =
            "say: lab/hosts up|ssh|list|stop|start|down; the first lines of the script tell more";
    private static final String KUBESPRAY = "--kubespray";
    private static final String VOLUMES = "--volumes";

    private final PrintStream say = new PrintStream(System.err, true, StandardCharsets.UTF_8);
    private final PrintStream print = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    private final DetachedCluster hosts =
            new DetachedCluster(Parts.cache().resolve("hosts").toAbsolutePath());

    private HostsCommand() {}

    /** The command line as {@code lab/hosts} gives it. */
    public static void main(String[] arguments) throws IOException {
        var command = new HostsCommand();
        try {
            command.run(List.of(arguments));
        } catch (LabException e) {
            command.say.println("lab/hosts: " + e.getMessage());
            System.exit(1);
        }
    }

    private void run(List<String> words) throws IOException {
        switch (words.isEmpty() ? "" : words.getFirst()) {
            case "up" -> up(words.subList(1, words.size()));
            case "down" -> down();
            case "stop" -> hosts.stop();
            case "start" -> new KubesprayLab(hosts.folder()).boot();
            case "list" -> list();
            default -> throw new LabException(USAGE);
        }
    }

    private void up(List<String> words) throws IOException {
        if (hosts.isUp()) {
            throw new LabException("the hosts are up already; see lab/hosts list");
        }
        if (new KubesprayLab(hosts.folder()).exists()) {
            throw new LabException(
                    "stopped hosts exist; boot them with lab/hosts start, or delete them with lab/hosts down");
        }
        if (words.contains(KUBESPRAY)) {
            upForKubespray(words);
            return;
        }
        if (words.contains(VOLUMES)) {
            upWithVolumes(String.join(" ", words));
            return;
        }
        // Before anything starts, so that a wrong word costs no time.
        choose(new HostClusterOptions(), words);
        say.println("Starting hosts in " + hosts.folder());
        // Not closed: they outlive this command.
        HostCluster running =
                hosts.up(() -> HostCluster.start(hosts.folder(), options -> choose(options, words), true));
        say.println("They are up. Log in with: lab/hosts ssh node1");
        print.println("export KUBECONFIG=" + running.kubeconfig());
        print.println("inventory=" + running.inventory());
        say.println("End them with: lab/hosts down");
    }

    private void upWithVolumes(String words) throws IOException {
        Matcher options = Pattern.compile(VOLUMES + "( --csi)?(?: --workers (\\d))?(?: --kernels ([1-9]))?")
                .matcher(words);
        if (!options.matches()) {
            throw new LabException("say: lab/hosts up --volumes [--csi] [--workers N] [--kernels N]");
        }
        int workers = Integer.parseInt(Objects.requireNonNullElse(options.group(2), "0"));
        say.println("Starting hosts in " + hosts.folder());
        HostCluster running = hosts.up(() -> {
            VolumeLab lab = VolumeLab.start(hosts.folder(), workers, true);
            if (options.group(3) != null) {
                var _ = AttachedDisks.install(lab, Integer.parseInt(options.group(3)));
            }
            lab.installPostgres();
            if (options.group(1) != null) {
                lab.installCsi();
            }
            return lab.cluster();
        });
        Path passphrase = Files.createFile(
                hosts.folder().resolve("passphrase"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(passphrase, UUID.randomUUID() + "\n");
        Path settings = Files.writeString(hosts.folder().resolve("jangada.yaml"), """
                cluster:
                  name: lab
                  kubeconfig: "%s"
                  inventory: "%s"
                repository:
                  url: "%s"
                  passwordFile: "%s"
                """.formatted(
                running.kubeconfig(), running.inventory(), hosts.folder().resolve("repository"), passphrase));
        Path postgres = Files.writeString(hosts.folder().resolve("postgres.yaml"), Postgres.manifest("local-path"));
        say.println(
                "They are up, with the images " + VolumeLab.SHELL_IMAGE + " and " + Postgres.IMAGE + ". To try them:");
        print.printf("""
                export KUBECONFIG=%s
                kubectl apply -f %s
                kubectl rollout status statefulset/db && kubectl exec db-0 -- start-load
                jangada repository init --config %s
                """, running.kubeconfig(), postgres, settings);
        say.println("End them with: lab/hosts down");
    }

    private void upForKubespray(List<String> words) {
        if (words.size() != 2 || !words.getFirst().equals(KUBESPRAY)) {
            throw new LabException(KUBESPRAY + " takes a checkout of Kubespray, and no other options");
        }
        say.println("Starting empty hosts and a mirror in " + hosts.folder());
        KubesprayLab lab = hosts.up(() -> KubesprayLab.start(hosts.folder(), Path.of(words.get(1)), true));
        List<String> versions = lab.kubernetesVersions();
        say.println("node1 to node5 are up, and the mirror has Kubernetes " + String.join(" and ", versions)
                + ". To install a cluster:");
        print.printf(
                """
                jangada cluster init trial --hosts %s --user %s --set kube_version=%s
                cat %s >>trial/inventory/group_vars/all.yml
                sed -i '/^kubespray:/r %s' trial/jangada.yaml
                HOME=%s jangada cluster install --config trial/jangada.yaml
                """,
                lab.address("node1"),
                KubesprayLab.USER,
                versions.getFirst(),
                lab.variables(),
                lab.settings(),
                lab.home());
        say.println("End them with: lab/hosts down");
    }

    private static void choose(HostClusterOptions options, List<String> words) {
        options.kubernetes();
        for (int i = 0; i < words.size(); i += 2) {
            String value = i + 1 < words.size() ? words.get(i + 1) : "";
            switch (words.get(i)) {
                case "--masters" -> options.masters(number(words.get(i), value, 1));
                case "--workers" -> options.workers(number(words.get(i), value, 0));
                case "--layout" -> options.layout(layout(value));
                case "--only" -> only(options, value);
                default -> throw new LabException("unknown option " + words.get(i) + "; " + USAGE);
            }
        }
    }

    private static int number(String option, String value, int least) {
        if (!value.matches("\\d{1,2}") || Integer.parseInt(value) < least) {
            throw new LabException(option + " wants a number, at least " + least);
        }
        return Integer.parseInt(value);
    }

    private static Layout layout(String value) {
        for (Layout layout : Layout.values()) {
            if (layout.name().toLowerCase(Locale.ROOT).equals(value)) {
                return layout;
            }
        }
        throw new LabException("--layout wants service, docker or kubeadm");
    }

    private static void only(HostClusterOptions options, String value) {
        switch (value) {
            case "ssh" -> options.sshOnly();
            case "etcd" -> options.etcdOnly();
            default -> throw new LabException("--only wants ssh or etcd");
        }
    }

    private void list() throws IOException {
        Path configuration = hosts.folder().resolve("ssh_config");
        if (!Files.exists(configuration)) {
            say.println("There are no hosts; start some with: lab/hosts up");
            return;
        }
        String state = hosts.isUp() ? "up" : "dead";
        List<String> lines = Files.readAllLines(configuration);
        for (int i = 0; i + 1 < lines.size(); i++) {
            if (lines.get(i).startsWith("Host ") && lines.get(i + 1).startsWith("  HostName ")) {
                print.println(
                        lines.get(i).substring(5) + "\t" + lines.get(i + 1).substring(11) + "\t" + state);
            }
        }
    }

    private void down() {
        if (!Files.isDirectory(hosts.folder())) {
            throw new LabException("there are no hosts; start some with: lab/hosts up");
        }
        hosts.down();
        say.println("Ended, and their disks are deleted");
    }
}
