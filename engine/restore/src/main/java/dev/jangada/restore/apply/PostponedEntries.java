package dev.jangada.restore.apply;

import dev.jangada.kube.model.ResourceKind;
import dev.jangada.restore.EntryResult;
import dev.jangada.restore.Plan.Numbered;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The entries that are tried again later in the same run, because what the server rejects now may depend on an object that is not restored
 * yet: the parameters of an admission policy, a higher quota, a released node port. Safe for use by several threads.
 */
final class PostponedEntries {

    private static final Set<RestoreMessage> REJECTIONS = Set.of(
            RestoreMessage.REFUSED,
            RestoreMessage.NODE_PORT_TAKEN,
            RestoreMessage.ADDRESS_TAKEN,
            RestoreMessage.CREATES_EMPTY_PVC,
            RestoreMessage.AWAITS_PROVISIONING);

    /** The last result of each rejected entry, by its number. The journal gets it when there is no further attempt. */
    private final Map<Integer, EntryResult> rejected = new ConcurrentHashMap<>();

    private final Map<Integer, Numbered> services = new ConcurrentHashMap<>();
    private final Set<Integer> lastInOrder = ConcurrentHashMap.newKeySet();
    private final Set<ResourceKind> kinds = ConcurrentHashMap.newKeySet();

    /** Keeps a result if it is a rejection, and returns whether it is. */
    boolean addIfRejected(Numbered numbered, EntryResult result) {
        int number = numbered.number();
        lastInOrder.remove(number);
        if (result.written().isPresent()
                || result.reason()
                        .filter(why -> REJECTIONS.contains(why.message()))
                        .isEmpty()) {
            remove(number);
            return false;
        }
        rejected.put(number, result);
        kinds.add(numbered.entry().kind());
        if (numbered.entry().kind().groupKind().equals(RestoredKinds.SERVICE)) {
            services.put(number, numbered);
        }
        return true;
    }

    /** Adds an entry that is first tried at the end. */
    void addLast(Numbered numbered) {
        lastInOrder.add(numbered.number());
        kinds.add(numbered.entry().kind());
    }

    void remove(int number) {
        rejected.remove(number);
        services.remove(number);
    }

    boolean mayHave(ResourceKind kind) {
        return kinds.contains(kind);
    }

    boolean isRejected(Numbered numbered) {
        return rejected.containsKey(numbered.number());
    }

    boolean isLast(Numbered numbered) {
        return lastInOrder.contains(numbered.number());
    }

    Collection<EntryResult> rejections() {
        return rejected.values();
    }

    /** The Services that wait for each other's node ports, each with a port that another one needs of it. */
    Map<Numbered, Integer> exchangedNodePorts() {
        var byName = new HashMap<String, Numbered>();
        var waitsFor = new HashMap<String, String>();
        var ports = new HashMap<String, Integer>();
        services.forEach((number, numbered) -> Objects.requireNonNull(rejected.get(number))
                .reason()
                .filter(why -> why.message() == RestoreMessage.NODE_PORT_TAKEN)
                .ifPresent(why -> {
                    String name = numbered.entry().namespace() + "/"
                            + numbered.entry().name();
                    byName.put(name, numbered);
                    waitsFor.put(name, why.arguments().get(1));
                    ports.put(name, Integer.valueOf(why.arguments().getFirst()));
                }));
        return NodePorts.inCycles(waitsFor).stream()
                .collect(Collectors.toMap(name -> byName.get(waitsFor.get(name)), ports::get));
    }
}
