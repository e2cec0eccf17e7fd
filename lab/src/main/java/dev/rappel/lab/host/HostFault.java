package dev.rappel.lab.host;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A fault of one host. Every fault can be undone and is detected from the host's own state, so no
 * record is kept. The exceptions are {@link Reboot} and {@link PowerCut}, which leave nothing to undo.
 */
public sealed interface HostFault {
    /** Freezes the host, so that nothing runs or responds but connections stay open. */
    record Pause() implements HostFault {}

    /** Stops the host without a shutdown, but keeps all that it has written. Undoing it boots the host. */
    record Kill() implements HostFault {}

    /** Reboots the host cleanly. There is nothing to undo. */
    record Reboot() implements HostFault {}

    /** Discards what the host has not flushed to its {@link HostDisks}, and boots it. There is nothing to undo. */
    record PowerCut() implements HostFault {}

    /** Drops all traffic except loopback. Access through Docker still works. */
    record CutOff() implements HostFault {}

    /**
     * Drops all non-loopback traffic to or from these TCP ports.
     *
     * @param ports one or more ports, stored sorted
     */
    record CutPorts(List<Integer> ports) implements HostFault {
        public CutPorts {
            ports = List.copyOf(new TreeSet<>(ports));
        }
    }

    /**
     * Fills the file system that contains a path. Only size-limited file systems are filled (see
     * {@link HostOptions#withSmallDisk}), never this machine's disk.
     *
     * @param path an absolute path
     * @param left the bytes to leave free; may be up to a page less, as memory is allocated in
     *     pages
     */
    record FillDisk(String path, long left) implements HostFault {}

    /** Prevents all SSH logins. */
    record BreakSshd(Sshd how) implements HostFault {}

    /** How sshd is broken. */
    enum Sshd {
        /** sshd is not running, so the port is closed. */
        STOPPED,
        /** sshd is running but rejects every user. */
        REFUSING
    }

    /**
     * Delays every outgoing packet.
     *
     * @param delay the delay, in whole milliseconds
     */
    record SlowNetwork(Duration delay) implements HostFault {}

    /**
     * Limits the rate of packets that leave the host.
     *
     * @param bytesPerSecond 1000 or more
     */
    record NarrowNetwork(long bytesPerSecond) implements HostFault {}

    /**
     * Limits the host's disk write rate.
     *
     * @param bytesPerSecond 1000 or more
     */
    record SlowDisk(long bytesPerSecond) implements HostFault {}

    /** Returns a human-readable description, such as "cut off ports 2379, 2380". */
    default String shown() {
        return switch (this) {
            case Pause() -> "paused";
            case Kill() -> "killed";
            case Reboot() -> "reboot";
            case PowerCut() -> "power cut";
            case CutOff() -> "cut off from the network";
            case CutPorts(List<Integer> ports) ->
                "cut off ports " + ports.stream().map(String::valueOf).collect(Collectors.joining(", "));
            case FillDisk(String path, long left) -> "%s is full (%d bytes free)".formatted(path, left);
            case BreakSshd(Sshd how) ->
                switch (how) {
                    case STOPPED -> "sshd is stopped";
                    case REFUSING -> "sshd refuses all logins";
                };
            case SlowNetwork(Duration delay) -> "network delayed by " + delay.toMillis() + " ms";
            case NarrowNetwork(long rate) -> "network limited to " + rate + " bytes/s";
            case SlowDisk(long rate) -> "disk writes limited to " + rate + " bytes/s";
        };
    }
}
