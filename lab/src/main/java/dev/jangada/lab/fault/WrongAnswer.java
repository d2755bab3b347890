package dev.jangada.lab.fault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.lab.Api;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Gives a wrong answer to one read of an operation, as a proxy or a cache before the API server can. */
public final class WrongAnswer {

    /** How an answer is wrong. */
    public enum Type {
        NOT_FOUND,
        /** A list without its items. */
        EMPTY,
        /** A list without its first item. */
        PARTIAL,
        /** What the server had at an earlier revision. */
        STALE
    }

    private static final Fault NOT_FOUND = new Fault.Refuse(404, "NotFound", Duration.ZERO);

    private final Api api;
    private final Predicate<Request> counts;
    private final Type type;
    private final int position;
    private final List<Request> reads = new CopyOnWriteArrayList<>();

    private WrongAnswer(Api api, Predicate<Request> counts, Type type, int position) {
        this.api = api;
        this.counts = counts;
        this.type = type;
        this.position = position;
    }

    /**
     * Runs a trial with true answers to learn its reads, and then again for each read and each type that fits it.
     *
     * @param api the server, without the proxy
     * @param counts selects the reads
     * @param trial prepares its objects, injects {@link #faults}, runs the operation and checks the result
     * @return the number of trials with a wrong answer
     * @throws AssertionError with every trial that has failed
     */
    public static int forEachRead(Api api, Predicate<Request> counts, List<Type> types, Consumer<WrongAnswer> trial) {
        var none = new WrongAnswer(api, counts, Type.NOT_FOUND, -1);
        trial.accept(none);
        var failures = new ArrayList<String>();
        int trials = 0;
        for (int position = 0; position < none.reads.size(); position++) {
            Request read = none.reads.get(position);
            for (Type type : types) {
                if (isList(read) || type == Type.NOT_FOUND || type == Type.STALE) {
                    trials++;
                    try {
                        trial.accept(new WrongAnswer(api, counts, type, position));
                    } catch (AssertionError failure) {
                        failures.add(type + " for read " + position + ", " + read.path() + ": " + failure.getMessage());
                    }
                }
            }
        }
        if (!failures.isEmpty()) {
            throw new AssertionError(String.join("\n", failures));
        }
        return trials;
    }

    /** The faults of this trial. Call it when the cluster is in the state that a stale answer is to show. */
    public Faults faults() {
        String revision = api.get("/api/v1/namespaces?limit=1")
                .at("/metadata/resourceVersion")
                .asText();
        return request -> isChosen(request) ? fault(request, revision) : Fault.NONE;
    }

    private synchronized boolean isChosen(Request request) {
        return request.method().equals("GET")
                && counts.test(request)
                && reads.add(request)
                && reads.size() == position + 1;
    }

    private Fault fault(Request read, String revision) {
        String past = "resourceVersionMatch=Exact&resourceVersion=" + revision;
        if (type == Type.NOT_FOUND) {
            return NOT_FOUND;
        }
        if (!isList(read)) {
            int slash = read.path().lastIndexOf('/');
            ObjectNode list = api.get(read.path().substring(0, slash) + "?" + past + "&fieldSelector=metadata.name%3D"
                    + read.path().substring(slash + 1));
            return first(list).map(WrongAnswer::answer).orElse(NOT_FOUND);
        }
        ObjectNode list = api.get(read.path() + "?" + read.query() + (type == Type.STALE ? "&" + past : ""));
        if (type == Type.EMPTY) {
            list.putArray("items");
        } else if (type == Type.PARTIAL) {
            list.withArrayProperty("items").remove(0);
        }
        return answer(list);
    }

    /** The items of a list have no kind of their own. */
    private static Optional<JsonNode> first(ObjectNode list) {
        return list.path("items")
                .valueStream()
                .findFirst()
                .map(item -> ((ObjectNode) item)
                        .put("apiVersion", list.path("apiVersion").asText())
                        .put("kind", list.path("kind").asText().replaceFirst("List$", "")));
    }

    private static Fault answer(JsonNode document) {
        return new Fault.Answer(document.toString());
    }

    private static boolean isList(Request read) {
        return read.path().matches("/(api|apis/[^/]+)/[^/]+(/namespaces/[^/]+)?/[^/]+");
    }
}
