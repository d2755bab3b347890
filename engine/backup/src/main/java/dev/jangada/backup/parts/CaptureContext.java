package dev.jangada.backup.parts;

import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.hosts.HostFilesCapture;
import dev.jangada.concurrent.Background;
import dev.jangada.repository.write.DirectoryWriter;

/**
 * What the parts of a new backup read and write.
 *
 * @param request what to back up
 * @param root the root directory of the backup
 * @param inputs the etcd snapshot and the API
 * @param parent the objects of an earlier backup
 * @param hosts the copy of the host files, which runs in the background
 * @param skipsHosts whether the user has left out the host files
 */
record CaptureContext(
        BackupRequest request,
        DirectoryWriter root,
        BackupInputs inputs,
        ParentObjects parent,
        Background<HostFilesCapture> hosts,
        boolean skipsHosts) {}
