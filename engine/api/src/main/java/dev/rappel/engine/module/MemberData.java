package dev.rappel.engine.module;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Where a member keeps its data, and how its service is reset. The plan uses this to recognize work that only makes
 * sense while the whole cluster is down.
 *
 * @param variables the shell variables that conventionally hold those locations
 * @param restoreCommand finds a restore in a command's arguments, joined with spaces
 * @param newCluster finds what forces a new cluster, in such a command or in a line of a configuration file
 */
public record MemberData(
        List<Location> locations, Map<String, String> variables, Pattern restoreCommand, Pattern newCluster) {
    public MemberData {
        locations = List.copyOf(locations);
        variables = Map.copyOf(variables);
    }

    /** A way to discard a cluster's present state. */
    public enum Reset {
        RESTORE,
        NEW_CLUSTER,
        DELETION
    }

    /**
     * Files without which the member has lost its data.
     *
     * @param directory the absolute path of a directory that belongs to the member
     * @param files a glob, relative to the directory
     */
    public record Location(String directory, String files) {}
}
