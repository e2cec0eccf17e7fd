package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.host.SshTransport;
import dev.rappel.engine.ssh.config.KnownHostsCommand;
import dev.rappel.engine.ssh.config.SourceAddress;
import dev.rappel.engine.ssh.config.SshSettings;
import dev.rappel.engine.ssh.keys.AlgorithmMismatch;
import dev.rappel.engine.ssh.keys.CertificateValidity;
import dev.rappel.engine.ssh.keys.KnownHost;
import dev.rappel.engine.ssh.keys.KnownHosts;
import dev.rappel.engine.ssh.keys.PrivateKeyFiles;
import dev.rappel.engine.ssh.keys.PublicKeyBlob;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the failures that explain why a connection failed and how to fix it.
 *
 * @param name the host's name in the inventory
 * @param jump the jump host, if any
 * @param arguments extra ssh arguments for this host
 * @param environment the environment variables of this process
 */
public record ConnectFailureExplainer(
        String name,
        SshSettings settings,
        Optional<String> jump,
        List<String> arguments,
        Map<String, String> environment) {
    /** The label for password authentication in the list of methods tried. */
    static final String PASSWORD = "the password";

    Failure failure(SshReason reason) {
        return Failure.of(
                        Failure.Kind.UNREACHABLE,
                        "cannot connect to "
                                + name
                                + " ("
                                + settings.where()
                                + jump.map(j -> ", via " + j).orElse("")
                                + ")")
                .reason(reason);
    }

    /** Returns the OpenSSH command that makes the same connection. */
    String sshCommand() {
        List<String> words = new ArrayList<>(List.of("ssh"));
        for (String argument : arguments) {
            words.add(ShellWords.quote(argument));
        }
        if (settings.port() != 22) {
            words.add("-p");
            words.add(Integer.toString(settings.port()));
        }
        if (settings.user().matches(".*[\\\\$].*")) {
            // Recent OpenSSH versions accept Windows domain users only as a configuration option.
            words.addAll(List.of("-o", ShellWords.quote("User=" + settings.user())));
            words.add(ShellWords.quote(settings.alias()));
        } else {
            // Use the alias, because Host blocks may match on it.
            words.add(ShellWords.quote(settings.user() + "@" + settings.alias()));
        }
        return String.join(" ", words);
    }

    /** Returns the failure for an unsupported route in the ssh configuration. */
    Failure unsupportedRoute(String route) {
        return failure(SshReason.CONFIGURATION)
                .why("unsupported ssh configuration: " + route)
                .help("correct the route, or the names in the inventory");
    }

    /** Returns the failure for a ProxyCommand that did not establish a connection. */
    Failure proxyCommand(String command, List<String> stderr) {
        return failure(SshReason.NO_ROUTE)
                .why("ProxyCommand failed: " + command + (stderr.isEmpty() ? "" : ": " + stderr.getLast()))
                .help("try: " + sshCommand())
                .evidence(stderr);
    }

    Failure unresolved() {
        String family = switch (settings.source().family()) {
            case ANY -> "";
            case IPV4 -> "IPv4 ";
            case IPV6 -> "IPv6 ";
        };
        return failure(SshReason.UNRESOLVED_NAME)
                .why("the name "
                        + settings.address()
                        + " has no "
                        + family
                        + "address"
                        + (family.isEmpty() ? "" : ", which AddressFamily requires"))
                .help("getent ahosts "
                        + ShellWords.quote(settings.address())
                        + " must return an address; or set ansible_host to the IP address");
    }

    /** Returns the failure for a configured source address that does not exist on this machine. */
    Failure noSource(String reason) {
        return failure(SshReason.CONFIGURATION)
                .why("the source address in the ssh configuration does not exist on this machine: " + reason)
                .help("list the local addresses with: ip address");
    }

    Failure refused() {
        return failure(SshReason.CONNECTION_REFUSED)
                .why("connection refused: nothing is listening on port " + settings.port())
                .help("check that sshd is running on this port (ansible_port, or Port in the ssh configuration); try: "
                        + sshCommand());
    }

    Failure noAnswer(Duration limit) {
        return failure(SshReason.TIMEOUT)
                .why("no response within " + seconds(limit) + ": the host is down, or a firewall is dropping packets")
                .help("check that " + settings.address() + " is the correct address; try: " + sshCommand());
    }

    Failure noRoute(String reason) {
        SourceAddress source = settings.source();
        return failure(SshReason.NO_ROUTE)
                .why(source.equals(SourceAddress.ANY) ? reason : reason + " (" + source + ")")
                .help("check the route with: ip route get " + ShellWords.quote(settings.address()));
    }

    Failure unresponsive(Duration limit) {
        if (settings.proxyCommand().isPresent()) {
            return failure(SshReason.TIMEOUT)
                    .why("ProxyCommand did not reach an SSH server within " + seconds(limit) + ": "
                            + settings.proxyCommand().get())
                    .help("if it waits for a sign-on, raise ansible_timeout; try: " + sshCommand());
        }
        return failure(SshReason.TIMEOUT)
                .why("the port is open, but no SSH banner arrived within "
                        + seconds(limit)
                        + ": the host is hung or overloaded, or this is not an SSH server")
                .help("check the host's console; try: " + sshCommand());
    }

    Failure slowLogin(Duration limit) {
        return failure(SshReason.TIMEOUT)
                .why("authentication did not complete within " + seconds(limit))
                .help(
                        "the agent may be waiting for a confirmation, or sshd for a second factor or a DNS lookup; ansible_timeout raises the limit; try:  "
                                + sshCommand());
    }

    /** Returns the failure for a server that closed the connection before sending its SSH banner. */
    Failure withoutGreeting(String received) {
        return received.isEmpty() || received.contains("Not allowed") || received.contains("Exceeded")
                ? closed(received)
                : notSsh(received.lines().findFirst().orElse(""));
    }

    private Failure closed(String words) {
        Failure failure = words.isEmpty()
                ? failure(SshReason.CONNECTION_CLOSED).why("the server closed the connection immediately")
                : failure(SshReason.CONNECTION_CLOSED).why("the server closed the connection: " + words);
        return failure.help(
                "sshd drops connections after too many concurrent logins (MaxStartups) or failed logins (PerSourcePenalties);"
                        + " wait a minute, and check its journal for the cause");
    }

    private Failure notSsh(String words) {
        return failure(SshReason.HANDSHAKE)
                .why("not an SSH server; it sent: " + words)
                .help("check port " + settings.port() + " (ansible_port)");
    }

    Failure handshake(String reason) {
        return AlgorithmMismatch.of(reason)
                .map(mismatch -> failure(SshReason.NO_COMMON_ALGORITHM)
                        .why(mismatch.why())
                        .help(mismatch.help()))
                .orElseGet(() -> failure(SshReason.HANDSHAKE)
                        .why("the SSH handshake failed: " + reason)
                        .help("try: " + sshCommand()));
    }

    Failure connectionLost(String reason) {
        return failure(SshReason.CONNECTION_CLOSED)
                .why("the connection was lost: " + reason)
                .help("try: " + sshCommand());
    }

    Failure unreachableFromJump(String reason) {
        return failure(SshReason.NO_ROUTE)
                .why(jump.orElse("the jump host") + " cannot reach it: " + reason)
                .help(
                        reason.contains("prohibited")
                                ? "AllowTcpForwarding must be yes in the sshd_config of the jump host"
                                : "check that the jump host can reach port "
                                        + settings.port()
                                        + " on "
                                        + settings.address());
    }

    /** Adds a note that the ssh configuration, which may define the route, was not read. */
    static Failure withoutClient(Failure failure) {
        return failure.why(failure.why()
                + "; your ssh configuration was not read because ssh (openssh-client) is not installed on this"
                + " machine");
    }

    /** Returns the failure for a host whose jump host could not be reached or logged in to. */
    static Failure jumpFailed(String name, String jump, Failure failure) {
        return Failure.of(Failure.Kind.UNREACHABLE, "cannot connect to " + name + " through its jump host " + jump)
                .why(failure.getMessage())
                .help(failure.is(SshReason.PASSWORD_REQUIRED) ? JUMP_LOGIN_HELP : failure.help())
                .evidence(failure.evidence())
                .cause(failure);
    }

    /**
     * Returns the failure for a connected host that has stopped responding.
     *
     * @param name the target host, which differs from the unresponsive host if a jump host stopped responding
     */
    public static Failure unresponsive(String name, SshConnection unresponsive, Exception cause) {
        String unresponsiveName = unresponsive.target().name();
        return Failure.of(
                        Failure.Kind.UNREACHABLE,
                        unresponsiveName.equals(name)
                                ? name + " stopped responding"
                                : "cannot reach " + name + ": its jump host " + unresponsiveName
                                        + " stopped responding")
                .reason(SshReason.TIMEOUT)
                .why(unresponsiveName + " responded earlier in this run; it is now hung, or the network is down")
                .help("check the console of " + unresponsiveName + "; try: " + unresponsive.sshCommand())
                .cause(cause);
    }

    Failure changed(PublicKeyBlob presented, List<KnownHost> known) {
        List<String> evidence = new ArrayList<>();
        evidence.add("received: " + presented);
        for (KnownHost line : known) {
            evidence.add("expected: " + line.key() + "  (" + line.at() + ")");
        }
        KnownHost first = known.stream()
                .filter(l -> Optional.of(l.type()).equals(presented.type()))
                .findFirst()
                .orElse(known.get(0));
        return failure(SshReason.HOST_KEY)
                .why("its host key has changed: it presented "
                        + presented.fingerprint()
                        + ", but "
                        + first.at()
                        + " has "
                        + first.key().fingerprint() + ignoredVariable())
                .help("if the host was reinstalled: "
                        + (first.file().equals(KnownHostsCommand.SOURCE)
                                ? "update the source that KnownHostsCommand reads"
                                : "ssh-keygen -R "
                                        + ShellWords.quote(nameIn(first))
                                        + " -f "
                                        + ShellWords.quote(first.file().toString())
                                        + "; then "
                                        + addKeyCommand(presented))
                        + ". If not, someone may be intercepting the connection")
                .evidence(evidence);
    }

    /** Returns the host name under which {@code ssh-keygen -R} finds the entry. */
    private String nameIn(KnownHost line) {
        KnownHosts.HostName host = settings.knownAs();
        return line.isFor(host.withPort()) ? host.withPort() : host.name();
    }

    /**
     * @param certificateProblem why the host's certificate was rejected; empty if it presented none
     */
    Failure unknown(PublicKeyBlob presented, Optional<String> certificateProblem) {

        return failure(SshReason.HOST_KEY)
                .why(unknownKey(certificateProblem))
                .help("if "
                        + presented.fingerprint()
                        + " is correct (ssh-keygen -lf /etc/ssh/ssh_host_"
                        + shortType(presented)
                        + "_key.pub on the host): "
                        + addKeyCommand(presented))
                .evidence(List.of("received: " + presented));
    }

    String unknownKey(Optional<String> certificateProblem) {
        List<Path> files = settings.knownHosts();
        return "its host key is unknown: no entry for "
                + settings.knownAs().withPort()
                + " in "
                + (files.isEmpty() ? "any file" : join(files))
                + certificateProblem
                        .map(d -> "; its certificate was rejected: " + d)
                        .orElse("") + ignoredVariable();
    }

    /** Returns a remark for a user who has turned off Ansible's check of host keys, and may expect the same here. */
    String ignoredVariable() {
        return Stream.of("ANSIBLE_HOST_KEY_CHECKING", "ANSIBLE_SSH_HOST_KEY_CHECKING")
                .filter(variable ->
                        environment.getOrDefault(variable, "").strip().matches("(?i)n|no|off|0|0\\.0|false|f"))
                .findFirst()
                .map(variable ->
                        ". Rappel ignores " + variable + ", but honours StrictHostKeyChecking in ~/.ssh/config")
                .orElse("");
    }

    /** Returns the command that adds the host's key to known_hosts. */
    private String addKeyCommand(PublicKeyBlob presented) {
        if (jump.isPresent()
                || !settings.jumps().isEmpty()
                || settings.proxyCommand().isPresent()
                || settings.hostKeyAlias().isPresent()
                || settings.userKnownHosts().isEmpty()) {
            return sshCommand() + " once, and answer yes";
        }
        return "ssh-keyscan -t "
                + shortType(presented)
                + (settings.port() == 22 ? " " : " -p " + settings.port() + " ")
                + ShellWords.quote(settings.address())
                + " >> "
                + ShellWords.quote(settings.userKnownHosts().get(0).toString());
    }

    private static String shortType(PublicKeyBlob key) {
        String type = key.type().orElse("");
        return type.startsWith("ecdsa") ? "ecdsa" : type.equals("ssh-rsa") ? "rsa" : "ed25519";
    }

    private static String join(List<Path> files) {
        return String.join(", ", files.stream().map(Path::toString).toList());
    }

    /** Returns the failure for known host keys that could not be read. */
    Failure unchecked(Failure cause) {
        return failure(SshReason.HOST_KEY)
                .why("its host key cannot be verified: " + cause.what() + "; " + cause.why())
                .help("try: " + sshCommand())
                .cause(cause);
    }

    Failure unreadable(Path revoked, Exception cause) {
        return failure(SshReason.HOST_KEY)
                .why("cannot read the RevokedHostKeys file "
                        + revoked
                        + ", so no host key can be trusted: "
                        + cause.getMessage())
                .help("fix that file, or the RevokedHostKeys line in the ssh configuration")
                .cause(cause);
    }

    /**
     * @param by the file or entry that revokes the key
     */
    Failure revoked(PublicKeyBlob presented, String by) {
        return failure(SshReason.HOST_KEY)
                .why("its host key " + presented.fingerprint() + " is revoked by " + by)
                .help("generate a new host key; a revoked key is never accepted")
                .evidence(List.of("received: " + presented));
    }

    /**
     * Returns the failure for a rejected login.
     *
     * @param tried the credentials offered
     * @param allowed the methods that the host allows
     * @param partly whether the host reported partial success
     * @param left the number of keys not tried
     */
    Failure denied(List<String> tried, Collection<String> allowed, Keyring keys, boolean partly, int left) {
        List<String> evidence = new ArrayList<>();
        tried.forEach(t -> evidence.add("refused: " + t));
        keys.locked().forEach(f -> evidence.add("needs a passphrase: " + f));
        evidence.addAll(keys.notes());
        String why = tried.isEmpty()
                ? "no key is available to log in as " + settings.user()
                : "user " + settings.user() + " was denied with " + String.join(", ", tried);
        if (partly) {
            why += "; the host accepted it, but requires a second authentication method";
        } else if (!allowed.isEmpty()) {
            why += "; the host allows " + String.join(", ", allowed);
        }
        if (left > 0) {
            why += "; skipped after reaching the host's limit on authentication attempts: " + left
                    + (left == 1 ? " key" : " keys");
        }
        List<String> expired = invalidCertificates(tried, keys);
        for (String note :
                Stream.concat(expired.stream(), keys.notes().stream()).toList()) {
            why += "; " + note;
        }
        boolean wantsPassword =
                !tried.contains(PASSWORD) && (partly || !(allowed.isEmpty() || allowed.contains("publickey")));
        return failure(expired.isEmpty() && wantsPassword ? SshReason.PASSWORD_REQUIRED : SshReason.LOGIN_DENIED)
                .why(why)
                .help(
                        !expired.isEmpty()
                                ? SIGN_AGAIN_HELP
                                : wantsPassword
                                        ? PASSWORD_HELP + (allowed.contains("password") ? "" : "; " + CODE_HELP)
                                        : left > 0 ? SPECIFY_KEY_HELP : loginHelp(keys, tried))
                .evidence(evidence);
    }

    static final String SIGN_AGAIN_HELP = "have your CA sign the key again";

    static final String PASSWORD_HELP = "use -k to prompt for a password, or set ansible_password";

    static final String CODE_HELP =
            "to enter a one-time code, run in a terminal with -e " + SshTransport.VARIABLE + "=ssh";

    private static final String JUMP_LOGIN_HELP =
            "run in a terminal; or log in to the jump host first, and keep the connection open for Rappel to reuse (ControlMaster and ControlPersist in your ssh configuration)";

    private static final String SPECIFY_KEY_HELP =
            "specify the key that the host accepts: ansible_ssh_private_key_file, or IdentityFile with IdentitiesOnly"
                    + " in the ssh configuration; for an agent key, give its .pub file";

    /** Describes the offered certificates that are expired or not yet valid. */
    static List<String> invalidCertificates(List<String> tried, Keyring keys) {
        return keys.offered().stream()
                .filter(c -> tried.contains(c.name()))
                .flatMap(c -> CertificateValidity.problem(c.publicKey()).map(d -> c.name() + ": " + d).stream())
                .toList();
    }

    private String loginHelp(Keyring keys, List<String> tried) {
        if (!keys.locked().isEmpty()) {
            return "ssh-add " + ShellWords.quote(keys.locked().get(0).toString());
        }
        List<Path> existing =
                settings.identityFiles().stream().filter(Files::exists).toList();
        Optional<Path> device = existing.stream()
                .filter(f -> !tried.contains(f.toString()))
                .filter(PrivateKeyFiles::isSecurityKey)
                .findFirst();
        if (device.isPresent()) {
            return "ssh-add " + ShellWords.quote(device.get().toString());
        }
        Optional<Path> key = existing.stream().filter(f -> !keys.isUnusable(f)).findFirst();
        if (key.isEmpty() && !existing.isEmpty()) {
            return "fix " + existing.getFirst() + ", or set ansible_ssh_private_key_file to another key";
        } else if (key.isEmpty()) {
            return settings.identityFiles().size() == 1
                    ? "set ansible_ssh_private_key_file to an existing key"
                    : "set ansible_ssh_private_key_file, or generate a key: ssh-keygen -t ed25519";
        }
        List<String> words =
                new ArrayList<>(List.of("ssh-copy-id", "-i", key.get().toString()));
        if (settings.port() != 22) {
            words.addAll(List.of("-p", Integer.toString(settings.port())));
        }
        jump.ifPresent(j -> words.addAll(List.of("-o", "ProxyJump=" + j)));
        words.add(settings.user() + "@" + settings.address());
        return ShellWords.join(words) + ", or set ansible_user to another user";
    }

    private static String seconds(Duration time) {
        return Math.max(1, time.plusMillis(500).toSeconds()) + " s";
    }
}
