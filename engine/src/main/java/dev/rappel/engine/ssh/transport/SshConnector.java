package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.JumpHost;
import dev.rappel.engine.ssh.config.KnownHostsCommand;
import dev.rappel.engine.ssh.config.LocalUserAndHost;
import dev.rappel.engine.ssh.config.SshConfigQuery;
import dev.rappel.engine.ssh.config.SshSettings;
import dev.rappel.engine.ssh.config.SshTarget;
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
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import net.schmizz.sshj.Config;
import org.jspecify.annotations.Nullable;

/**
 * Opens the connections of a run. The connections share one configuration, the loaded keys and {@code known_hosts}
 * files, and one connection per jump host.
 */
public final class SshConnector implements ConnectionFactory, AutoCloseable {
    /**
     * The maximum number of keys offered per connection. sshd allows six authentication attempts by default, and one
     * is reserved for a password.
     */
    private static final int MAX_KEYS_PER_CONNECTION = 5;

    /**
     * The maximum number of connections per login. Each unauthenticated connection incurs a 5 s penalty, and the host
     * blocks this client once the penalties reach 15 s (PerSourcePenalties, OpenSSH 9.8 and later).
     */
    private static final int MAX_LOGIN_ATTEMPTS = 3;

    private static final Duration FAILURE_CACHE_TTL = Duration.ofSeconds(5);

    private final Config config = SshAlgorithms.offered();
    private final LocalUserAndHost local;
    private final SshConfigQuery reader;
    private final PrivateKeyFiles keys;
    private final ConcurrentHashMap<List<Path>, KnownHosts> known = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, Jump> jumps = new ConcurrentHashMap<>();

    /** The shared connection to a jump host, or its most recent failure. */
    private static final class Jump {
        private final ReentrantLock lock = new ReentrantLock();
        private @Nullable SshConnection connection;
        private boolean refusesUs;
        private @Nullable Failure failure;
        private long failedAt;
    }

    public SshConnector(KeyPassphraseSource passphrases) {
        this(passphrases, LocalUserAndHost.ofThisProcess(), Path.of("/etc/ssh"));
    }

    SshConnector(KeyPassphraseSource passphrases, LocalUserAndHost local, Path systemDirectory) {

        this.local = local;
        this.reader = new SshConfigQuery(local, systemDirectory);
        this.keys = new PrivateKeyFiles(config, passphrases);
    }

    @Override
    public SshConnection connect(SshTarget target, Duration deadline) throws Failure, InterruptedException {
        long end = System.nanoTime() + deadline.toNanos();
        try {
            SshSettings settings = settings(target);
            return logIn(target, settings, route(target, settings, end), end);
        } catch (Failure e) {
            throw reader.leftUnread() ? ConnectFailureExplainer.withoutClient(e) : e;
        }
    }

    private SshSettings settings(SshTarget target) throws Failure, InterruptedException {
        if (target.address().startsWith("-") || target.address().isBlank()) {
            throw Failure.of(
                            Failure.Kind.UNREACHABLE,
                            "cannot connect to "
                                    + target.name()
                                    + ": \""
                                    + target.address()
                                    + "\" is not a valid address")
                    .reason(SshReason.CONFIGURATION)
                    .help("set ansible_host");
        }
        return reader.read(new SshConfigQuery.Query(
                target.address(), target.port(), target.user(), target.keyFile(), target.arguments()));
    }

    private Route route(SshTarget target, SshSettings settings, long end) throws Failure, InterruptedException {
        if (settings.unsupportedRoute().isPresent()) {
            throw explainer(target, settings, Optional.empty())
                    .unsupportedRoute(settings.unsupportedRoute().get());
        }
        if (settings.jumps().isEmpty()) {
            return Route.of(settings);
        }
        return through(target, settings, settings.jumps(), target.arguments(), new LinkedHashSet<>(), end);
    }

