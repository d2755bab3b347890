package dev.jangada.volumes.plan;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.volumes.exec.AnnotationMessage;
import dev.jangada.volumes.exec.Database;
import dev.jangada.volumes.exec.DatabaseDump;
import dev.jangada.volumes.pause.PauseMessage;
import java.util.List;

/** Tells users what to do about a database that is copied while it runs. */
public final class LiveDatabase {

    private LiveDatabase() {}

    /**
     * The warnings for its volume. The last one has the advice.
     *
     * @param pauseObstacle why no pause protects it
     */
    public static List<LocalizedMessage> warnings(
            Database database,
            KubeObject claim,
            List<KubeObject> users,
            LocalizedMessage pauseObstacle,
            boolean hasHooks) {
        if (pauseObstacle.message() != PauseMessage.PAUSE_OFF) {
            return List.of(
                    LocalizedMessage.of(PauseMessage.NOT_PAUSED, pauseObstacle),
                    database.copiedLive(claim, users, hasHooks));
        }
        return List.of(
                users.stream().anyMatch(DatabaseDump::isIn)
                        ? database.copiedLive(claim, users, hasHooks)
                        : LocalizedMessage.of(AnnotationMessage.DATABASE_NOT_PAUSED));
    }
}
