package dev.jangada.repository.backend.sftp;

import static org.apache.sshd.sftp.common.SftpConstants.SFTP_V3;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXF_CREAT;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXF_EXCL;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXF_WRITE;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXP_CLOSE;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXP_EXTENDED;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXP_MKDIR;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FXP_READDIR;
import static org.apache.sshd.sftp.common.SftpConstants.SSH_FX_NO_SUCH_FILE;

import dev.jangada.repository.backend.Payload;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClient.Attributes;
import org.apache.sshd.sftp.client.SftpClient.CloseableHandle;
import org.apache.sshd.sftp.client.SftpClient.DirEntry;
import org.apache.sshd.sftp.client.extensions.openssh.OpenSSHLimitsExtension;
import org.apache.sshd.sftp.client.extensions.openssh.OpenSSHStatPathExtension;
import org.apache.sshd.sftp.client.impl.DefaultCloseableHandle;
import org.apache.sshd.sftp.client.impl.SftpInputStreamAsync;
import org.apache.sshd.sftp.client.impl.SftpOutputStreamAsync;
import org.apache.sshd.sftp.common.SftpException;
import org.apache.sshd.sftp.common.SftpHelper;

/**
 * Reads and writes the files of an SFTP server in few round trips. Requests are built here where the library has no call for them (modes of
 * new files, hard links), or would wait for each response: listing 10,000 files would take over 100 round trips instead of 7.
 */
final class SftpFiles {

    static final String POSIX_RENAME = "posix-rename@openssh.com";
    static final String HARDLINK = "hardlink@openssh.com";
    private static final String FSYNC = "fsync@openssh.com";
    private static final String STATVFS = "statvfs@openssh.com";

    /** Every server reads and writes so many bytes at a time. */
    private static final int MIN_DATA_BYTES = 32 << 10;

    /** OpenSSH's limit. */
    private static final int MAX_DATA_BYTES = 255 << 10;

    private static final int MAX_LISTINGS_AHEAD = 64;
    private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;

    /** Calls of the library without a result. */
    interface Request {
        void send(SftpConnection client) throws IOException;
    }

    /**
     * A file system.
     *
     * @param total its size in bytes
     * @param free the bytes that a user can still write
     */
    record Disk(long total, long free, boolean isReadOnly) {}

    private final SftpConnection client;
    private volatile int dataBytes = MIN_DATA_BYTES;

    SftpFiles(SftpConnection client) {
        this.client = client;
        if (offers("limits@openssh.com")) {
            var _ = start(_ -> {
                var limits = client.getExtension(OpenSSHLimitsExtension.class).limits();
                dataBytes = Math.clamp(
                        Math.min(limits.maxReadLength, limits.maxWriteLength), MIN_DATA_BYTES, MAX_DATA_BYTES);
            });
        }
    }

    static Request remove(String path) {
        return client -> client.remove(path);
    }

    /** Most servers refuse if the new name exists. */
    static Request rename(String from, String to) {
        return client -> client.rename(from, to);
    }

    static Request chmod(String path, int mode) {
        return client -> client.setStat(path, new Attributes().perms(mode));
    }

    static Request makeDirectory(String path, int mode) {
        return client -> client.requireSuccess(client.send(SSH_FXP_MKDIR, withMode(texts(path), mode)));
    }

    /** A request of one of OpenSSH's extensions that takes two paths. */
    static Request extended(String extension, String from, String to) {
        return client -> client.requireSuccess(client.send(SSH_FXP_EXTENDED, texts(extension, from, to)));
    }

    static boolean isMissing(SftpException e) {
        return e.getStatus() == SSH_FX_NO_SUCH_FILE;
    }

    SftpConnection connection() {
        return client;
    }

    boolean offers(String extension) {
        return client.getServerExtensions().containsKey(extension);
    }

    /** Reads a file, but no more than its first {@code limit} bytes. */
    byte[] read(String path, int limit) throws SftpException {
        CloseableHandle file = get(() -> client.open(path));
        try {
            // Most files are small, and come with the first request.
            Future<Attributes> attributes = client.start(() -> client.stat(file));
            byte[] start = new byte[Math.min(limit, dataBytes)];
            int count = Math.max(0, get(() -> client.read(file, 0, start)));
            int size = Math.clamp(client.await(attributes).getSize(), count, Math.min(limit, MAX_ARRAY_BYTES));
            return fill(path, file, 0, Arrays.copyOf(start, size), count);
        } finally {
            closeLater(file);
        }
    }

    /** Reads a range; the result is shorter if the file ends before. */
    byte[] read(String path, long offset, int length) throws SftpException {
        CloseableHandle file = get(() -> client.open(path));
        try {
            return fill(path, file, offset, new byte[length], 0);
        } finally {
            closeLater(file);
        }
    }

    private byte[] fill(String path, CloseableHandle file, long offset, byte[] bytes, int filled) throws SftpException {
        int missing = bytes.length - filled;
        if (missing == 0) {
            return bytes;
        }
        long end = offset + bytes.length;
        int piece = Math.ceilDiv(missing, Math.ceilDiv(missing, dataBytes));
        int count = filled
                + get(() -> {
                    try (InputStream in =
                            new SftpInputStreamAsync(
                                    client, piece, offset + filled, Math.max(1, end - 1), path, file, false) {
                                // The library would read beyond the range.
                                @Override
                                protected void sendRequests() throws IOException {
                                    if (clientOffset + (hasNoData() ? 0 : buffer.available()) < end) {
                                        super.sendRequests();
                                    }
                                }
                            }) {
                        return in.readNBytes(bytes, filled, missing);
                    }
                });
        return count == bytes.length ? bytes : Arrays.copyOf(bytes, count);
    }