    /**
     * Returns the route through the last host of a jump chain.
     *
     * @param next the settings of the host to reach through that jump host
     */
    private Route through(
            SshTarget target,
            SshSettings next,
            List<JumpHost> chain,
            List<String> arguments,
            Set<String> visited,
            long end)
            throws Failure, InterruptedException {
        JumpHost last = chain.get(chain.size() - 1);
        if (!visited.add(last.host() + ":" + last.port()) || visited.size() > 8) {
            throw Failure.of(
                            Failure.Kind.UNREACHABLE,
                            "cannot connect to " + target.name() + ": its jump hosts form a loop")
                    .reason(SshReason.CONFIGURATION)
                    .why(String.join(" -> ", visited) + " -> " + last.host())
                    .help("check ProxyJump in the ssh configuration");
        }
        List<String> hopArguments = new ArrayList<>(configFileArguments(arguments));
        hopArguments.addAll(last.arguments());
        SshTarget hop = new SshTarget(
                last.host(),
                last.host(),
                last.port(),
                last.user(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                hopArguments,
                target.timeout());
        List<JumpHost> before = chain.subList(0, chain.size() - 1);
        SshSettings settings;
        try {
            settings = settings(hop);
            if (before.isEmpty()) {
                if (settings.unsupportedRoute().isPresent()) {
                    throw explainer(hop, settings, Optional.empty())
                            .unsupportedRoute(settings.unsupportedRoute().get());
                }
                // A ProxyJump under "Host *" would route the jump host through itself.
                List<JumpHost> own =
                        settings.jumps().stream().noneMatch(j -> j.host().equals(last.host()))
                                ? settings.jumps()
                                : List.of();
                before = own;
            }
        } catch (Failure e) {
            throw ConnectFailureExplainer.jumpFailed(target.name(), last.host(), e);
        }
        // A failure of an earlier hop already names the target and that hop.
        Route route =
                before.isEmpty() ? Route.of(settings) : through(target, settings, before, arguments, visited, end);
        StringBuilder key = new StringBuilder(String.join(" ", hopArguments));
        for (JumpHost jump : before) {
            key.append('|').append(jump.key());
        }
        key.append('|').append(last.key());
        try {
            return shared(key.toString(), hop, settings, route, next, end);
        } catch (Failure e) {
            throw ConnectFailureExplainer.jumpFailed(target.name(), last.host(), e);
        }
    }

    /**
     * Returns the arguments that select the configuration file, which are the only ones that ssh passes on to each
     * hop.
     */
    private static List<String> configFileArguments(List<String> arguments) {
        List<String> kept = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            String word = arguments.get(i);
            if (word.equals("-F") && i + 1 < arguments.size()) {
                kept.add(word);
                kept.add(arguments.get(++i));
            } else if (word.startsWith("-F")) {
                kept.add(word);
            } else if (word.equals("-o")) {
                i++;
            }
        }
        return kept;
    }

    private Route shared(String key, SshTarget hop, SshSettings settings, Route route, SshSettings next, long end)
            throws Failure, InterruptedException {
        Jump jump = jumps.computeIfAbsent(key, k -> new Jump());
        jump.lock.lockInterruptibly();
        try {
            SshConnection connection = jump.connection;
            if (connection != null && connection.isAlive()) {
                return Route.through(connection);
            }
            ControlMasterConnection controlMaster = ControlMasterConnection.to(hop);
            // Avoid another failed login, which tools like fail2ban count toward a ban.
            if (jump.refusesUs && controlMaster.isOpen()) {
                return Route.by(controlMaster.proxyCommandTo(next));
            }
            Failure failure = jump.failure;
            // Fail fast, so that hundreds of hosts behind a dead jump host do not each time out.
            if (failure != null && System.nanoTime() - jump.failedAt < FAILURE_CACHE_TTL.toNanos()) {
                throw failure;
            }
            try {
                connection = logIn(hop, settings, route, end);
                jump.connection = connection;
                jump.failure = null;
                return Route.through(connection);
            } catch (Failure e) {
                jump.refusesUs = controlMaster.isOpen();
                if (jump.refusesUs) {
                    return Route.by(controlMaster.proxyCommandTo(next));
                }
                jump.failure = e;
                jump.failedAt = System.nanoTime();
                throw e;
            }
        } finally {
            jump.lock.unlock();
        }
    }

