package dev.rappel.modules.etcd.host.member;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.SafetyQuery;
import java.util.List;
import java.util.stream.Stream;

/**
 * A file system that is configured for a member's directory, and is not mounted. It may hold the member's data, and
 * would hide any that is written there now.
 *
 * @param name a mount point in fstab, or a mount unit
 */
public record MissingMount(String name, boolean isUnit) {
    private static final String SCRIPT = MemberDiscovery.text("missing-mounts.sh");

    /** @param directories need not exist; empty ones are ignored */
    public static List<MissingMount> above(HostAccess host, String... directories)
            throws Failure, InterruptedException {
        String[] named = Stream.of(directories).filter(path -> !path.isEmpty()).toArray(String[]::new);
        return SafetyQuery.of("the mounts of the member's directories", SCRIPT, named).lines(host).stream()
                .distinct()
                .map(line -> new MissingMount(line.substring(line.indexOf(' ') + 1), line.startsWith("unit ")))
                .toList();
    }

    /** Returns the command that mounts it. */
    public String command() {
        return (isUnit ? "systemctl start " : "mount ") + ShellWords.quote(name);
    }

    /** Returns why no data may be written there. */
    public HostProblem problem() {
        return new HostProblem(
                (isUnit ? name : "the /etc/fstab entry for " + name)
                        + " is not mounted, and would hide the member's data",
                "mount it with `%s`, or remove the %s".formatted(command(), isUnit ? "unit" : "entry"));
    }
}
