package dev.rappel.engine.ssh;

import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains why a host cannot be connected to, and how to solve that.
 *
 * @param name the host's name in the inventory
 * @param jump the host that is gone through, if any
 * @param arguments words for ssh that lead there
 */
record ConnectFailureExplainer(
        String name, SshSettings settings, Optional<String> jump, List<String> arguments) {
    /** The name of the password among the login methods that were tried. */
    static final String PASSWORD = "the password";

    private Failure failure(SshReason reason) {
        return Failure.of(
                        Failure.Kind.UNREACHABLE,
                        "cannot connect to "
                                + name
                                + " ("
                                + settings.where()
                                + jump.map(j -> ", through " + j).orElse("")
                                + ")")
                .reason(reason);
    }

    /** A command that shows the same with OpenSSH. */
    String byHand() {
        List<String> words = new ArrayList<>(List.of("ssh"));
        for (String argument : arguments) {
            words.add(quoted(argument));
        }
        if (settings.port() != 22) {
            words.add("-p");
            words.add(Integer.toString(settings.port()));
        }
        if (settings.user().matches(".*[\\\\$].*")) {
            // Newer ones take such a user, as a Windows domain has, from their configuration only.
            words.addAll(List.of("-o", quoted("User=" + settings.user())));
            words.add(quoted(settings.alias()));
        } else {
            // The alias, because the configuration may hang on it.
            words.add(quoted(settings.user() + "@" + settings.alias()));
        }
        return String.join(" ", words);
    }

    static String quoted(String word) {
        return word.matches("[A-Za-z0-9_@%+=:,./~-]+")
                ? word
                : "'" + word.replace("'", "'\\''") + "'";
    }

    /** The ssh configuration names a way that is not followed. */
    Failure notFollowed(String way) {
        return failure(SshReason.CONFIGURATION)
                .why("the ssh configuration needs something that is not supported: " + way)
                .help("use ProxyJump, or a ProxyCommand without ProxyUseFdpass");
    }

    /** The command that is to lead there did not. */
    Failure proxyCommand(String command, List<String> complaints) {
        return failure(SshReason.NO_ROUTE)
                .why(
                        "the command that leads there failed: "
                                + command
                                + (complaints.isEmpty() ? "" : ": " + complaints.getLast()))
                .help("try: " + byHand())
                .evidence(complaints);
    }

    Failure unresolved() {
        String family =
                switch (settings.source().family()) {
                    case ANY -> "";
                    case IPV4 -> "IPv4 ";
                    case IPV6 -> "IPv6 ";
                };
        return failure(SshReason.UNRESOLVED_NAME)
                .why(
                        "the name "
                                + settings.address()
                                + " has no "
                                + family
                                + "address"
                                + (family.isEmpty() ? "" : ", as AddressFamily wants it"))
                .help(
                        "getent ahosts "
                                + quoted(settings.address())
                                + " must find one; or set ansible_host to the address");
    }

    /** This machine does not have the address that the connection is to come from. */
    Failure noSource(String reason) {
        return failure(SshReason.CONFIGURATION)
                .why(
                        "the ssh configuration names an address that this machine does not have: "
                                + reason)
                .help("ip address shows those that it has");
    }

    Failure refused() {
        return failure(SshReason.CONNECTION_REFUSED)
                .why("connection refused: nothing listens on port " + settings.port() + " there")
                .help("is sshd running, and is it this port (ansible_port)? Try: " + byHand());
    }

    Failure noAnswer(Duration limit) {
        return failure(SshReason.TIMEOUT)
                .why(
                        "no answer within "
                                + seconds(limit)
                                + ": the host is down, or a firewall drops what is sent")
                .help("is " + settings.address() + " the right address? Try: " + byHand());
    }

    Failure noRoute(String reason) {
        SourceAddress source = settings.source();
        return failure(SshReason.NO_ROUTE)
                .why(source.equals(SourceAddress.ANY) ? reason : reason + " (" + source + ")")
                .help(
                        "ip route get "
                                + quoted(settings.address())
                                + " shows the way that is tried");
    }

    Failure silent(Duration limit) {
        return failure(SshReason.TIMEOUT)
                .why(
                        "the port is open, but nothing was sent within "
                                + seconds(limit)
                                + ": the host hangs, is overloaded, or this is not SSH")
                .help("look at the host's console; try: " + byHand());
    }

    Failure slowLogin(Duration limit) {
        return failure(SshReason.TIMEOUT)
                .why("the login did not end within " + seconds(limit))
                .help(
                        "is the agent waiting for a confirmation, or the host for a name server?"
                                + " Try: "
                                + byHand());
    }

    /** The other side hung up before it greeted. */
    Failure closed(String words) {
        Failure failure =
                words.isEmpty()
                        ? failure(SshReason.CONNECTION_CLOSED)
                                .why("the other side closed the connection at once")
                        : failure(SshReason.CONNECTION_CLOSED)
                                .why("the other side closed the connection: " + words);
        return failure.help(
                "sshd does so when too many log in at once (MaxStartups) or after failed logins"
                        + " (PerSourcePenalties): wait a minute; its journal says which");
    }

    Failure notSsh(String words) {
        return failure(SshReason.HANDSHAKE)
                .why("what answers there is not SSH; it says: " + words)
                .help("check port " + settings.port() + " (ansible_port)");
    }

    Failure handshake(String reason) {
        return AlgorithmMismatch.of(reason)
                .map(no -> failure(SshReason.HANDSHAKE).why(no.why()).help(no.help()))
                .orElseGet(() ->
                        failure(SshReason.HANDSHAKE)
                                .why("the SSH handshake failed: " + reason)
                                .help("try: " + byHand()));
    }

    Failure broke(String reason) {
        return failure(SshReason.CONNECTION_CLOSED)
                .why("the connection broke: " + reason)
                .help("try: " + byHand());
    }

    Failure notThrough(String reason) {
        return failure(SshReason.NO_ROUTE)
                .why(jump.orElse("the jump host") + " cannot reach it: " + reason)
                .help(
                        reason.contains("prohibited")
                                ? "AllowTcpForwarding must be yes in the sshd_config of the jump host"
                                : "on the jump host, port "
                                        + settings.port()
                                        + " of "
                                        + settings.address()
                                        + " must be reachable");
    }

    /** The configuration may say how to get there. */
    static Failure withoutClient(Failure failure) {
        return failure.why(
                failure.why()
                        + "; your ssh configuration was not read, because there is no ssh program"
                        + " (openssh-client) on this machine");
    }

    /** A jump host itself cannot be reached. */
    static Failure jumpFailed(String name, String jump, Failure failure) {
        return Failure.of(
                        Failure.Kind.UNREACHABLE,
                        "cannot connect to " + name + " through its jump host " + jump)
                .why(failure.getMessage())
                .help(failure.is(SshReason.PASSWORD_REQUIRED) ? LOG_IN_FIRST : failure.help())
                .evidence(failure.evidence())
                .cause(failure);
    }

    /**
     * A host that was logged in to answers no more.
     *
     * @param name the host that is worked on; the silent one may be a jump host in front of it
     */
    static Failure silent(String name, SshConnection silent, Exception seen) {
        String itself = silent.target().name();
        return Failure.of(
                        Failure.Kind.UNREACHABLE,
                        itself.equals(name)
                                ? name + " does not answer any more"
                                : "cannot reach "
                                        + name
                                        + ": its jump host "
                                        + itself
                                        + " does not answer any more")
                .reason(SshReason.TIMEOUT)
                .why(itself + " answered earlier in this run: it hangs now, or the network is down")
                .help("look at the console of " + itself + "; try: " + silent.byHand())
                .cause(seen);
    }

    Failure changed(PublicKeyBlob shown, List<KnownHost> known) {
        List<String> evidence = new ArrayList<>();
        evidence.add("shown:    " + shown);
        for (KnownHost line : known) {
            evidence.add("expected: " + line.key() + "  (" + line.at() + ")");
        }
        KnownHost first =
                known.stream()
                        .filter(l -> Optional.of(l.type()).equals(shown.type()))
                        .findFirst()
                        .orElse(known.get(0));
        return failure(SshReason.HOST_KEY)
                .why(
                        "its host key has changed: it shows "
                                + shown.fingerprint()
                                + ", but "
                                + first.at()
                                + " has "
                                + first.key().fingerprint())
                .help(
                        "if the host was reinstalled: "
                                + (first.file().equals(KnownHostsCommand.SOURCE)
                                        ? "correct it where that command looks"
                                        : "ssh-keygen -R "
                                                + quoted(nameIn(first))
                                                + " -f "
                                                + quoted(first.file().toString())
                                                + "; then "
                                                + learn(shown))
                                + ". If not, somebody may be intercepting the connection")
                .evidence(evidence);
    }

    /** The name under which ssh-keygen finds the line. */
    private String nameIn(KnownHost line) {
        KnownHosts.HostName host = settings.knownAs();
        return line.isFor(host.withPort()) ? host.withPort() : host.name();
    }

    /**
     * @param doubt why the certificate that came with the key does not count; empty where none came
     */
    Failure unknown(PublicKeyBlob shown, Optional<String> doubt) {
        List<Path> files = settings.knownHosts();
        return failure(SshReason.HOST_KEY)
                .why(
                        "its host key is not known: no line for "
                                + settings.knownAs().withPort()
                                + " in "
                                + (files.isEmpty() ? "any file" : join(files))
                                + doubt.map(d -> "; its certificate is not accepted: " + d)
                                        .orElse(""))
                .help(
                        "if "
                                + shown.fingerprint()
                                + " is the right one (ssh-keygen -lf /etc/ssh/ssh_host_"
                                + shortType(shown)
                                + "_key.pub on the host): "
                                + learn(shown))
                .evidence(List.of("shown: " + shown));
    }

    /** The command that writes a host's key down. */
    private String learn(PublicKeyBlob shown) {
        if (jump.isPresent()
                || settings.hostKeyAlias().isPresent()
                || settings.userKnownHosts().isEmpty()) {
            return byHand() + " once, and answer yes";
        }
        return "ssh-keyscan -t "
                + shortType(shown)
                + (settings.port() == 22 ? " " : " -p " + settings.port() + " ")
                + quoted(settings.address())
                + " >> "
                + quoted(settings.userKnownHosts().get(0).toString());
    }

    private static String shortType(PublicKeyBlob key) {
        String type = key.type().orElse("");
        return type.startsWith("ecdsa") ? "ecdsa" : type.equals("ssh-rsa") ? "rsa" : "ed25519";
    }

    private static String join(List<Path> files) {
        return String.join(", ", files.stream().map(Path::toString).toList());
    }

    /** The failure for a host whose known keys could not be read. */
    Failure unchecked(Failure cause) {
        return failure(SshReason.HOST_KEY)
                .why("its host key cannot be checked: " + cause.what() + "; " + cause.why())
                .help("try: " + byHand())
                .cause(cause);
    }

    Failure unreadable(Path revoked, Exception cause) {
        return failure(SshReason.HOST_KEY)
                .why(
                        "RevokedHostKeys names "
                                + revoked
                                + ", which cannot be read, so that no key can be trusted: "
                                + cause.getMessage())
                .help("fix that file, or the line in the ssh configuration")
                .cause(cause);
    }

    /**
     * @param by where it is listed
     */
    Failure revoked(PublicKeyBlob shown, String by) {
        return failure(SshReason.HOST_KEY)
                .why("its host key " + shown.fingerprint() + " is revoked by " + by)
                .help("give the host a new key; a revoked one is never accepted")
                .evidence(List.of("shown: " + shown));
    }

    /**
     * The host does not let the user in.
     *
     * @param tried what was offered
     * @param allowed the methods that the host allows
     * @param partly whether something was accepted, but more is wanted
     * @param left how many keys were not offered any more
     */
    Failure denied(
            List<String> tried,
            Collection<String> allowed,
            Keyring keys,
            boolean partly,
            int left) {
        List<String> evidence = new ArrayList<>();
        tried.forEach(t -> evidence.add("refused: " + t));
        keys.locked().forEach(f -> evidence.add("needs a passphrase: " + f));
        evidence.addAll(keys.notes());
        String why =
                tried.isEmpty()
                        ? "there is no key to log in with as " + settings.user()
                        : "user "
                                + settings.user()
                                + " is refused with "
                                + String.join(", ", tried);
        if (partly) {
            why += "; the host accepts that, but wants a second login method";
        } else if (!allowed.isEmpty()) {
            why += "; the host allows " + String.join(", ", allowed);
            if (allowed.contains("gssapi-with-mic")) {
                why += " (tickets of Kerberos are not used)";
            }
        }
        if (left > 0) {
            why +=
                    "; not tried, because the host allows no more attempts: "
                            + left
                            + (left == 1 ? " key" : " keys");
        }
        List<String> late = outdated(tried, keys);
        for (String note : Stream.concat(late.stream(), keys.notes().stream()).toList()) {
            why += "; " + note;
        }
        boolean wantsPassword =
                !tried.contains(PASSWORD)
                        && (partly || !(allowed.isEmpty() || allowed.contains("publickey")));
        return failure(
                        late.isEmpty() && wantsPassword
                                ? SshReason.PASSWORD_REQUIRED
                                : SshReason.LOGIN_DENIED)
                .why(why)
                .help(
                        !late.isEmpty()
                                ? "have the key signed again by your certificate authority"
                                : wantsPassword
                                        ? PASSWORD_HELP
                                                + (allowed.contains("password") ? "" : CODE_HELP)
                                        : left > 0 ? NAME_KEY : mendLogin(keys, tried))
                .evidence(evidence);
    }

    private static final String PASSWORD_HELP =
            "-k asks for a password; ansible_password may hold one";

    private static final String CODE_HELP =
            "; for one-time codes, let this user in with a key alone (AuthenticationMethods in the"
                    + " host's sshd_config)";

    private static final String LOG_IN_FIRST =
            "a jump host gets keys only: log in to it yourself first and keep that connection open"
                    + " (ControlMaster and ControlPersist in your ssh configuration); it is used then";

    private static final String NAME_KEY =
            "name the one key that the host knows: ansible_ssh_private_key_file, or IdentityFile with"
                    + " IdentitiesOnly in the ssh configuration; for a key of the agent its .pub file will"
                    + " do";

    /** The certificates among what was tried that are not valid now. */
    private static List<String> outdated(List<String> tried, Keyring keys) {
        return keys.offered().stream()
                .filter(c -> tried.contains(c.name()))
                .flatMap(c ->
                        CertificateValidity.doubt(c.shown()).map(d -> c.name() + ": " + d).stream())
                .toList();
    }

    private String mendLogin(Keyring keys, List<String> tried) {
        if (!keys.locked().isEmpty()) {
            return "ssh-add " + quoted(keys.locked().get(0).toString());
        }
        List<Path> there = settings.identityFiles().stream().filter(Files::exists).toList();
        Optional<Path> device =
                there.stream()
                        .filter(f -> !tried.contains(f.toString()))
                        .filter(PrivateKeyFiles::isOfSecurityKey)
                        .findFirst();
        if (device.isPresent()) {
            return "ssh-add " + quoted(device.get().toString());
        }
        Optional<Path> key = there.stream().filter(f -> !keys.objectsTo(f)).findFirst();
        if (key.isEmpty() && !there.isEmpty()) {
            return "mend "
                    + there.getFirst()
                    + ", or name another key: ansible_ssh_private_key_file";
        } else if (key.isEmpty()) {
            return settings.identityFiles().size() == 1
                    ? "name a key that is there: ansible_ssh_private_key_file"
                    : "name a key with ansible_ssh_private_key_file, or make one: ssh-keygen -t"
                            + " ed25519";
        }
        List<String> words = new ArrayList<>(List.of("ssh-copy-id", "-i", key.get().toString()));
        if (settings.port() != 22) {
            words.addAll(List.of("-p", Integer.toString(settings.port())));
        }
        jump.ifPresent(j -> words.addAll(List.of("-o", "ProxyJump=" + j)));
        words.add(settings.user() + "@" + settings.address());
        return String.join(" ", words.stream().map(ConnectFailureExplainer::quoted).toList())
                + ", or another user: ansible_user";
    }

    private static String seconds(Duration time) {
        return Math.max(1, time.plusMillis(500).toSeconds()) + " s";
    }
}
