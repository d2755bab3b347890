package dev.jangada.lab.hosts;

import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;

/** What an installer has put on the hosts of a cluster. */
interface Installation {

    /** The hosts that it is for. */
    HostLauncher launcher();

    /** The Kubernetes CA. */
    Authority authority();

    /** The etcd CA. */
    Authority etcdAuthority();

    /** A client certificate with full access to etcd. */
    Identity etcdAdmin(Node node);

    /** The kubeconfig that the administrator has on the workstation. */
    String adminKubeconfig();

    /** Writes the files that a host has before it boots. */
    void write(Node node, FirstFiles files);

    /** Completes the start of a cluster whose hosts have booted. */
    void finish(HostCluster cluster);
}
