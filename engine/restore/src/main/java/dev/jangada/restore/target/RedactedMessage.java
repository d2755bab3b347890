package dev.jangada.restore.target;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.compare.FieldChange;
import dev.jangada.kube.model.compare.NormalForm;
import dev.jangada.kube.model.compare.ObjectDiff;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** The server's message about an object without the object's credentials: the server quotes the values that it refuses. */
public final class RedactedMessage {

    /** Shorter texts occur in any sentence. */
    private static final int MIN_LENGTH = 4;

    private static final String REDACTED = "(…)";

    /** What the server adds about an immutable spec, as a unified diff or, before 1.34, as Go code. The plan has the fields. */
    private static final Pattern DIFF = Pattern.compile("\\n(@@ |[ \u00a0]+&?core\\.).*", Pattern.DOTALL);

    private RedactedMessage() {}

    /** The reason why an object could not be written. */
    public static Reason reasonFor(ApiStatusException failure, KubeObject object) {
        return Refusal.isOfTermination(failure)
                ? Reason.of(RestoreMessage.NAMESPACE_GOING, object.namespace())
                : Reason.of(RestoreMessage.REFUSED, of(failure, object));
    }

    /** The message on one line, with each credential replaced. */
    public static String of(ApiStatusException failure, KubeObject object) {
        String message = failure.getMessage();
        for (String credential : credentials(object)) {
            message = message.replace(credential, REDACTED);
        }
        return DIFF.matcher(message).replaceFirst("").strip().replaceAll("\\s*\\n\\s*", " ");
    }

    private static Set<String> credentials(KubeObject object) {
        var empty = Json.object().put("apiVersion", object.apiVersion()).put("kind", object.kind());
        empty.putObject("metadata").put("name", object.name());
        var credentials = new HashSet<String>();
        ObjectDiff.of(KubeObject.of(empty), object, NormalForm.standard()).changes().stream()
                .filter(FieldChange::sensitive)
                .flatMap(change -> change.after().stream())
                .forEach(value -> collect(value.raw(), value.shown(), credentials));
        return credentials;
    }

    private static void collect(JsonNode raw, JsonNode shown, Set<String> credentials) {
        if (raw.isValueNode()) {
            if (!raw.equals(shown)) {
                add(raw.asText(), credentials);
            }
            return;
        }
        raw.properties().forEach(field -> collect(field.getValue(), shown.path(field.getKey()), credentials));
        for (int i = 0; raw.isArray() && i < raw.size(); i++) {
            collect(raw.path(i), shown.path(i), credentials);
        }
    }

    private static void add(String text, Set<String> credentials) {
        if (text.length() >= MIN_LENGTH) {
            credentials.add(text);
        }
        try {
            String decoded = new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
            if (decoded.length() >= MIN_LENGTH) {
                credentials.add(decoded);
            }
        } catch (IllegalArgumentException notBase64) {
            return;
        }
    }
}
