package dev.rappel.engine.ssh.transport;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The state of a login, as the log of {@code ssh -vv} reports it. ssh has no other interface: it exits with 255 after any
 * failure. A host's banner can imitate these lines, but it follows the check of the host key, and no objection to that is ever withdrawn.
 */
final class OpenSshLog {
    /** A finding, with the pattern of its line. The last group of the pattern is its detail. */
    enum Finding {
        TCP_CONNECTED("debug1: (Connection established|Executing proxy).*"),
        FOREIGN_BANNER("debug1: (?:kex|ssh)_exchange_identification: (?:banner line 0: |(?!banner line))(.*)"),
        GREETED("debug1: Remote protocol version.*"),
        HOST_KEY("debug1: Server host (?:key|certificate): \\S+ ([^ ,]+).*"),
        PRINCIPAL("debug2: Server host certificate hostname: .*"),
        TRUSTED_CERTIFICATE("debug1: Host '.*' is known and matches the \\S+ host certificate\\."),
        INVALID_CERTIFICATE("Certificate invalid: (.*)"),
        CHANGED_KEY("@ +WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED.*"),
        OFFENDING_ENTRY("Offending \\S+ key in (.*)"),
        REVOKED_KEY("(?:@ +WARNING: REVOKED HOST KEY DETECTED|Host key .* revoked by file).*"),
        UNKNOWN_KEY("No \\S+ host key is known for .*"),
        REJECTED_KEY("Host key verification failed\\."),
        METHOD("debug1: Next authentication method: (.*)"),
        KEY_FILE("debug1: (?:Trying private key: |Server accepts key: )(.*?)(?: \\S+ SHA256:.*)?"),
        NO_PASSPHRASE("debug2: (?:no|bad) passphrase given.*"),
        KEY_UNUSABLE("(?:PKCS#11 login failed|C_Login failed|sign_and_send_pubkey: signing failed).*"),
        PARTIAL_SUCCESS("Authenticated (?:using \\S+ )?with partial success\\."),
        CONTINUED("debug1: Authentications that can continue: (.*)"),
        CHALLENGED("debug2: input_userauth_info_req.*"),
        NO_LOGINS(".*(System is (?:booting up|going down)).*"),
        DENIED(".*(?:Permission denied \\([a-z,-]*\\)\\.|Too many authentication failures.*)"),
        READY("debug1: Entering interactive session\\."),
        SILENT("Connection to .* timed out"),
        UNRESOLVED("ssh: Could not resolve hostname .*"),
        REFUSED("ssh: connect to host .*: Connection refused"),
        NO_ROUTE("ssh: connect to host .*: (.*)"),
        NOT_FORWARDED("Stdio forwarding request failed: (.*)"),
        NO_ALGORITHM("Unable to negotiate with .*?: (no matching .*)");

        private final Pattern line;

        Finding(String line) {
            this.line = Pattern.compile(line);
        }
    }

    /** The lines that ssh prints only because of {@code -vv}. */
    private static final Pattern VERBOSE =
            Pattern.compile("debug\\d: |OpenSSH_|Authenticated |Transferred: |Bytes per second");

    private final Map<Finding, String> found = new EnumMap<>(Finding.class);
    private boolean certificateNamesNoHost;
    private boolean factorRejected;
    private boolean awaitsVerdict;
    private boolean wasInteractive;

    static boolean isForOperator(String line) {
        return !VERBOSE.matcher(line).lookingAt();
    }

    /** Records a line, and returns its finding. */
    Optional<Finding> add(String line) {
        for (Finding finding : Finding.values()) {
            Matcher matcher = finding.line.matcher(line);
            if (matcher.matches()) {
                found.put(finding, matcher.group(matcher.groupCount()));
                advance(finding);
                return Optional.of(finding);
            }
        }
        return Optional.empty();
    }

    private void advance(Finding finding) {
        switch (finding) {
            // A verbose ssh in a ProxyCommand has logged the principals of another host.
            case HOST_KEY -> found.remove(Finding.PRINCIPAL);
            case TRUSTED_CERTIFICATE -> certificateNamesNoHost |= !has(Finding.PRINCIPAL);
            case NO_PASSPHRASE -> found.put(finding, detail(Finding.KEY_FILE));
            case CHALLENGED -> awaitsVerdict = true;
            case METHOD -> {
                awaitsVerdict = detail(Finding.METHOD).equals("password");
                wasInteractive |= isInteractive();
            }
            case PARTIAL_SUCCESS, READY -> awaitsVerdict = false;
            case CONTINUED, DENIED -> factorRejected |= awaitsVerdict;
            default -> {}
        }
    }

    boolean has(Finding finding) {
        return found.containsKey(finding);
    }

    String detail(Finding finding) {
        return found.getOrDefault(finding, "");
    }

    /** Whether ssh has trusted a certificate without principals, as it does before 10.3. */
    boolean certificateNamesNoHost() {
        return certificateNamesNoHost;
    }

    /** Whether the current method is one in which the host asks, or waits for the operator. */
    boolean isInteractive() {
        return Set.of("password", "keyboard-interactive").contains(detail(Finding.METHOD));
    }

    /** Whether any method so far has been interactive. */
    boolean wasInteractive() {
        return wasInteractive;
    }

    /** Whether the host has rejected a password or another factor. */
    boolean factorRejected() {
        return factorRejected;
    }
}
