package dev.jangada.server.pages.restore;

import dev.jangada.server.frame.PageContext;
import dev.jangada.server.html.Address;
import dev.jangada.server.http.Form;
import dev.jangada.server.jobs.RestoreChoice;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** A {@link RestoreChoice} as the fields of a form, and as the parameters of a link to the first step. */
final class ChoiceForm {
    static final String FROM = "from";
    static final String KINDS = "kinds";
    static final String NAMES = "names";
    static final String LABELS = "labels";
    static final String RELEASE = "release";
    static final String EXTENT = "extent";
    static final String STOPPED = "stopped";
    static final String NEW_VOLUMES = "new-volumes";
    static final String TARGET_NAMESPACE = "into";

    /** Names of namespaces, separated by commas. */
    static final String NAMESPACE = "namespace";

    /** The prefix of the checkbox of a namespace. */
    static final String CHECKBOX_PREFIX = "ns.";

    private ChoiceForm() {}

    /** What a link has chosen already, for example the object that a user was looking at. */
    static RestoreChoice read(PageContext context) {
        return read(new Form(context.request().query()));
    }

    static RestoreChoice read(Form form) {
        Stream<String> checked = form.fields().keySet().stream()
                .filter(name -> name.startsWith(CHECKBOX_PREFIX))
                .map(name -> name.substring(CHECKBOX_PREFIX.length()));
        Stream<String> typed =
                Stream.of(form.field(NAMESPACE).split(",")).map(String::strip).filter(name -> !name.isEmpty());
        return new RestoreChoice(
                form.field(FROM),
                Stream.concat(checked, typed).distinct().sorted().toList(),
                form.field(KINDS),
                form.field(NAMES),
                form.field(LABELS),
                form.field(RELEASE).strip(),
                Stream.of(RestoreChoice.Extent.values())
                        .filter(extent -> value(extent).equals(form.field(EXTENT)))
                        .findFirst()
                        .orElse(RestoreChoice.Extent.CREATE),
                !form.field(STOPPED).isEmpty(),
                !form.field(NEW_VOLUMES).isEmpty(),
                form.field(TARGET_NAMESPACE).strip(),
                // Only a plan that shows the dangers offers to insist.
                false);
    }

    static String value(RestoreChoice.Extent extent) {
        return extent.name().toLowerCase(Locale.ROOT);
    }

    private static Map<String, String> fields(RestoreChoice choice) {
        var fields = new LinkedHashMap<String, String>();
        fields.put(FROM, choice.from());
        fields.put(NAMESPACE, String.join(",", choice.namespaces()));
        fields.put(KINDS, choice.kinds());
        fields.put(NAMES, choice.names());
        fields.put(LABELS, choice.labels());
        fields.put(RELEASE, choice.release());
        fields.put(EXTENT, value(choice.extent()));
        fields.put(STOPPED, choice.isStopped() ? "1" : "");
        fields.put(NEW_VOLUMES, choice.hasNewVolumes() ? "1" : "");
        fields.put(TARGET_NAMESPACE, choice.targetNamespace());
        fields.values().removeIf(String::isEmpty);
        return fields;
    }

    /** The first step with a choice filled in. */
    static Address address(RestoreChoice choice) {
        Address address = RestoreAddress.choose();
        for (var field : fields(choice).entrySet()) {
            address = address.with(field.getKey(), field.getValue());
        }
        return address;
    }
}
