package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.KnownHostsCommand;
import dev.rappel.engine.ssh.config.LoginConsole;
import dev.rappel.engine.ssh.config.SignOnOutput;
import dev.rappel.engine.ssh.config.SshSettings;
import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.ssh.keys.KnownHosts;
import dev.rappel.engine.ssh.keys.LoginKey;
import dev.rappel.engine.ssh.keys.PrivateKeyFiles;
import dev.rappel.engine.ssh.keys.PublicKeyBlob;
import dev.rappel.engine.ssh.keys.SshAlgorithms;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Logs in with the built-in client. Its logins share the loaded keys and {@code known_hosts} files. Thread-safe. */
final class SshjClient {
    /**
     * The maximum number of connections per login, with both transports together. Each denied one incurs a 5 s penalty, and the
     * host blocks this machine once the penalties exceed 15 s (PerSourcePenalties, OpenSSH 9.8 and later).
     */
    static final int MAX_CONNECTIONS = 3;

    /** sshd allows six authentication attempts by default, and a password needs one. */
    private static final int MAX_KEYS_BEFORE_PASSWORD = 5;

    /** How a login has ended, if the host's key was accepted. */
    sealed interface Outcome {}

    record LoggedIn(SshConnection connection) implements Outcome {}

    /**
     * @param allowed the methods with which the host would have continued
     * @param needsFactor whether the host wants a further method, or has asked for something other than a password
     * @param refused the keys that the host has refused
     */
    record Denied(
            Failure failure,
            Collection<String> allowed,
            boolean needsFactor,
            boolean sentPassword,
            Set<PublicKeyBlob> refused,
            int connections)
            implements Outcome {}

    private final PrivateKeyFiles keys;
    private final LoginConsole console;
    private final Map<List<Path>, KnownHosts> known = new ConcurrentHashMap<>();
    private final Map<Object, PublicKeyBlob> acceptedKeys = new ConcurrentHashMap<>();

    SshjClient(KeyPassphraseSource passphrases, LoginConsole console) {
        this.keys = new PrivateKeyFiles(SshAlgorithms.offered(), passphrases);
        this.console = console;
    }

    /** @param limit excludes the time spent waiting for a passphrase */
    Outcome logIn(Hop hop, Duration limit) throws Failure, InterruptedException {
        Keyring ring = keyring(hop);
        if (ring.offered().isEmpty() && !ring.locked().isEmpty()) {
            ring = unlock(ring, hop);
        }
        long end = System.nanoTime() + limit.toNanos();
        List<String> tried = new ArrayList<>();
        Set<PublicKeyBlob> refused = new HashSet<>();
        for (int count = 1; ; count++) {
            // Try the password only once, because failures can lock the account.
            Optional<Value.Secret> password =
                    hop.target().password().filter(_ -> !tried.contains(ConnectFailureExplainer.PASSWORD));
            List<LoginKey> untried = untried(hop, ring, refused);
            boolean last = count == MAX_CONNECTIONS;
            // Reserve the last connection for the password, however many keys remain.
            int keyCount =
                    password.isEmpty() ? untried.size() : last ? 0 : Math.min(MAX_KEYS_BEFORE_PASSWORD, untried.size());
            ConnectAttempt attempt;
            try (SignOnOutput output = new SignOnOutput(hop.target().name(), console)) {
                attempt = new ConnectAttempt(
                        hop, SshAlgorithms.offered(hop.settings().algorithms()), known(hop.settings()), output);
                Duration left = Duration.ofNanos(Math.max(end - System.nanoTime(), 1_000_000_000L));
                Optional<SshConnection> connection = attempt.run(untried.subList(0, keyCount), password, left);
                if (connection.isPresent()) {
                    attempt.login().acceptedKey().ifPresent(key -> acceptedKeys.put(hop.account(), key));
                    return new LoggedIn(connection.get());
                }
            }
            SshLogin result = attempt.login();
            tried.addAll(result.offeredMethods());
            untried.subList(0, result.keys()).forEach(key -> refused.add(key.publicKey()));
            int untriedKeys = result.takesKeys() ? untried.size() - result.keys() : 0;
            if (result.takesKeys() && untriedKeys == 0 && !last) {
                int locked = ring.locked().size();
                long asked = System.nanoTime();
                ring = unlock(ring, hop);
                end += System.nanoTime() - asked;
                untriedKeys = locked - ring.locked().size();
            }
            if (untriedKeys <= 0 || last) {
                Optional<Failure> withheld = attempt.passwordWithheld();
                if (withheld.isPresent()) {
                    throw withheld.get();
                }
                Failure failure =
                        hop.explainer().denied(tried, result.allowed(), ring, result.hadPartialSuccess(), untriedKeys);
                return new Denied(
                        result.askedForCode() ? failure.help(ConnectFailureExplainer.CODE_HELP) : failure,
                        result.allowed(),
                        result.hadPartialSuccess() || result.askedForCode(),
                        tried.contains(ConnectFailureExplainer.PASSWORD),
                        refused,
                        count);
            }
        }
    }

    /** Whether the files or the agent now have a key or certificate that the host has not refused. */
    boolean hasNewKey(Hop hop, Denied denied) {
        return !untried(hop, keyring(hop), denied.refused()).isEmpty();
    }

    /** Describes the certificates in the files and the agent that are expired or not yet valid. */
    List<String> invalidCertificates(Hop hop) {
        Keyring ring = keyring(hop);
        return ConnectFailureExplainer.invalidCertificates(
                ring.offered().stream().map(LoginKey::name).toList(), ring);
    }

    /** A key that has worked goes first. Once an agent's many keys have used up a connection, the files do. */
    private List<LoginKey> untried(Hop hop, Keyring ring, Set<PublicKeyBlob> refused) {
        PublicKeyBlob accepted = acceptedKeys.get(hop.account());
        return ring.offered().stream()
                .filter(key -> !refused.contains(key.publicKey()))
                .sorted(Comparator.comparing((LoginKey key) -> !Objects.equals(key.publicKey(), accepted))
                        .thenComparing(
                                key -> !refused.isEmpty() && !ring.inFiles().contains(key.publicKey())))
                .toList();
    }

    private Keyring keyring(Hop hop) {
        return Keyring.of(hop.settings(), keys, hop.target().keyFile().map(hop.local()::withHome));
    }

    private Keyring unlock(Keyring ring, Hop hop) throws InterruptedException {
        for (Path file : ring.locked()) {
            keys.unlock(file);
        }
        return keyring(hop);
    }

    /**
     * Returns a loader for the known host keys. The files are reread for each connection that may
     * add entries (FreeIPA's proxy command does), and cached otherwise.
     */
    private HostKeyCheck.KnownKeys known(SshSettings settings) {
        boolean fixed = settings.strictness() == SshSettings.Strictness.STRICT
                && settings.proxyCommand().isEmpty();
        return presented -> {
            KnownHosts files = fixed
                    ? known.computeIfAbsent(settings.knownHosts(), KnownHosts::read)
                    : KnownHosts.read(settings.knownHosts());
            Optional<KnownHostsCommand> command = settings.knownHostsCommand();
            return command.isPresent() ? files.and(command.get().ask(settings.knownAs(), presented)) : files;
        };
    }
}
