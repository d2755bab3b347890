package dev.jangada.repository.documents;

import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.crypto.SigningKey;
import java.util.List;
import java.util.Optional;

/**
 * The files in the directory {@code status} of an open repository.
 *
 * @param key authenticates the files. It cannot decrypt anything
 * @param beforeWriting throws if another repository has replaced this one
 */
public record StatusFiles(Backend backend, SigningKey key, Runnable beforeWriting) {

    /** Returns the content of a file; empty if it is missing, unreadable or not authentic. */
    public Optional<String> load(String name) {
        try {
            return StatusFile.load(backend::load, name)
                    .filter(file -> file.isSignedWith(key))
                    .map(StatusFile::content);
        } catch (Problem problem) {
            if (!DamageReason.isReadFailure(problem)) {
                throw problem;
            }
            // Its writer replaces it, and a check reports it until then.
            return Optional.empty();
        }
    }

    /** Creates or replaces a file, which can be read without a passphrase. */
    public void save(String name, String json) {
        beforeWriting.run();
        StatusFile.save(backend, name, json, key);
    }

    /** Removes the files that the storage cannot read, and returns their paths. Readers already take them for absent. */
    public List<String> removeUnreadable() {
        beforeWriting.run();
        List<Handle> unreadable = List.copyOf(StatusFile.unreadable(backend).keySet());
        unreadable.forEach(backend::remove);
        return unreadable.stream().map(Handle::path).toList();
    }
}
