package dev.jangada.filetree.remote;

/**
 * Where a host has what it staged of one directory during a pause. The files have no names, and exist while their process does.
 *
 * @param process the ID of that process
 * @param token a part of the former names of the files, which tells the process from a later one with its ID
 */
public record Staged(long process, String token, Range listing, Range archive) {

    /** The bytes of a file from one offset up to another. */
    public record Range(long from, long to) {}

    /** The arguments of {@code tree.sh staged} for the listing. */
    String[] listingArguments() {
        return arguments("4", listing);
    }

    /** The same for the archive. */
    String[] archiveArguments() {
        return arguments("5", archive);
    }

    private String[] arguments(String descriptor, Range range) {
        return new String[] {
            "/proc/" + process + "/fd/" + descriptor,
            token,
            Long.toString(range.from),
            Long.toString(range.to - range.from)
        };
    }
}
