package dev.jangada.lab.hosts;

import dev.jangada.lab.LabException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Works on several hosts at the same time. */
final class Concurrently {

    private Concurrently() {}

    /** The result for each element, in the order of the list. */
    static <T, R> Map<T, R> map(List<T> all, Function<T, R> action) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var running = new LinkedHashMap<T, Future<R>>();
            all.forEach(each -> running.put(each, threads.submit(() -> action.apply(each))));
            var results = new LinkedHashMap<T, R>();
            running.forEach((each, future) -> results.put(each, result(future)));
            return results;
        }
    }

    private static <R> R result(Future<R> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new LabException("a host failed: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabException("interrupted while hosts work", e);
        }
    }
}
