package dev.jangada.operations.recover;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.hosts.procedure.ProcedureStore;
import dev.jangada.kube.model.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The folders of the plans of one command. A plan is a draft until it is saved, which running it also does. Not thread-safe. */
final class PlanFolders {
    private final ProcedureStore<ProcedurePlan> store;
    private final Map<String, JournalFolder> byId = new HashMap<>();
    private final Set<JournalFolder> drafts = new HashSet<>();

    PlanFolders(ProcedureStore<ProcedurePlan> store) {
        this.store = store;
    }

    ProcedureStore<ProcedurePlan> store() {
        return store;
    }

    /** Creates a folder, and returns the ID for its plan. */
    String newDraft() {
        JournalFolder folder = store.create();
        byId.put(folder.id(), folder);
        drafts.add(folder);
        return folder.id();
    }

    /** The folder of a plan from {@link #newDraft}, without saving the plan. */
    JournalFolder draft(ProcedurePlan plan) {
        return Objects.requireNonNull(byId.get(plan.id()));
    }

    /** The folder of a plan, which is saved there if it was not. */
    JournalFolder saved(ProcedurePlan plan) {
        JournalFolder folder = byId.computeIfAbsent(plan.id(), _ -> store.adopt(plan));
        if (drafts.contains(folder)) {
            store.save(plan, folder);
            drafts.remove(folder);
        }
        return folder;
    }

    /** Stores a report in both forms, and returns the file with the text. */
    Path saveReport(ProcedurePlan plan, JsonNode document, String markdown) {
        Path folder = saved(plan).path();
        write(folder.resolve("report.json"), Json.bytes(document));
        Path text = folder.resolve("report.md");
        write(text, markdown.getBytes(StandardCharsets.UTF_8));
        return text;
    }

    private static void write(Path file, byte[] content) {
        try (AtomicFile written = AtomicFile.of(file)) {
            written.output().write(content);
            written.replace();
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(file, e);
        }
    }

    void removeDrafts() {
        drafts.forEach(store::remove);
    }
}
