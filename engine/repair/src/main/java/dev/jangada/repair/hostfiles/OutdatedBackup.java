package dev.jangada.repair.hostfiles;

import dev.jangada.hosts.facts.HostService;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Observation;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what has happened since a backup that restoring the damaged files would undo. A deleted file shows nothing, so the host's other
 * files and the other hosts are evidence too.
 *
 * @param others the other hosts that have a backup
 */
record OutdatedBackup(Damage damage, List<ComparedHost> others) {

    private static final List<String> KUBERNETES_PODS = Stream.of(
                    Component.API_SERVER, Component.CONTROLLER_MANAGER, Component.SCHEDULER)
            .map(Component::program)
            .toList();

    private static final Pattern VERSION = Pattern.compile("image:.*:v?(\\d{1,4}\\.\\d{1,4}\\.\\d+)");

    /** Keys of 16, 24 or 32 bytes. Any other value has never encrypted anything. */
    private static final Pattern ENCRYPTION_KEY = Pattern.compile(
            "secret\"?:\\s*[\"']?([A-Za-z0-9+/]{22}==|[A-Za-z0-9+/]{43}=|[A-Za-z0-9+/]{32}(?![A-Za-z0-9+/=]))");

    private static final Pattern FORCE_NEW_CLUSTER = Pattern.compile("(?i)(force[-_]new[-_]cluster)(?!=\\W?false)");

    private static final String ENCRYPTION_FLAG = "encryption-provider-config";
    private static final String HOST_NAME = "/etc/hostname";

    /** Why the files must not be restored, with what to do instead; empty if they can. */
    static Optional<LocalizedMessage> of(Observation observation, Damage damage) {
        var check = new OutdatedBackup(
                damage,
                observation.hosts().stream()
                        .filter(host -> !host.name().equals(damage.host()))
                        .flatMap(host -> ComparedHost.of(observation, host).stream())
                        .toList());
        return check.otherHost()
                .or(check::upgrade)
                .or(check::address)
                .or(check::authority)
                .or(check::encryption)
                .or(check::dataDirectory)
                .or(check::newCluster);
    }

    private ComparedHost own() {
        return damage.compared();
    }

    private Stream<ComparedHost> all() {
        return Stream.concat(Stream.of(own()), others.stream());
    }

    private Stream<String> restoredTexts() {
        return damage.files().stream().map(own()::savedText);
    }

    private boolean restoresManifest(String pod) {
        return own().manifest(pod).filter(damage.files()::contains).isPresent();
    }

    private Optional<LocalizedMessage> otherHost() {
        String before = own().savedText(HOST_NAME).strip();
        String now = own().presentText(HOST_NAME).strip();
        return Optional.of(FilesMessage.OTHER_HOST.of(damage.host(), now, before))
                .filter(_ -> own().isChanged(HOST_NAME) && !before.equals(now));
    }

    private Optional<LocalizedMessage> upgrade() {
        if (StaticPod.CONTROL_PLANE.stream().noneMatch(this::restoresManifest)) {
            return Optional.empty();
        }
        // During an upgrade the hosts differ, so the others only count if this one has no manifest left.
        List<String> intact =
                KUBERNETES_PODS.stream().filter(pod -> !restoresManifest(pod)).toList();
        Stream<Versions> evidence = intact.isEmpty()
                ? others.stream().flatMap(other -> versions(other, Component.API_SERVER.program()))
                : intact.stream().flatMap(pod -> versions(own(), pod));
        // An image that has never started is a typo. Another minor version that has run may have migrated the data.
        Stream<Versions> started = StaticPod.CONTROL_PLANE.stream()
                .filter(this::restoresManifest)
                .filter(name -> own().host().facts().staticPods().pod(name).stream()
                        .noneMatch(pod -> pod.state() == StaticPod.State.NOT_STARTED))
                .flatMap(pod -> versions(own(), pod))
                .filter(Versions::isNewMinor);
        // The kubelet is never newer than the API server. Source: Kubernetes, "Version Skew Policy".
        Stream<Versions> kubelet = own().host().facts().service("kubelet").flatMap(HostService::version).stream()
                .filter(version -> version.matches("\\d{1,4}\\.\\d{1,4}\\..*"))
                .flatMap(now -> own().manifest(StaticPod.API_SERVER).stream()
                        .flatMap(path -> version(own().savedText(path)))
                        .map(before -> new Versions(before, now)))
                .filter(versions -> intact.isEmpty() && versions.isNewMinor());
        return Stream.of(evidence, started, kubelet)
                .flatMap(some -> some)
                .filter(versions -> !versions.before().equals(versions.now()))
                .findFirst()
                .map(versions -> FilesMessage.UPGRADED.of(versions.before(), versions.now()));
    }

    private record Versions(String before, String now) {
        boolean isNewMinor() {
            return minor(now) > minor(before);
        }

        private static int minor(String version) {
            return Integer.parseInt(version.split("\\.", -1)[1]);
        }
    }

    private static Stream<Versions> versions(ComparedHost host, String pod) {
        return host.manifest(pod).stream()
                .flatMap(path -> version(host.savedText(path))
                        .flatMap(before -> version(host.presentText(path)).map(now -> new Versions(before, now))));
    }

