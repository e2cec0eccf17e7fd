package dev.rappel.lab.host;

import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Restores the firewall after dockerd exits. dockerd adds iptables chains and sets the {@code
 * FORWARD} policy to DROP, and reverts neither.
 */
final class DockerFirewallCleanup {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String STATE_PREFIX = "iptables FORWARD ";

    /** Prints the FORWARD policy, or nothing if Docker rules already exist. */
    private static final String READ_POLICY = """
        PATH=$PATH:/usr/sbin:/sbin
        iptables-save 2>/dev/null | grep -q DOCKER && exit 0
        iptables -S FORWARD | sed -n 's/^-P FORWARD //p'
        """;

    /** Removes the rules and chains that match Docker's names and leaves all others. */
    private static final String CLEAN = """
        PATH=$PATH:/usr/sbin:/sbin
        iptables-save | grep -v -e DOCKER -e docker0 -e ' br-' | iptables-restore &&
        iptables -P FORWARD "$1"
        """;

    private DockerFirewallCleanup() {}

    /**
     * Captures the firewall state before dockerd starts, so that it can be restored later. Returns empty if the lab
     * should not modify the rules.
     */
    static Optional<String> beforeDocker(LocalMachine machine) throws Failure, InterruptedException {
        String policy =
                machine.run(List.of("sh", "-c", READ_POLICY), TIMEOUT).out().strip();
        return policy.equals("ACCEPT") || policy.equals("DROP") ? Optional.of(STATE_PREFIX + policy) : Optional.empty();
    }

    static boolean isTrace(String savedState) {
        return savedState.startsWith(STATE_PREFIX);
    }

    static void withoutDocker(LocalMachine machine, String savedState) throws Failure, InterruptedException {
        String policy = savedState.substring(STATE_PREFIX.length());
        // Leftover rules are not an error: dockerd itself has stopped.
        machine.run(List.of("sh", "-c", CLEAN, "sh", policy), TIMEOUT).ok();
    }
}
