package dev.jangada.filetree;

import java.nio.file.Path;
import java.time.Duration;

/**
 * How data is moved between a host and the repository.
 *
 * @param stallTimeout how long a host may make no progress, for example because an NFS server hangs
 * @param scratch an existing directory for file listings, which take about 400 bytes for each file and have no names there
 * @param settleTime how long the content of a file can change after its change time, as with mapped memory; a file that was younger than
 *     this is read again by the next capture
 * @param heartbeatTimeout after how long without a sign of life from this process a host ends the commands, in whole seconds
 * @param crossesLink false if this process runs on the host, where reading a file costs less than letting the host hash it
 */
public record Transfer(
        BandwidthLimit bandwidth,
        Duration stallTimeout,
        Path scratch,
        Progress progress,
        Duration settleTime,
        Duration heartbeatTimeout,
        boolean crossesLink) {

    /** No bandwidth limit, no progress reports, and the system's temporary directory. */
    public static final Transfer DEFAULT = new Transfer(
            BandwidthLimit.NONE,
            Duration.ofMinutes(5),
            Path.of(System.getProperty("java.io.tmpdir")),
            (_, _) -> {},
            Duration.ofMinutes(10),
            Duration.ofSeconds(90),
            true);

    /** Receives progress, often and from any thread, but not concurrently. */
    @FunctionalInterface
    public interface Progress {

        /**
         * Reports the file content that has been processed; unchanged files are not counted.
         *
         * @param totalBytes grows if files are read again; 0 if unknown, as for a stream
         */
        void report(long doneBytes, long totalBytes);
    }

    public Transfer withBandwidth(BandwidthLimit other) {
        return new Transfer(other, stallTimeout, scratch, progress, settleTime, heartbeatTimeout, crossesLink);
    }

    public Transfer withStallTimeout(Duration other) {
        return new Transfer(bandwidth, other, scratch, progress, settleTime, heartbeatTimeout, crossesLink);
    }

    public Transfer withScratch(Path other) {
        return new Transfer(bandwidth, stallTimeout, other, progress, settleTime, heartbeatTimeout, crossesLink);
    }

    public Transfer withProgress(Progress other) {
        return new Transfer(bandwidth, stallTimeout, scratch, other, settleTime, heartbeatTimeout, crossesLink);
    }

    public Transfer withSettleTime(Duration other) {
        return new Transfer(bandwidth, stallTimeout, scratch, progress, other, heartbeatTimeout, crossesLink);
    }

    public Transfer withHeartbeatTimeout(Duration other) {
        return new Transfer(bandwidth, stallTimeout, scratch, progress, settleTime, other, crossesLink);
    }

    public Transfer withoutLink() {
        return new Transfer(bandwidth, stallTimeout, scratch, progress, settleTime, heartbeatTimeout, false);
    }
}
