package dev.jangada.repair.address;

import dev.jangada.hosts.pki.Authorities;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repair.procedure.StepContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Writes the new addresses into the files and certificates of a host.
 *
 * @param signers the hosts that have the keys of the CAs
 * @param authorityFiles the CA files that their settings name
 */
record RewriteFiles(Moves moves, List<String> signers, List<String> authorityFiles) {

    private static final String CHANGED_FILES = "changed-addresses.paths";

    void run(StepContext context) {
        boolean isWorker = context.isOnWorker();
        Authorities authorities = Authorities.merge(signers.stream()
                .filter(_ -> !isWorker)
                .map(host -> Authorities.read(context.on(host).root(), authorityFiles))
                .toList());
        var texts = new TreeMap<>(AddressFiles.read(
                        context.host(), context.root(), isWorker ? Optional.empty() : Optional.of(context.facts()))
                .texts());
        // After an interruption, the old contents count: a second replacement would undo a swap.
        context.load(CHANGED_FILES)
                .orElse("")
                .lines()
                .forEach(path -> texts.put(
                        path,
                        new String(
                                context.files()
                                        .original(path)
                                        .orElseThrow(
                                                () -> new Problem(ExitCode.FAILED, AddressMessage.FILE_GONE, path)),
                                StandardCharsets.UTF_8)));
        var changed = new AddressFiles(context.host(), texts, isWorker).rewritten(moves, authorities);
        context.save(CHANGED_FILES, String.join("\n", changed.keySet()));
        changed.forEach((path, text) -> context.files().write(path, text.getBytes(StandardCharsets.UTF_8)));
    }
}
