package dev.rappel.engine.ssh.shell;

import java.util.Optional;

/**
 * Identifies a shell process on a host, even after its PID is reused.
 *
 * @param pid the PID
 * @param start the start time, in clock ticks since boot
 * @param boot the host's boot ID
 */
public record ShellProcessId(String pid, String start, String boot) {
    /**
     * A command-line argument that identifies a shell as started by Rappel. The parent shell expands {@code $$} to
     * its PID before it calls exec. Subshells inherit the argument, but can be told apart because their PID differs
     * from the one in it.
     */
    public static final String MARK = "rappel-work-$$";

    /**
     * Shell code that stores the shell's process identity in {@code $self}. It avoids forking because it runs on
     * every connection.
     */
    public static final String IDENTIFY_SCRIPT = """
        self() {
          read -r line </proc/$$/stat
          read -r boot </proc/sys/kernel/random/boot_id
          set -- ${line##*) }
          [ "$boot" ] && [ $# -gt 19 ] && self="$$ ${20} $boot"
        }
        self 2>/dev/null || self="$$ - -"
        unset -f self; unset line boot
        """;

    /** Parses the value set by {@link #IDENTIFY_SCRIPT}; returns empty if it is malformed. */
    public static Optional<ShellProcessId> of(String text) {
        String[] parts = text.strip().split(" +", -1);
        return parts.length == 3 ? Optional.of(new ShellProcessId(parts[0], parts[1], parts[2])) : Optional.empty();
    }
}
