package dev.jangada.server.data;

import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.fleet.Fleet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/**
 * The fleet that the web UI shows.
 *
 * @param clusters creates the cluster of a member, which must ask no questions
 * @param statusCommand the command that shows the same as the overview
 * @param environment the user's environment variables
 * @param stateFolder for the log of sign-ins, which belong to no cluster
 * @param version the version of Jangada
 * @param allowsChanges whether the pages may change something
 * @param timeout the time limit of each status check
 */
public record ServedFleet(
        Fleet fleet,
        Function<FleetMember, Cluster> clusters,
        String statusCommand,
        Map<String, String> environment,
        Path stateFolder,
        String version,
        boolean allowsChanges,
        Duration timeout) {

    /** One cluster of the fleet. */
    public ServedCluster served(FleetMember member) {
        return new ServedCluster(clusters.apply(member).withAbsoluteHints(), allowsChanges, timeout);
    }

    /** Does not contain the environment, which can hold credentials. */
    @Override
    public String toString() {
        return "ServedFleet[" + fleet.directory() + "]";
    }

    /** A command line that selects a cluster of the fleet. Opens nothing. */
    public String command(FleetMember member, String... words) {
        return clusters.apply(member).hints().absolute().command(words);
    }
}
