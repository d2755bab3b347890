package dev.jangada.server.pages.volumes;

import static dev.jangada.server.html.Html.tag;

import dev.jangada.operations.repository.contents.VolumeInventory;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.html.Html;

/** The marks and words of the states of a volume. */
public final class VolumeLabels {

    private VolumeLabels() {}

    public static Mark mark(VolumeInventory.State state) {
        return switch (state) {
            case LOST, FAILED -> Mark.BAD;
            case NO_BACKUP -> Mark.NONE;
            case HELD, UNPROTECTED, OLD -> Mark.WARN;
            case SKIPPED, DELETED -> Mark.GONE;
            case BACKED_UP -> Mark.OK;
        };
    }

    /** The state of a volume, and below it the reason. */
    public static Html of(PageContext context, VolumeInventory.Volume volume) {
        VolumesPageMessage word = switch (volume.state()) {
            case LOST -> VolumesPageMessage.STATE_LOST;
            case FAILED -> VolumesPageMessage.STATE_FAILED;
            case NO_BACKUP -> VolumesPageMessage.STATE_NO_BACKUP;
            case HELD -> VolumesPageMessage.STATE_HELD;
            case UNPROTECTED -> VolumesPageMessage.STATE_UNPROTECTED;
            case OLD -> VolumesPageMessage.STATE_OLD;
            case SKIPPED -> VolumesPageMessage.STATE_SKIPPED;
            case DELETED -> VolumesPageMessage.STATE_DELETED;
            case BACKED_UP -> VolumesPageMessage.STATE_BACKED_UP;
        };
        return Html.all(
                mark(volume.state()).with(word),
                volume.reason().map(reason -> tag("div.small.reason", VolumeList.reason(context, reason))));
    }
}
