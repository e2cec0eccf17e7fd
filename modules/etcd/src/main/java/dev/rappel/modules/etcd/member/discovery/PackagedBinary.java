package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import java.time.Duration;
import java.util.List;

/**
 * A binary owned by a package, which the next package upgrade would overwrite.
 *
 * @param path the binary
 * @param name the package name
 * @param held whether the package is on hold in dpkg
 * @param manager {@code dpkg} or {@code rpm}
 */
public record PackagedBinary(String path, String name, boolean held, String manager) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Returns the member's binaries that belong to a package. */
    public static List<PackagedBinary> on(HostAccess host, Member member) throws Failure, InterruptedException {
        return parse(owners(member).output(host));
    }

    private static SafetyQuery owners(Member member) {
        String[] paths =
                member.binaries().values().stream().map(Binary::path).sorted().toArray(String[]::new);
        return SafetyQuery.of(
                "whether a package owns the etcd binaries", MemberDiscovery.text("packages.sh"), TIMEOUT, paths);
    }

    private static List<PackagedBinary> parse(String output) {
        return output.lines()
                .map(line -> line.split(" ", 4))
                .filter(part -> part.length == 4)
                .map(part -> new PackagedBinary(part[3], part[2], part[1].equals("held"), part[0]))
                .toList();
    }

    /** Returns the command that prevents the package's upgrade. */
    public String holdCommand() {
        return (manager.equals("dpkg") ? "apt-mark hold " : "dnf versionlock add ") + name;
    }

    /** Returns a help line on how to prevent the package upgrade. */
    public String help() {
        return "prevent package upgrades: " + holdCommand()
                + (manager.equals("dpkg") ? "" : "; Rappel cannot see that lock, so accept this hazard then");
    }
}
