package dev.rappel.engine.ssh;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Identifies the local Rappel process of a run, even after its PID is reused.
 *
 * @param machine the boot ID and PID namespace. Both are needed because containers share a boot ID, and host names
 *     and {@code /etc/machine-id} are not always unique.
 * @param pid the PID
 * @param start the start time, in clock ticks since boot
 */
record RappelProcessId(String machine, String pid, String start) {
    private static final String UNKNOWN = "-";
    private static final Path PROC = Path.of("/proc");

    /** Returns the ID of this process; the machine is unknown without {@code /proc}. */
    static RappelProcessId current() {
        String pid = Long.toString(ProcessHandle.current().pid());
        try {
            String boot =
                    Files.readString(PROC.resolve("sys/kernel/random/boot_id")).strip();
            String ids = Files.readSymbolicLink(PROC.resolve("self/ns/pid")).toString();
            return new RappelProcessId(
                    boot + "/" + ids.replaceAll("\\D", ""), pid, stat(pid).get(START));
        } catch (IOException | IndexOutOfBoundsException | UnsupportedOperationException e) {
            return new RappelProcessId(UNKNOWN, pid, UNKNOWN);
        }
    }

    /** Parses the output of {@link #toString}; returns empty if it is malformed. */
    static Optional<RappelProcessId> of(String text) {
        String[] parts = text.split(":", -1);
        return parts.length == 3 ? Optional.of(new RappelProcessId(parts[0], parts[1], parts[2])) : Optional.empty();
    }

    /**
     * Whether the process ran on this machine and has exited. False if that cannot be determined.
     */
    boolean hasEnded() {
        if (machine.equals(UNKNOWN) || !machine.equals(current().machine)) {
            return false;
        }
        try {
            // With hidepid, /proc hides other users' processes; detect that by reading root's PID
            // 1.
            List<String> _ = stat("1");
            List<String> now = stat(pid);
            return !now.get(START).equals(start) || now.getFirst().matches("[ZX]");
        } catch (NoSuchFileException gone) {
            return !gone.getFile().equals(file("1").toString());
        } catch (IOException | IndexOutOfBoundsException e) {
            return false;
        }
    }

    /** The index of the start time in {@link #stat}; field 22 in proc_pid_stat(5). */
    private static final int START = 19;

    /** Returns the fields after the process name, starting with the state. */
    private static List<String> stat(String pid) throws IOException {
        String line = Files.readString(file(pid), StandardCharsets.ISO_8859_1);
        return List.of(line.substring(line.lastIndexOf(')') + 2).strip().split(" ", -1));
    }

    private static Path file(String pid) {
        return PROC.resolve(pid).resolve("stat");
    }

    @Override
    public String toString() {
        return machine + ":" + pid + ":" + start;
    }
}
