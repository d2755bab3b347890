package dev.jangada.repository.backend.rest;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonEOFException;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.backend.TransientException;
import dev.jangada.repository.backend.TruncatedFileException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;

/**
 * The files of one repository on a REST server. Source: restic's documentation, "REST Backend".
 *
 * @param directory the repository below the server's root, without slashes at its ends
 */
record RestFiles(RestClient client, String directory) {

    private static final JsonFactory JSON =
            JsonFactory.builder().disable(StreamReadFeature.AUTO_CLOSE_SOURCE).build();
    private static final Map<String, String> VERSION_2 = Map.of("Accept", "application/vnd.x.restic.rest.v2");

    /** A length that the server announces is believed up to this many bytes. */
    private static final int MAX_ALLOCATED_BYTES = 64 << 20;

    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int NOT_ALLOWED = 405;
    private static final int PARTIAL = 206;
    private static final int RANGE_NOT_SATISFIABLE = 416;

    /**
     * What the server tells about a file.
     *
     * @param saved the current time if the server keeps no times
     */
    record Stat(long size, Instant saved) {}

    RestFiles below(String other) {
        return new RestFiles(client, path(other).replaceFirst("/$", ""));
    }

    String location() {
        return client.server().location(directory);
    }

    private String path(String file) {
        return directory.isEmpty() ? file : directory + "/" + file;
    }

    /** The server puts packs into their subdirectories itself. */
    private String path(Handle handle) {
        return path(handle.kind() == FileKind.PACK ? handle.kind().directory() + "/" + handle.name() : handle.path());
    }

    /** Creates restic's directories; returns false if the server has no such path. */
    boolean createDirectories() {
        int status = client.post(path(""), "?create=true", Payload.of(new byte[0]));
        return status != NOT_FOUND && succeeded(status, "/");
    }

    /**
     * Stores a file. An existing one with the same content is accepted: a server may refuse to replace files, and the answer to an earlier
     * attempt may have been lost.
     *
     * @throws MissingFileException if the server has no such path
     */
    void save(Handle handle, Payload payload) {
        if (hasArrived(handle, payload) || add(handle, payload)) {
            return;
        }
        byte[] stored;
        try {
            stored = load(handle);
        } catch (MissingFileException e) {
            // An unfinished upload may have been there a moment ago.
            requireAdded(handle, payload);
            return;
        }
        int difference = Arrays.mismatch(stored, payload.bytes());
        if (difference < 0) {
            return;
        }
        if (!remove(handle)) {
            // rclone shows a file on a disk while it is written, and deletes it when it notices the broken connection.
            throw difference == stored.length ? unfinished(handle) : appendOnly();
        }
        requireAdded(handle, payload);
    }

    /**
     * Whether an upload that got no answer has stored the file. rclone can notice a broken connection minutes late. It then deletes the file,
     * even if another upload has completed it, so none may begin before that.
     *
     * @throws TransientException while the server shows a part of the file
     */
    boolean hasArrived(Handle handle, Payload payload) {
        if (!client.unansweredUploads().contains(path(handle))) {
            return false;
        }
        try {
            if (stat(handle).size() < payload.length()) {
                throw unfinished(handle);
            }
            boolean isSame = Arrays.equals(load(handle), payload.bytes());
            client.unansweredUploads().remove(path(handle));
            return isSame;
        } catch (MissingFileException e) {
            return false;
        }
    }

    private static TransientException unfinished(Handle handle) {
        return new TransientException(new Problem(ExitCode.FAILED, RestMessage.REST_UPLOAD_UNFINISHED, handle));
    }

    private void requireAdded(Handle handle, Payload payload) {
        if (!add(handle, payload)) {
            throw denial(handle);
        }
    }

    /** Uploads a file; returns false if the server forbids it, as some do for a name that exists. */
    boolean add(Handle handle, Payload payload) {
        int status = client.post(path(handle), "", payload);
        return status != FORBIDDEN && found(status, handle);
    }

    byte[] load(Handle handle) {
        return load(handle, Integer.MAX_VALUE);
    }

    /** Loads a file, but no more than its first {@code limit} bytes. */
    byte[] load(Handle handle, int limit) {
        return get(handle, Map.of(), response -> {
            found(response.status(), handle);
            long length = Math.min(response.length(), limit);
            return length >= 0 && length <= MAX_ALLOCATED_BYTES
                    ? exactly(response.body(), (int) length)
                    : response.body().readNBytes(limit);
        });
    }

