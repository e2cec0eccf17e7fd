package dev.rappel.engine.run.turn;

import java.util.List;

/**
 * The hosts that take one turn together.
 *
 * @param partition all hosts that take their turns in sequence with these
 * @param isFirst whether no other group of the partition has preceded it in this run
 */
public record Group(Kind kind, int play, List<String> hosts, List<String> partition, boolean isFirst) {

    /** What has formed a group. */
    public enum Kind {
        /** The play's strategy. Without {@code serial}, that is all hosts of a partition. */
        BATCH,
        /** A guard, which lets one member of each cluster go at a time within a batch. */
        WAVE,
        /** An {@code undo}, which takes one host at a time. */
        UNDO
    }

    public static Group wave(int play, List<String> hosts) {
        return new Group(Kind.WAVE, play, hosts, hosts, false);
    }

    public static Group undo(String host) {
        return new Group(Kind.UNDO, 0, List.of(host), List.of(host), false);
    }
}
