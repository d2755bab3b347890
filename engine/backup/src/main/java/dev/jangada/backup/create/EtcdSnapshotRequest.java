package dev.jangada.backup.create;

import dev.jangada.backup.etcd.SnapshotProducer;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import java.util.Optional;

/**
 * How to take a snapshot of the datastore and read the objects in it.
 *
 * @param encryption the API server's keys, {@link EncryptionConfiguration#NONE} if there are none
 * @param prefix the API server's {@code --etcd-prefix}; detected if empty
 * @param archive the user's program, if the snapshot comes from elsewhere; k0s needs its archive nevertheless
 */
public record EtcdSnapshotRequest(
        Source source,
        EncryptionConfiguration encryption,
        Optional<String> prefix,
        Optional<SnapshotProducer> archive) {

    /** Where a snapshot comes from. */
    public sealed interface Source {}

    /**
     * A running etcd. The caller closes the client.
     *
     * @param from the member to take the snapshot from; empty for the best
     */
    public record FromEtcd(EtcdClient client, Optional<Endpoint> from) implements Source {}

    /** A program, or the SQLite database on a host. */
    public record FromProducer(SnapshotProducer producer) implements Source {}
}
