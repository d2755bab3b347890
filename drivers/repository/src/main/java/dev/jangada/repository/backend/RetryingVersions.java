package dev.jangada.repository.backend;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Retries temporary failures, as {@link RetryingBackend} does. */
record RetryingVersions(Versions inner, RetryPolicy policy, String location) implements Versions {

    @Override
    public Page list(FileKind kind, Optional<Position> from, int limit) {
        return policy.call(location, _ -> inner.list(kind, from, limit));
    }

    @Override
    public boolean isDeleted(Handle handle) {
        return policy.call(location, _ -> inner.isDeleted(handle));
    }

    @Override
    public byte[] load(FileVersion version, long offset, int length) {
        return policy.call(location, _ -> inner.load(version, offset, length));
    }

    @Override
    public boolean areKept() {
        return policy.call(location, _ -> inner.areKept());
    }

    @Override
    public boolean canLock() {
        return policy.call(location, _ -> inner.canLock());
    }

    @Override
    public Optional<Lock> lockOf(FileVersion version) {
        return policy.call(location, _ -> inner.lockOf(version));
    }

    @Override
    public void replaceGovernanceLock(FileVersion version, Lock next) {
        policy.call(location, _ -> {
            inner.replaceGovernanceLock(version, next);
            return true;
        });
    }

    @Override
    public void lock(FileVersion version, Instant until) {
        policy.call(location, _ -> {
            inner.lock(version, until);
            return true;
        });
    }

    @Override
    public void delete(FileVersion version) {
        policy.call(location, _ -> {
            inner.delete(version);
            return true;
        });
    }

    @Override
    public Optional<Duration> expiry() {
        return policy.call(location, _ -> inner.expiry());
    }
}
