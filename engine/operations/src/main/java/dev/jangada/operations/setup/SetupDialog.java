package dev.jangada.operations.setup;

import dev.jangada.hosts.ssh.HostKey;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Optional;

/** The questions of a setup. Where no person can be asked, each has an empty or negative answer. */
public interface SetupDialog {

    /**
     * The key of a host that is contacted for the first time.
     *
     * @param host its name and address
     */
    record UnknownKey(String host, HostKey key) {}

    /** The name of a new cluster; empty for the proposed one. */
    Optional<String> name(String proposed);

    /** Where the backups go. */
    Optional<String> repository();

    /** Where a copy of the backups goes. */
    Optional<String> copy();

    /** The value of a variable with credentials for the storage of a copy. */
    Optional<String> credential(String variable, String location);

    /** Whether the user wants the backups in a bucket to be locked for some days, knowing the consequence. */
    boolean locks(long days, Problem consequence);

    /** Whether the user has compared these keys with those on the hosts. */
    boolean trusts(List<UnknownKey> keys);

    /** The SSH user, after every node has refused the default one. */
    Optional<String> sshUser(Problem refusal);

    /** The container image of this version, for the Jobs that reach volumes without SSH. */
    Optional<String> image(String version);

    /** The URL of a webhook or monitor, which is a secret. */
    Optional<String> notifyUrl();

    /** Reports what is examined now. */
    void onProgress(LocalizedMessage step);

    /** Whether drills may start workloads in the cluster; empty if nobody has answered. */
    Optional<Boolean> startsWorkloads();

    /** Whether backups store container images of about this size; empty if nobody has answered. */
    Optional<Boolean> storesImages(long bytes);
}
