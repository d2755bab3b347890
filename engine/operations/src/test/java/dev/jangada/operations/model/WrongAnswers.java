package dev.jangada.operations.model;

import dev.jangada.repository.backend.FileKind;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Numbers the questions that one process asks a storage about its files, and lets some of them get a wrong answer. Thread-safe. */
final class WrongAnswers {

    /** How an answer is wrong. A listing can be wrong in all ways but the last, and a question about one file only in that. */
    enum Mistake {
        EMPTY,
        WITHOUT_NEWEST,
        WITHOUT_OLDEST,
        STALE,
        NOT_FOUND;

        static final List<Mistake> OF_LISTINGS = List.of(EMPTY, WITHOUT_NEWEST, WITHOUT_OLDEST, STALE);
    }

    /** @param call the method of the backend, which also tells listings from questions about one file */
    record Subject(Path disk, String directory, FileKind kind, String call) {

        boolean isListing() {
            return !call.equals("load") && !call.equals("size");
        }

        @Override
        public String toString() {
            return call + " " + disk.getFileName() + "/" + directory + kind.directory();
        }
    }

    /** @param number how often the process has asked about this subject before */
    record Question(Subject subject, int number) {}

    private final Function<Question, Optional<Mistake>> mistakes;
    private final Map<Path, FakeDisk> earlier;
    private final Map<Subject, Integer> counts = new LinkedHashMap<>();
    private final Map<Question, Collection<Mistake>> asked = new LinkedHashMap<>();
    private int given;

    /** @param earlier what the disks held at the time that a stale listing shows; other disks list truly */
    WrongAnswers(Function<Question, Optional<Mistake>> mistakes, Map<Path, FakeDisk> earlier) {
        this.mistakes = mistakes;
        this.earlier = earlier;
    }

    static WrongAnswers none() {
        return new WrongAnswers(_ -> Optional.empty(), Map.of());
    }

    /** The questions that were asked, each with the mistakes that would have given different answers. */
    synchronized Map<Question, Collection<Mistake>> asked() {
        return new LinkedHashMap<>(asked);
    }

    /** How many wrong answers were given. */
    synchronized int given() {
        return given;
    }

    private synchronized Optional<Mistake> next(Subject subject, Collection<Mistake> possible) {
        var question = new Question(subject, counts.merge(subject, 1, Integer::sum) - 1);
        asked.put(question, possible);
        Optional<Mistake> mistake = mistakes.apply(question);
        given += mistake.isPresent() ? 1 : 0;
        return mistake;
    }

    /** Whether a file is said not to exist. */
    boolean denies(Subject subject) {
        return next(subject, List.of(Mistake.NOT_FOUND)).isPresent();
    }

    /** @param listing lists a disk, with the oldest entry first */
    <T> List<T> list(Subject subject, FakeDisk disk, Function<FakeDisk, List<T>> listing) {
        List<T> all = listing.apply(disk);
        FakeDisk old = earlier.get(subject.disk());
        if (old == null) {
            return all;
        }
        Function<Mistake, List<T>> answer = mistake -> switch (mistake) {
            case EMPTY, NOT_FOUND -> List.of();
            case WITHOUT_NEWEST -> all.subList(0, all.size() / 2);
            case WITHOUT_OLDEST -> all.subList(Math.ceilDiv(all.size(), 2), all.size());
            case STALE -> listing.apply(old);
        };
        var possible = new LinkedHashMap<List<T>, Mistake>();
        Mistake.OF_LISTINGS.forEach(mistake -> possible.putIfAbsent(answer.apply(mistake), mistake));
        possible.remove(all);
        return next(subject, possible.values()).map(answer).orElse(all);
    }
}