    /** Servers answer a range beyond the end in many ways, rclone before a cloud with a general error. So the file's size decides. */
    byte[] load(Handle handle, long offset, int length) {
        long end = offset + length;
        try {
            return get(handle, Map.of("Range", "bytes=" + offset + "-" + (end - 1)), response -> {
                if (response.status() != RANGE_NOT_SATISFIABLE) {
                    found(response.status(), handle);
                }
                if (response.status() != PARTIAL && (offset > 0 || response.status() == RANGE_NOT_SATISFIABLE)) {
                    throw new IOException("the server does not send the requested range");
                }
                return exactly(response.body(), length);
            });
        } catch (TransientException e) {
            long size = stat(handle).size();
            throw size < end ? new TruncatedFileException(handle, end, size) : e;
        }
    }

    /** rclone also answers 404 if it fails to open a file that exists, which must not be taken for lost data. */
    private byte[] get(Handle handle, Map<String, String> headers, RestClient.Reader<byte[]> reader) {
        try {
            return client.send("GET", path(handle), headers, reader);
        } catch (MissingFileException e) {
            throw exists(handle)
                    ? new TransientException(new Problem(ExitCode.FAILED, RestMessage.REST_CANNOT_OPEN, handle))
                            .maybeOfFile()
                    : e;
        }
    }

    private static byte[] exactly(InputStream in, int length) throws IOException {
        byte[] bytes = new byte[length];
        if (in.readNBytes(bytes, 0, length) < length) {
            throw new EOFException("the answer broke off");
        }
        return bytes;
    }

    Stat stat(Handle handle) {
        return client.send("HEAD", path(handle), Map.of(), response -> {
            found(response.status(), handle);
            if (response.length() < 0) {
                throw new IOException("the server does not tell the size of " + handle);
            }
            return new Stat(
                    response.length(), response.modified().or(response::date).orElseGet(Instant::now));
        });
    }

    boolean exists(Handle handle) {
        try {
            stat(handle);
            return true;
        } catch (MissingFileException e) {
            return false;
        }
    }

    /** Every response has the date, even a 404. */
    Instant now() {
        return client.send("HEAD", path(Handle.CONFIG), Map.of(), RestClient.Response::date)
                .orElseGet(Instant::now);
    }

    /** Deletes a file if it exists; returns false if the server forbids it. */
    boolean remove(Handle handle) {
        int status = client.send("DELETE", path(handle), Map.of(), RestClient.Response::status);
        return status == NOT_FOUND || status != FORBIDDEN && succeeded(status, handle.path());
    }

    /** Lists the files of a kind; returns false if the server has no such directory. */
    boolean list(FileKind kind, Backend.Listing listing) {
        String name = kind.directory() + "/";
        return client.send("GET", path(name), VERSION_2, response -> {
            // restic's rest-server takes an unknown directory for a repository, which cannot be listed.
            if (response.status() == NOT_FOUND || response.status() == NOT_ALLOWED && kind == FileKind.RECENT) {
                return false;
            }
            succeeded(response.status(), name);
            try (JsonParser json = JSON.createParser(response.body())) {
                read(json, kind, listing);
            } catch (JsonEOFException brokenOff) {
                throw brokenOff;
            } catch (JsonParseException e) {
                throw new Problem(e, ExitCode.FAILED, RestMessage.REST_BAD_LISTING, location(), name);
            }
            return true;
        });
    }

    /** Older servers send {@code null} for an empty directory. */
    private static void read(JsonParser json, FileKind kind, Backend.Listing listing) throws IOException {
        if (json.nextToken() == JsonToken.VALUE_NULL) {
            return;
        }
        while (json.nextToken() == JsonToken.START_OBJECT) {
            String name = "";
            long size = -1;
            for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
                json.nextToken();
                switch (field) {
                    case "name" -> name = json.getText();
                    case "size" -> size = json.getValueAsLong();
                    default -> json.skipChildren();
                }
            }
            if (size < 0) {
                throw new JsonParseException(json, "a file without a size");
            }
            // rclone shows an empty file while an upload begins, and leaves it if its disk is full.
            if (size > 0 && Handle.isName(kind, name)) {
                listing.file(name, size);
            }
        }
        if (json.currentToken() != JsonToken.END_ARRAY) {
            throw new JsonParseException(json, "not a list of files");
        }
    }

    Problem appendOnly() {
        return new Problem(ExitCode.FAILED, RestMessage.REST_APPEND_ONLY, location());
    }

    private boolean found(int status, Handle handle) {
        if (status == NOT_FOUND) {
            throw new MissingFileException(handle, null);
        }
        return succeeded(status, handle.path());
    }

    /** Returns true, or throws the refusal. */
    private boolean succeeded(int status, String file) {
        if (status / 100 != 2) {
            throw refusal(status, file);
        }
        return true;
    }

    Problem denial(Handle handle) {
        return refusal(FORBIDDEN, handle.path());
    }

    private Problem refusal(int status, String file) {
        return new Problem(
                ExitCode.FAILED,
                status == FORBIDDEN ? RestMessage.REST_DENIED : RestMessage.REST_REFUSED,
                location(),
                file,
                status);
    }
}
