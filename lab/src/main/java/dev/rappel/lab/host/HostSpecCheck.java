package dev.rappel.lab.host;

import dev.rappel.engine.text.Failure;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates lab names and host specs. */
final class HostSpecCheck {
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?");

    /** The name of a host that is named after a real one. */
    static final Pattern COPIED_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,62}");

    private static final Pattern USER = Pattern.compile("[a-z_][a-z0-9_-]{0,30}");
    private static final Set<String> SHELLS = Set.of("/bin/bash", "/bin/sh", "/usr/bin/fish");

    /** The maximum number of hosts in a lab. Hosts use addresses .10 to .250 of the subnet. */
    private static final int MAX_HOSTS = 200;

    private HostSpecCheck() {}

    static void checkLab(String lab) throws Failure {
        if (!NAME.matcher(lab).matches()) {
            throw Failure.of(Failure.Kind.USAGE, "\"" + lab + "\" is not a valid lab name")
                    .help("use up to 32 lowercase letters, digits and dashes");
        }
    }

    static void check(List<HostSpec> specs) throws Failure {
        check(specs, NAME);
    }

    static void check(List<HostSpec> specs, Pattern hostName) throws Failure {
        if (specs.isEmpty() || specs.size() > MAX_HOSTS) {
            throw usage("a lab must have 1 to " + MAX_HOSTS + " hosts, not " + specs.size());
        }
        Set<String> seen = new HashSet<>();
        for (HostSpec spec : specs) {
            if (!hostName.matcher(spec.name()).matches()) {
                throw usage("\"" + spec.name() + "\" is not a valid host name");
            }
            if (!seen.add(spec.name())) {
                throw usage("two hosts are named " + spec.name());
            }
            check(spec.name(), spec.options());
        }
        boolean jump = specs.stream().anyMatch(spec -> spec.options().has(HostOptions.Quirk.BEHIND_JUMP));
        if (jump && seen.contains(LabHosts.JUMP)) {
            throw usage("the name " + LabHosts.JUMP + " is reserved for the jump host");
        }
    }

    private static void check(String host, HostOptions options) throws Failure {
        if (!USER.matcher(options.user()).matches() || options.user().equals("root")) {
            throw usage("host %s: \"%s\" is not a valid login user".formatted(host, options.user()));
        }
        if (options.sshPort() < 1 || options.sshPort() > 65_535) {
            throw usage("host %s: %d is not a valid port".formatted(host, options.sshPort()));
        }
        if (!SHELLS.contains(options.shell())) {
            throw usage("host %s: unsupported login shell %s (use /bin/bash, /bin/sh or /usr/bin/fish)"
                    .formatted(host, options.shell()));
        }
        if (options.sudoPassword()
                .filter(p -> p.isEmpty() || !p.matches("\\P{Cntrl}+"))
                .isPresent()) {
            throw usage("host " + host + ": the password must not be empty or contain control characters");
        }
        for (HostOptions.SmallDisk disk : options.smallDisks()) {
            if (!disk.path().matches("/[A-Za-z0-9._/-]+") || disk.bytes() < 65_536) {
                throw usage("host %s: a small disk needs an absolute path and at least 64 KiB, not %s with %d bytes"
                        .formatted(host, disk.path(), disk.bytes()));
            }
        }
    }

    private static Failure usage(String what) {
        return Failure.of(Failure.Kind.USAGE, what);
    }
}
