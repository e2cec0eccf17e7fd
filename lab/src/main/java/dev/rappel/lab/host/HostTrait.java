package dev.rappel.lab.host;

import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A restriction that companies put on their hosts. {@code traits.sh} applies it at the first boot. */
public enum HostTrait {
    /** sshd forwards nothing, and has no sftp. */
    NO_FORWARDING,
    /** sshd has a banner, and the limits of the CIS benchmark. */
    SSHD_CIS,
    /** sshd accepts only FIPS ciphers, key exchanges and host keys, and rekeys often. */
    FIPS,
    /** sshd allows two sessions per connection. */
    MAX_SESSIONS,
    /** sudo has {@code use_pty}, a log file, and a path without /usr/local. */
    SUDO_CIS,
    /** Logins and sudo have the umask 077. */
    UMASK,
    /** Users see only their own processes. */
    HIDEPID,
    /** logind kills a session's processes at logout. */
    KILL_PROCESSES,
    /** The login user's home directory does not exist. */
    NO_HOME,
    /** /var is mounted noexec. */
    NOEXEC_VAR,
    /** Logins and services have only the programs that the manual requires. */
    MINIMAL;

    /** Holds the programs that a minimal host lacks. Only the lab's own commands have it in their path. */
    static final String HIDDEN_PROGRAMS = "/usr/lib/rappel-lab";

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the trait of this name, or all of them for {@code all}. */
    public static List<HostTrait> parse(String word) throws Failure {
        List<HostTrait> traits = Stream.of(values())
                .filter(trait -> word.equals("all") || trait.word().equals(word))
                .toList();
        if (traits.isEmpty()) {
            throw Failure.of(Failure.Kind.USAGE, "unknown trait '" + word + "'")
                    .help(Stream.of(values())
                            .map(HostTrait::word)
                            .collect(Collectors.joining(", ", "use all, or any of: ", "")));
        }
        return traits;
    }
}
