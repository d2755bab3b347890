package dev.jangada.kubespray.release;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A release of Kubespray.
 *
 * @param commit the commit of its tag; empty if Jangada has not seen that tag
 * @param ansible the version of the Python package {@code ansible} that it needs
 * @param python the versions of Python that can run it, as {@code 3.11-3.13}
 * @param kubernetes the version of Kubernetes that it installs by default
 * @param kubernetesVersions all versions of Kubernetes that it can install
 * @param etcd the version of etcd for each minor version of Kubernetes
 */
public record KubesprayRelease(
        VersionNumber version,
        String commit,
        String ansible,
        String python,
        VersionNumber kubernetes,
        List<Range> kubernetesVersions,
        Map<VersionNumber, VersionNumber> etcd) {

    private static final int PLAIN_VERSIONS = 28;

    /** Versions from the first to the last. */
    public record Range(VersionNumber first, VersionNumber last) {

        boolean contains(VersionNumber version) {
            return version.isAtLeast(first) && last.isAtLeast(version);
        }

        @Override
        public String toString() {
            return first.equals(last) ? first.toString() : first + "–" + last;
        }
    }

    public KubesprayRelease {
        kubernetesVersions = List.copyOf(kubernetesVersions);
        etcd = Map.copyOf(etcd);
    }

    /** Whether the tables were made from its tag. Otherwise they are from earlier sources, and its default versions are unknown. */
    public boolean isKnown() {
        return !commit.isEmpty();
    }

    /** A later release, of which nothing is known. It may need a later Python, which pip then says. */
    KubesprayRelease successor(VersionNumber later) {
        return new KubesprayRelease(
                later, "", ansible + "+", python.replaceFirst("-.*", "-3.99"), kubernetes, kubernetesVersions, etcd);
    }

    /** The version of etcd that it installs with a version of Kubernetes. */
    public Optional<VersionNumber> etcdFor(VersionNumber kubernetesVersion) {
        return Optional.ofNullable(etcd.get(kubernetesVersion.minor()));
    }

    /** Whether versions in variables have no leading {@code v}. */
    public boolean hasPlainVersions() {
        return isSince(PLAIN_VERSIONS);
    }

    /** Whether this is a minor release, such as 2.28, or a later one. */
    public boolean isSince(int minorOfKubespray) {
        return version.minorNumber() >= minorOfKubespray;
    }

    @Override
    public String toString() {
        return version.toString();
    }
}
