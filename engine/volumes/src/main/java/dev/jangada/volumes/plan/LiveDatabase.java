package dev.jangada.volumes.plan;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.database.DatabaseDump;
import dev.jangada.volumes.database.DatabaseWarning;
import dev.jangada.volumes.database.LiveCopies;
import dev.jangada.volumes.pause.PauseMessage;
import dev.jangada.volumes.pause.PauseWarning;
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
                    LocalizedMessage.of(PauseWarning.NOT_PAUSED, pauseObstacle),
                    LiveCopies.warning(database, claim, users, hasHooks));
        }
        return List.of(
                users.stream().anyMatch(DatabaseDump::isIn)
                        ? LiveCopies.warning(database, claim, users, hasHooks)
                        : LocalizedMessage.of(DatabaseWarning.DATABASE_NOT_PAUSED));
    }
}
