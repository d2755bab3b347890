package dev.jangada.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.compare.NormalForm;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.kube.model.sanitize.Sanitizer.Reason;
import dev.jangada.kube.model.sanitize.SourceOwners;
import dev.jangada.lab.ControlPlane;
import java.util.Map;
import java.util.TreeMap;

/** Everything that people put into a cluster: what it asks for, by its key. */
final class Listing {

    private Listing() {}

    static Map<String, String> of(ControlPlane cluster) {
        return of(cluster, false);
    }

    /** With the uids, to see whether an object is still the same one. */
    static Map<String, String> withUids(ControlPlane cluster) {
        return of(cluster, true);
    }

    private static Map<String, String> of(ControlPlane cluster, boolean uids) {
        var listing = new TreeMap<String, String>();
        try (LiveSource live = Restoring.open(cluster)) {
            var sanitizer =
                    new Sanitizer(SanitizeOptions.GUIDE, new SourceOwners(live, SanitizeOptions.GUIDE, _ -> true));
            for (ResourceKind kind : live.kinds().all()) {
                var _ = live.read(kind, Selection.ALL, object -> {
                    switch (sanitizer.apply(object)) {
                        case Sanitizer.Kept(KubeObject kept) -> {
                            ObjectNode form = NormalForm.standard().of(kept);
                            listing.put(object.key().toString(), (uids ? object.uid() + " " : "") + form);
                        }
                        // Still in the way of another one of its name.
                        case Sanitizer.LeftOut(Reason reason)
                        when reason == Reason.BEING_DELETED ->
                            listing.put(object.key().toString(), reason.toString());
                        case Sanitizer.LeftOut _ -> {}
                    }
                });
            }
        }
        return listing;
    }
}
