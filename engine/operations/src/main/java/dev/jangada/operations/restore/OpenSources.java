package dev.jangada.operations.restore;

import dev.jangada.kube.model.ObjectSource;
import dev.jangada.repository.Repository;
import java.util.ArrayList;
import java.util.List;

/** Sources and repositories that are closed again, unless something takes them over. */
final class OpenSources implements AutoCloseable {

    private final List<Runnable> open = new ArrayList<>();

    <T extends ObjectSource> T add(T source) {
        open.add(source::close);
        return source;
    }

    Repository add(Repository repository) {
        open.add(repository::close);
        return repository;
    }

    /** Leaves the sources to an owner that closes them. */
    <T> T handOver(T owner) {
        open.clear();
        return owner;
    }

    @Override
    public void close() {
        open.reversed().forEach(Runnable::run);
    }
}
