package dev.jangada.lab.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.Parts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** At least one unusual object of every kind of the lab's Kubernetes version, from {@code specimens.yaml}. */
final class Specimens {

    /** Kinds that earlier versions do not serve by default. */
    private static final Set<String> SINCE_1_36 = Set.of("MutatingAdmissionPolicy", "MutatingAdmissionPolicyBinding");

    private Specimens() {}

    static List<ObjectNode> read() {
        try (InputStream in = Objects.requireNonNull(Specimens.class.getResourceAsStream("specimens.yaml"))) {
            var read = new ArrayList<ObjectNode>();
            Json.mapper()
                    .readerFor(ObjectNode.class)
                    .<ObjectNode>readValues(new YAMLFactory().createParser(in))
                    .forEachRemaining(read::add);
            if (Parts.kubernetesMinor() < 36) {
                read.removeIf(object -> SINCE_1_36.contains(object.path("kind").asText()));
            }
            return read;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
