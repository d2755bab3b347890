package dev.jangada.repository.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.repository.damage.DamageMessage;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;

/**
 * The content of a lock file: which process uses the repository.
 *
 * @param time when the lock was created or last refreshed, by its holder's clock
 * @param exclusive whether it is an exclusive lock
 * @param host the host name
 * @param user the user name
 * @param pid the process ID
 * @param uid the numeric user ID
 * @param gid the numeric group ID
 * @param lease whether others may remove the lock once it is stale. Only Jangada knows this field
 */
public record LockDocument(
        Instant time, boolean exclusive, String host, String user, long pid, int uid, int gid, boolean lease) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Returns a copy with another time. */
    public LockDocument at(Instant now) {
        return new LockDocument(now, exclusive, host, user, pid, uid, gid, lease);
    }

    /** Returns the JSON. */
    public byte[] bytes() {
        var json = new GoJson(300);
        json.open('{').field("time").value(time).field("exclusive").value(exclusive);
        json.field("hostname")
                .value(host)
                .field("username")
                .value(user)
                .field("pid")
                .value(pid);
        if (uid != 0) {
            json.field("uid").value(uid);
        }
        if (gid != 0) {
            json.field("gid").value(gid);
        }
        if (lease) {
            json.field("jangada_lease").value(true);
        }
        return json.close('}').bytes();
    }

    public static LockDocument parse(byte[] bytes) throws MalformedException {
        try {
            JsonNode json = JSON.readTree(bytes);
            return new LockDocument(
                    OffsetDateTime.parse(json.path("time").asText()).toInstant(),
                    json.path("exclusive").asBoolean(),
                    json.path("hostname").asText(),
                    json.path("username").asText(),
                    json.path("pid").asLong(),
                    json.path("uid").asInt(),
                    json.path("gid").asInt(),
                    json.path("jangada_lease").asBoolean());
        } catch (IOException | DateTimeException e) {
            throw new MalformedException(e, DamageMessage.NOT_A_LOCK);
        }
    }
}
