package dev.jangada.operations.repository;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.StorageRelation;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.format.Id;
import dev.jangada.settings.CopySettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Refuses a copy that is the same storage as the first repository or another copy: it would protect nothing, and its retention rules would
 * remove the backups of the other.
 *
 * <p>Each copy stores the addresses under which it is in use. So it notices a second one even while that cannot be reached, and copies need
 * not contact each other in every run.
 */
public final class CopyIdentity {
    private static final String FILE = "addresses.json";

    private final Cluster cluster;
    private final Repository repository;
    private final CopySettings copy;
    private final Set<String> stored;
    private final Set<String> addresses;

    private CopyIdentity(Cluster cluster, Repository repository, CopySettings copy) {
        this.cluster = cluster;
        this.repository = repository;
        this.copy = copy;
        this.stored = read(repository);
        this.addresses = new TreeSet<>(stored);
        addresses.add(address(copy.url()));
    }

    /**
     * Checks the open repository of a cluster, if it is a copy in the settings. Stores nothing.
     *
     * @throws Problem if it is, or may be, another repository of the settings
     */
    public static void require(Cluster cluster, Repository repository) {
        cluster.repository().copy().ifPresent(copy -> {
            var identity = new CopyIdentity(cluster, repository, copy);
            identity.compareWithFirst();
            identity.compareWithCopies();
        });
    }

    /**
     * Checks a repository before backups are copied to it.
     *
     * @param name its name, if it is a copy in the settings
     * @throws Problem if it is, or may be, the source or another repository of the settings
     */
    static void requireTarget(Cluster cluster, Repository source, Repository target, Optional<String> name) {
        Optional<CopySettings> copy = name.flatMap(cluster.settings()::copy);
        if (copy.isEmpty()) {
            refuseUnlessSeparate(target.relationTo(source), target, source.location());
            return;
        }
        var identity = new CopyIdentity(cluster, target, copy.get());
        try {
            identity.decide(target.relationTo(source), cluster.repository());
            if (cluster.repository().copy().isPresent()) {
                identity.compareWithFirst();
            }
            identity.compareWithCopies();
        } catch (Problem problem) {
            if (problem.message() == UpkeepMessage.COPY_IS_SAME_STORAGE) {
                identity.save();
            }
            throw problem;
        }
        identity.save();
    }

    private void compareWithFirst() {
        RepositoryOpener first = cluster.repository().forFirst();
        if (first.isConfigured() && first.copy().isEmpty()) {
            decide(relationTo(first), first);
        }
    }

    private void compareWithCopies() {
        boolean isNew = !stored.contains(address(copy.url()));
        for (CopySettings other : cluster.settings().copies()) {
            if (!other.equals(copy) && (isNew || stored.contains(address(other.url())))) {
                RepositoryOpener opener = cluster.repository().forCopy(other);
                decide(relationTo(opener), opener);
            }
        }
    }

    private StorageRelation relationTo(RepositoryOpener other) {
        Backend storage;
        try {
            storage = other.connect(other.location());
        } catch (Problem reportedByItsOwnUpdate) {
            return StorageRelation.UNREACHABLE;
        }
        try (storage) {
            return repository.relationTo(storage);
        }
    }

    private void decide(StorageRelation relation, RepositoryOpener other) {
        String url = other.settings().url().orElseThrow();
        String location = RepositoryLocation.parse(url).toString();
        switch (relation) {
            case SAME -> addresses.add(address(url));
            case SEPARATE -> addresses.remove(address(url));
            case UNDECIDED -> {}
            case UNREACHABLE -> {
                if (stored.contains(address(url))) {
                    throw new Problem(
                            ExitCode.REFUSED, UpkeepMessage.COPY_MAYBE_SAME_STORAGE, repository.location(), location);
                }
            }
        }
        refuseUnlessSeparate(relation, repository, location);
    }

    private static void refuseUnlessSeparate(StorageRelation relation, Repository copy, String other) {
        if (relation == StorageRelation.SAME) {
            throw new Problem(ExitCode.REFUSED, UpkeepMessage.COPY_IS_SAME_STORAGE, copy.location(), other);
        }
        if (relation == StorageRelation.UNDECIDED) {
            throw new Problem(ExitCode.REFUSED, UpkeepMessage.COPY_NOT_TOLD_APART, copy.location(), other);
        }
    }

    /** A digest, because status files are not encrypted. */
    private static String address(String url) {
        return Id.of(RepositoryLocation.parse(url).toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    private static Set<String> read(Repository repository) {
        var addresses = new TreeSet<String>();
        try {
            Json.mapper()
                    .readTree(repository.status().load(FILE).orElse("{}"))
                    .path("addresses")
                    .forEach(address -> addresses.add(address.asText()));
            return addresses;
        } catch (IOException | Problem allAreCompared) {
            return Set.of();
        }
    }

    private void save() {
        if (addresses.equals(stored)) {
            return;
        }
        ObjectNode json = Json.object().put("formatVersion", 1);
        addresses.forEach(json.putArray("addresses")::add);
        try {
            repository.status().save(FILE, json.toString());
        } catch (Problem allAreComparedNextTime) {
            // Some servers have no status files.
            return;
        }
    }
}