    private static Stream<String> version(String manifest) {
        return FileText.find(VERSION, manifest).stream().limit(1);
    }

    private Optional<LocalizedMessage> address() {
        return all().flatMap(host -> lostAddress(host).stream())
                .filter(address -> restoredTexts().anyMatch(text -> mentions(text, address)))
                .findFirst()
                .map(FilesMessage.MOVED::of);
    }

    private static Optional<String> lostAddress(ComparedHost host) {
        List<InetAddress> addresses = host.host().facts().addresses();
        return host.manifest(StaticPod.API_SERVER)
                .flatMap(path -> FileText.flag("advertise-address", host.savedText(path)))
                .filter(address -> !addresses.isEmpty() && !addresses.contains(parsed(address, addresses.getFirst())))
                // An address that a router translates was never on the host.
                .filter(address -> !address.equals(host.host().address()));
    }

    private static InetAddress parsed(String address, InetAddress otherwise) {
        try {
            return InetAddress.ofLiteral(address);
        } catch (IllegalArgumentException _) {
            return otherwise;
        }
    }

    private static boolean mentions(String text, String address) {
        // A certificate prints its alternative names.
        String readable = FileText.certificate(text).map(Object::toString).orElse(text);
        return Pattern.compile("(?<![\\d.])" + Pattern.quote(address) + "(?!\\d)")
                .matcher(readable)
                .find();
    }

    private Optional<LocalizedMessage> authority() {
        if (restoredTexts().noneMatch(FileText::isCredential)) {
            return Optional.empty();
        }
        return all().flatMap(host -> host.saved()
                        .paths()
                        .filter(path -> path.matches("/etc/(kubernetes|ssl/etcd|etcd)/.*") && host.isChanged(path))
                        .filter(path -> isAuthority(host.presentText(path)) && isAuthority(host.savedText(path)))
                        .map(path -> FilesMessage.NEW_AUTHORITY.of(host.host().name(), path)))
                .findFirst();
    }

    /** A CA, or the public key for ServiceAccount tokens. */
    private static boolean isAuthority(String text) {
        return text.contains(FileText.PUBLIC_KEY)
                || FileText.certificate(text)
                        .filter(certificate -> certificate.getBasicConstraints() >= 0)
                        .isPresent();
    }

    private Optional<LocalizedMessage> encryption() {
        Optional<String> manifest = own().manifest(StaticPod.API_SERVER);
        Optional<String> file = manifest.flatMap(path -> FileText.flag(ENCRYPTION_FLAG, own().savedText(path)));
        boolean restoresKeys = restoresEncryptionKeys(damage);
        if (!restoresKeys && !restoresManifest(StaticPod.API_SERVER)) {
            return Optional.empty();
        }
        List<String> known = own().saved()
                .paths()
                .flatMap(path -> FileText.find(ENCRYPTION_KEY, own().savedText(path)).stream())
                .toList();
        // The saved manifest still finds new keys in the file that it names.
        Optional<String> stillRead = file.filter(_ -> !restoresKeys)
                .map(path -> own().present().way(path).getLast());
        return all().flatMap(host -> host.present()
                        .paths()
                        .filter(path -> !stillRead.equals(Optional.of(path)))
                        .filter(path -> !known.containsAll(FileText.find(ENCRYPTION_KEY, host.presentText(path)))
                                || (file.isEmpty()
                                        && manifest.equals(Optional.of(path))
                                        && FileText.flag(ENCRYPTION_FLAG, host.presentText(path))
                                                .isPresent()))
                        .map(path -> FilesMessage.NEW_ENCRYPTION.of(host.host().name(), path)))
                .findFirst();
    }

    static boolean restoresEncryptionKeys(Damage damage) {
        return damage.files().stream()
                .anyMatch(
                        path -> FileText.kind(damage.compared().savedText(path)).startsWith("EncryptionConfig"));
    }

    /** A flag that was left in place after a manual recovery would remove all other members. */
    private Optional<LocalizedMessage> newCluster() {
        return damage.files().stream()
                .filter(path ->
                        !FileText.find(FORCE_NEW_CLUSTER, own().savedText(path)).isEmpty())
                .findFirst()
                .map(FilesMessage.FORCES_NEW_CLUSTER::of);
    }

    private Optional<LocalizedMessage> dataDirectory() {
        for (String path : damage.files()) {
            boolean isKnown =
                    EtcdSettings.dataDirectory(own().presentText(path)).isPresent() && !own().isDefective(path);
            for (ComparedHost host : isKnown ? List.of(own()) : others) {
                Optional<String> before = EtcdSettings.dataDirectory(host.savedText(path));
                Optional<String> now = EtcdSettings.dataDirectory(host.presentText(path));
                if (before.isPresent() && now.isPresent() && !before.equals(now) && !host.isDefective(path)) {
                    return Optional.of(FilesMessage.DATA_MOVED.of(host.host().name(), before.get(), now.get()));
                }
            }
        }
        return Optional.empty();
    }
}
