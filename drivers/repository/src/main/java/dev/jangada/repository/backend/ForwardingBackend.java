package dev.jangada.repository.backend;

import dev.jangada.problem.Problem;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A wrapper that passes the basic calls on to another backend. It closes that backend too. */
public abstract class ForwardingBackend implements Backend {

    protected final Backend inner;

    protected ForwardingBackend(Backend inner) {
        this.inner = inner;
    }

    @Override
    public String location() {
        return inner.location();
    }

    @Override
    public int connections() {
        return inner.connections();
    }

    @Override
    public CreateResult create(Handle handle, Payload payload) {
        return inner.create(handle, payload);
    }

    @Override
    public long size(Handle handle) {
        return inner.size(handle);
    }

    @Override
    public Map<String, Instant> modificationTimes(FileKind kind) {
        return inner.modificationTimes(kind);
    }

    @Override
    public Instant now() {
        return inner.now();
    }

    @Override
    public Optional<Problem> checkDeletePermission(Set<FileKind> kinds) {
        return inner.checkDeletePermission(kinds);
    }

    @Override
    public void deleteLeftovers(Instant before) {
        inner.deleteLeftovers(before);
    }

    @Override
    public Backend nested(String directory) {
        return inner.nested(directory);
    }

    @Override
    public void close() {
        inner.close();
    }

    @Override
    public void save(Handle handle, Payload payload) {
        inner.save(handle, payload);
    }

    @Override
    public byte[] load(Handle handle) {
        return inner.load(handle);
    }

    @Override
    public void list(FileKind kind, Listing listing) {
        inner.list(kind, listing);
    }
}
