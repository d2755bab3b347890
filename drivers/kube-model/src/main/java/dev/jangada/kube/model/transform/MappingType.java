package dev.jangada.kube.model.transform;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** What {@code --map TYPE:OLD=NEW} can replace. Plans store the codes. */
public enum MappingType {
    NAMESPACE("namespace", NameMapping.DNS_LABEL),
    NODE("node", NameMapping.DNS_SUBDOMAIN),

    /** The old name can be empty, for volumes without a class. */
    STORAGE_CLASS("storage-class", Pattern.compile("|" + NameMapping.DNS_SUBDOMAIN)),

    INGRESS_CLASS("ingress-class", NameMapping.DNS_SUBDOMAIN),
    PRIORITY_CLASS("priority-class", NameMapping.DNS_SUBDOMAIN),
    RUNTIME_CLASS("runtime-class", NameMapping.DNS_SUBDOMAIN),
    /** A host name, and the names below it. */
    HOST("host", NameMapping.DNS_SUBDOMAIN),
    /** The namespace in the DNS names of Services. */
    SERVICE("service", NameMapping.DNS_LABEL),
    /** The registry of an image, with more of its name if given. */
    IMAGE("image", Pattern.compile("\\w[-\\w.:/@]*")),
    /** Any part of an image's name, as Velero replaces it. */
    IMAGE_TEXT("image-text", Pattern.compile("[-\\w.:/@]+"));

    private final String code;
    private final Pattern names;

    MappingType(String code, Pattern names) {
        this.code = code;
        this.names = names;
    }

    static Optional<MappingType> of(String code) {
        return Arrays.stream(values()).filter(type -> type.code.equals(code)).findFirst();
    }

    /** The name of this type on the command line. */
    public String code() {
        return code;
    }

    Pattern names() {
        return names;
    }

    /** A mapping of this type, as the value of {@code --map}. */
    public String word(String from, String to) {
        return code + ":" + from + "=" + to;
    }
}
