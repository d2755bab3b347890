package dev.jangada.server.pages.objects;

import static dev.jangada.server.frame.Forms.*;
import static dev.jangada.server.frame.Forms.buttonForm;
import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.breadcrumb;
import static dev.jangada.server.frame.PageParts.button;
import static dev.jangada.server.frame.PageParts.code;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.h1;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.section;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.compare.ObjectMask;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.LiveObject;
import dev.jangada.server.data.NowInCluster;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageHandler;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.http.Form;
import dev.jangada.server.login.AuditLog;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An object as YAML. The values of a Secret are hidden; one is shown if a person asks for it by name, and that is recorded first.
 *
 * @param data the cluster
 * @param log records who has seen which value
 */
public record ObjectPage(ClusterData data, AuditLog log) implements PageHandler {

    private static final GroupKind SECRET = new GroupKind("", "Secret");
    private static final String SHOW = "show";

    @Override
    public Optional<Page> page(PageContext context) {
        return page(context, Optional.empty());
    }

    /** The answer to a form that asks for a value of a Secret. */
    public Optional<Page> answer(PageContext context) {
        return page(context, Optional.of(Form.of(context.request()).field(SHOW)));
    }

    private Optional<Page> page(PageContext context, Optional<String> wanted) {
        ObjectAddress address = ObjectAddress.of(context);
        if (address.kind().isEmpty() || address.name().isEmpty() || !data.has(address.from())) {
            return Optional.empty();
        }
        try (ObjectSource source = data.open(address.from())) {
            List<ResourceKind> kinds = source.kinds().find(address.kind());
            return source.get(kinds.getFirst(), address.namespace(), address.name())
                    .map(object -> page(context, address, kinds.getFirst(), object, wanted));
        }
    }

    private Page page(
            PageContext context, ObjectAddress address, ResourceKind kind, KubeObject object, Optional<String> wanted) {
        LocaleFormat format = context.format();
        boolean isSecret = object.groupKind().equals(SECRET);
        KubeObject plain = withoutManagedFields(object);
        String title = kind.kind() + " " + object.name();
        String from = new SourceChoice(format, data).label(address.from());
        return Page.of(
                title,
                Section.OBJECTS,
                head(
                        breadcrumb(
                                Section.OBJECTS.address().with(ObjectAddress.FROM, address.from()),
                                from,
                                address.namespace().isEmpty() ? "" : " · " + address.namespace()),
                        h1(title),
                        actions(context, address, object)),
                wanted.filter(key -> isSecret && !key.isEmpty()).flatMap(key -> value(context, address, object, key)),
                section(
                        "yaml",
                        isSecret ? text(ObjectsPageMessage.YAML_WITHOUT_VALUES, from) : from,
                        YamlText.of(isSecret ? ObjectMask.masked(plain) : plain, isSecret)),
                isSecret ? reveal(context, object) : Html.NONE,
                command(data.commandLine(line(address).toArray(String[]::new))));
    }

    /** How the object of a backup is in the cluster now, and the buttons. */
    private Html actions(PageContext context, ObjectAddress address, KubeObject object) {
        Html history = button(address.history(), ObjectsPageMessage.ITS_HISTORY);
        if (address.isLive()) {
            return when(data.hasRepository(), tag("p.actions", history));
        }
        NowInCluster now = LiveObject.find(
                        data, address.kind(), address.namespace(), address.name(), Optional.of(object))
                .comparedTo(object);
        return Html.all(
                p(ObjectsPageMessage.NOW, " ", ObjectsPage.state(now, address)),
                tag(
                        "div.actions",
                        when(now != NowInCluster.SAME, RestoreButton.of(context, address, now, ".main")),
                        history));
    }

    private static List<String> line(ObjectAddress address) {
        var line = new ArrayList<>(List.of("get", address.kind(), address.name()));
        if (!address.namespace().isEmpty()) {
            line.addAll(List.of("-n", address.namespace()));
        }
        line.addAll(List.of("-o", "yaml", "--from", address.from()));
        return line;
    }

    private static KubeObject withoutManagedFields(KubeObject object) {
        var tree = object.tree().deepCopy();
        if (tree.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields");
        }
        return KubeObject.of(tree);
    }

    /** Records that a value is shown, then shows it. */
    private Optional<Html> value(PageContext context, ObjectAddress address, KubeObject secret, String key) {
        JsonNode stored = secret.tree().path("data").path(key);
        if (!stored.isTextual()) {
            return Optional.empty();
        }
        log.add(
                context.user(),
                "secret-shown",
                Map.of("source", address.from(), "namespace", address.namespace(), "name", address.name(), "key", key));
        Optional<String> decoded = decoded(stored.textValue());
        return Optional.of(Note.WARN.section(
                "value",
                text(decoded.isPresent() ? ObjectsPageMessage.VALUE : ObjectsPageMessage.BINARY_VALUE, key),
                tag("pre", code(decoded.orElseGet(stored::textValue)))));
    }

    /** A value as text; empty if it is binary. */
    private static Optional<String> decoded(String stored) {
        try {
            return Optional.of(StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(Base64.getDecoder().decode(stored)))
                            .toString())
                    .filter(text -> text.chars().allMatch(c -> !Character.isISOControl(c) || "\t\r\n".indexOf(c) >= 0));
        } catch (CharacterCodingException | IllegalArgumentException binary) {
            return Optional.empty();
        }
    }

    private static Html reveal(PageContext context, KubeObject secret) {
        var buttons = new ArrayList<Html>();
        secret.tree()
                .path("data")
                .fieldNames()
                .forEachRemaining(key -> buttons.add(
                        tag("button", attr("name", SHOW), attr("value", key), text(ObjectsPageMessage.SHOW, key))));
        if (buttons.isEmpty()) {
            return Html.NONE;
        }
        Address here = context.here();
        return Note.WARN.section(
                "show",
                ObjectsPageMessage.NEED_VALUE,
                p(text(ObjectsPageMessage.NEED_VALUE_HINT, context.user())),
                buttonForm(context, here, buttons));
    }
}