    private ConnectFailureExplainer explainer(SshTarget target, SshSettings settings, Optional<SshConnection> via) {
        return new ConnectFailureExplainer(
                target.name(), settings, via.map(w -> w.target().name()), target.arguments(), local.environment());
    }

    private SshConnection logIn(SshTarget target, SshSettings settings, Route route, long until)
            throws Failure, InterruptedException {
        ConnectFailureExplainer explainer = explainer(target, settings, route.jump());
        Optional<String> given = target.keyFile().map(local::withHome);
        // Time spent waiting for a passphrase, for this host or another with the same key, does not
        // count
        // toward the timeout.
        long asked = System.nanoTime();
        Keyring ring = Keyring.of(settings, keys, given);
        if (ring.offered().isEmpty() && !ring.locked().isEmpty()) {
            ring = unlock(ring, settings, given);
        }
        long end = until + System.nanoTime() - asked;
        List<String> tried = new ArrayList<>();
        Set<PublicKeyBlob> refused = new HashSet<>();
        for (int login = 1; ; login++) {
            // Try the password only once, because failures can lock the account.
            Optional<Value.Secret> password =
                    target.password().filter(_ -> !tried.contains(ConnectFailureExplainer.PASSWORD));
            List<LoginKey> untried = ring.offered().stream()
                    .filter(c -> !refused.contains(c.publicKey()))
                    .toList();
            boolean last = login == MAX_LOGIN_ATTEMPTS;
            // Reserve the last attempt for the password, however many keys remain.
            int keyCount = last && password.isPresent() ? 0 : Math.min(MAX_KEYS_PER_CONNECTION, untried.size());
            Duration left = Duration.ofNanos(Math.max(end - System.nanoTime(), 1_000_000_000L));
            ConnectAttempt attempt =
                    new ConnectAttempt(target, settings, route, config, local, known(settings), explainer);
            Optional<SshConnection> connection;
            try {
                connection = attempt.run(untried.subList(0, keyCount), password, left);
            } catch (Failure e) {
                Optional<SshConnection> unresponsive =
                        route.jump().isPresent() ? route.jump().get().firstUnresponsive() : Optional.empty();
                throw unresponsive.isPresent()
                        ? ConnectFailureExplainer.unresponsive(target.name(), unresponsive.get(), e)
                        : e;
            }
            if (connection.isPresent()) {
                return connection.get();
            }
            SshLogin result = attempt.login();
            tried.addAll(result.offeredMethods());
            untried.subList(0, result.keys()).forEach(c -> refused.add(c.publicKey()));
            int untriedKeys = result.takesKeys() ? untried.size() - result.keys() : 0;
            if (result.takesKeys() && untriedKeys == 0 && !last) {
                int locked = ring.locked().size();
                asked = System.nanoTime();
                ring = unlock(ring, settings, given);
                end += System.nanoTime() - asked;
                untriedKeys = locked - ring.locked().size();
            }
            if (untriedKeys == 0 || last) {
                Optional<Failure> withheld = attempt.passwordWithheld();
                if (withheld.isPresent()) {
                    throw withheld.get();
                }
                throw explainer.denied(tried, result.allowed(), ring, result.hadPartialSuccess(), untriedKeys);
            }
        }
    }

    private Keyring unlock(Keyring ring, SshSettings settings, Optional<String> given) throws InterruptedException {
        for (Path file : ring.locked()) {
            keys.unlock(file);
        }
        return Keyring.of(settings, keys, given);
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

    /** Closes the connections to jump hosts, and with them all tunneled connections. */
    @Override
    public void close() {
        for (Jump jump : jumps.values()) {
            SshConnection connection = jump.connection;
            if (connection != null) {
                connection.close();
            }
        }
    }
}