    /** Writes a file that must not exist, and syncs it to disk if the server can. If that fails, a part of the file may exist. */
    void write(String path, Payload payload, int mode) throws SftpException {
        call(_ -> {
            Buffer create = texts(path);
            create.putInt(SSH_FXF_WRITE | SSH_FXF_CREAT | SSH_FXF_EXCL);
            var file = new DefaultCloseableHandle(client, path, client.openWith(withMode(create, mode)));
            int piece = Math.clamp(payload.length(), SftpClient.MIN_WRITE_BUFFER_SIZE, dataBytes);
            var sent = new ArrayList<Integer>();
            try (var out = new SftpOutputStreamAsync(client, piece, path, file, false)) {
                for (byte[] segment : payload.segments()) {
                    out.write(segment);
                }
                out.flush();
                if (offers(FSYNC)) {
                    sent.add(send(SSH_FXP_EXTENDED, texts(FSYNC), file));
                }
                // Some servers report a failed write only when the file is closed.
                sent.add(send(SSH_FXP_CLOSE, texts(), file));
            } finally {
                // Only after the stream, which still writes when it is closed: the server gives the handle to the next
                // file.
                if (sent.isEmpty()) {
                    closeLater(file);
                }
            }
            for (int id : sent) {
                client.requireSuccess(id);
            }
        });
    }

    /** Sends a request that changes a directory, and syncs the directory to disk if the server can. */
    void change(String directory, Request request) throws SftpException {
        Future<?> changed = start(request);
        if (offers(FSYNC)) {
            // Only some servers open a directory like a file, and only some file systems can sync it.
            attempt(_ -> {
                CloseableHandle opened = client.open(directory);
                try {
                    client.await(changed);
                    client.receive(send(SSH_FXP_EXTENDED, texts(FSYNC), opened));
                } finally {
                    closeLater(opened);
                }
            });
        }
        client.await(changed);
    }

    /** Sends a request that ends with a handle, without waiting. The server handles the requests for one file in their order. */
    private int send(int type, Buffer request, CloseableHandle file) throws IOException {
        request.putBytes(file.getIdentifier());
        return client.send(type, request);
    }

    void call(Request request) throws SftpException {
        client.await(start(request));
    }

    /** Sends a request whose refusal is acceptable, and returns whether it succeeded. */
    boolean attempt(Request request) {
        try {
            call(request);
            return true;
        } catch (SftpException refused) {
            return false;
        }
    }

    Attributes attributes(String path) throws SftpException {
        return get(() -> client.stat(path));
    }

    /** Returns the attributes of a file or directory; empty if it does not exist. */
    Optional<Attributes> stat(String path) throws SftpException {
        try {
            return Optional.of(attributes(path));
        } catch (SftpException e) {
            if (isMissing(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    List<DirEntry> list(String path) throws SftpException {
        return get(() -> {
            CloseableHandle directory = client.openDir(path);
            try {
                var entries = new ArrayList<DirEntry>();
                boolean hasMore = true;
                for (int ahead = 2; hasMore; ahead = Math.min(2 * ahead, MAX_LISTINGS_AHEAD)) {
                    var sent = new ArrayList<Integer>();
                    while (sent.size() < ahead) {
                        sent.add(send(SSH_FXP_READDIR, texts(), directory));
                    }
                    for (int id : sent) {
                        if (hasMore) {
                            hasMore = entries.addAll(client.entries(id));
                        } else {
                            client.receive(id);
                        }
                    }
                }
                return entries;
            } finally {
                closeLater(directory);
            }
        });
    }

    /** Returns the file system of a path; empty if the server does not tell. */
    Optional<Disk> disk(String path) {
        try {
            return offers(STATVFS)
                    ? Optional.of(get(() -> client.getExtension(OpenSSHStatPathExtension.class)
                                    .stat(path)))
                            .map(disk -> new Disk(
                                    disk.f_frsize * disk.f_blocks,
                                    disk.f_frsize * disk.f_bavail,
                                    (disk.f_flag & 1) != 0))
                            .filter(disk -> disk.total() > 0)
                    : Optional.empty();
        } catch (SftpException unknown) {
            return Optional.empty();
        }
    }

    private void closeLater(CloseableHandle file) {
        var _ = start(_ -> file.close());
    }

    private <T> T get(Callable<T> calls) throws SftpException {
        return client.await(client.start(calls));
    }

    private Future<?> start(Request request) {
        return client.start(() -> {
            request.send(client);
            return true;
        });
    }

    private static Buffer texts(String... texts) {
        var request = new ByteArrayBuffer();
        Arrays.stream(texts).forEach(request::putString);
        return request;
    }

    private static Buffer withMode(Buffer request, int mode) {
        return SftpHelper.writeAttributes(request, new Attributes().perms(mode), SFTP_V3);
    }
}
