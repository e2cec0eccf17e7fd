package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.JumpHost;
import dev.rappel.engine.ssh.config.LocalUserAndHost;
import dev.rappel.engine.ssh.config.LoginConsole;
import dev.rappel.engine.ssh.config.SshConfigQuery;
import dev.rappel.engine.ssh.config.SshSettings;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens the connections of a run. The connections share one configuration, the loaded keys and {@code known_hosts}
 * files, and one connection per jump host.
 */
public final class SshConnector implements ConnectionFactory, AutoCloseable {
    private static final Duration FAILURE_CACHE_TTL = Duration.ofSeconds(5);

    private final LocalUserAndHost local;
    private final SshConfigQuery reader;
    private final LoginConsole console;
    private final TransportChoice transports;
    private final ConcurrentHashMap<String, Jump> jumps = new ConcurrentHashMap<>();

    /** The shared connection to a jump host, or its most recent failure. */
    private static final class Jump {
        private final ReentrantLock lock = new ReentrantLock();
        private @Nullable SshConnection connection;

        /** A second connection, if the built-in client has made the first and the installed ssh needs to pass through. */
        private @Nullable SshConnection forOpenSsh;

        private boolean refusesUs;
        private @Nullable Failure failure;
        private long failedAt;

        /** Fails fast, so that hundreds of hosts do not each time out or are each denied. */
        void repeatRecentFailure() throws Failure {
            if (failure != null && System.nanoTime() - failedAt < FAILURE_CACHE_TTL.toNanos()) {
                throw failure;
            }
        }

        Failure remember(Failure e) {
            failure = e;
            failedAt = System.nanoTime();
            return e;
        }
    }

    public SshConnector(KeyPassphraseSource passphrases, LoginConsole console) {
        this.local = LocalUserAndHost.ofThisProcess();
        this.reader = new SshConfigQuery(local, Path.of("/etc/ssh"));
        this.console = console;
        this.transports = new TransportChoice(reader, passphrases, console);
    }

    @Override
    public SshConnection connect(SshTarget target, Duration deadline) throws Failure, InterruptedException {

        try {
            SshSettings settings = settings(target);
            return transports.logIn(
                    new Hop(target, settings, route(target, settings, deadline), false, local), deadline);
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
        return reader.read(target, console);
    }

    private Route route(SshTarget target, SshSettings settings, Duration limit) throws Failure, InterruptedException {
        if (settings.unsupportedRoute().isPresent()) {
            throw explainer(target, settings)
                    .unsupportedRoute(settings.unsupportedRoute().get());
        }
        if (settings.jumps().isEmpty()) {
            return Route.of(settings);
        }
        return through(target, settings, settings.jumps(), target.arguments(), new LinkedHashSet<>(), limit);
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
            Duration limit)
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
                        target.timeout())
                .withTransport(target.transport());
        List<JumpHost> before = chain.subList(0, chain.size() - 1);
        SshSettings settings;
        try {
            settings = settings(hop);
            if (before.isEmpty()) {
                if (settings.unsupportedRoute().isPresent()) {
                    throw explainer(hop, settings)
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
                before.isEmpty() ? Route.of(settings) : through(target, settings, before, arguments, visited, limit);
        StringBuilder key = new StringBuilder(String.join(" ", hopArguments));
        for (JumpHost jump : before) {
            key.append('|').append(jump.key());
        }
        key.append('|').append(last.key()).append('|').append(hop.transport());
        try {
            return shared(key.toString(), new Hop(hop, settings, route, true, local), next, limit);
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

    private Route shared(String key, Hop hop, SshSettings next, Duration limit) throws Failure, InterruptedException {
        Jump jump = jumps.computeIfAbsent(key, k -> new Jump());
        jump.lock.lockInterruptibly();
        try {
            SshConnection connection = jump.connection;
            if (connection != null && connection.isAlive()) {
                return Route.through(connection, () -> master(jump, hop, limit));
            }
            ControlMasterConnection controlMaster = ControlMasterConnection.to(hop.target());
            // Avoid another failed login, which tools like fail2ban count toward a ban.
            if ((jump.refusesUs || TransportChoice.isConfiguredForOpenSsh(hop)) && controlMaster.isOpen()) {
                return Route.through(controlMaster, next);
            }
            jump.repeatRecentFailure();
            try {
                connection = transports.logIn(hop, limit);
                jump.connection = connection;
                jump.failure = null;
                return Route.through(connection, () -> master(jump, hop, limit));
            } catch (Failure e) {
                jump.refusesUs = controlMaster.isOpen();
                if (jump.refusesUs) {
                    return Route.through(controlMaster, next);
                }
                throw jump.remember(e);
            }
        } finally {
            jump.lock.unlock();
        }
    }

    private ControlMasterConnection master(Jump jump, Hop hop, Duration limit) throws Failure, InterruptedException {
        jump.lock.lockInterruptibly();
        try {
            Optional<ControlMasterConnection> open = connections(jump)
                    .filter(SshConnection::isAlive)
                    .flatMap(connection -> connection.master().stream())
                    .findFirst();
            if (open.isPresent()) {
                return open.get();
            }
            ControlMasterConnection usersOwn = ControlMasterConnection.to(hop.target());
            if (usersOwn.isOpen()) {
                return usersOwn;
            }
            jump.repeatRecentFailure();
            try {
                jump.forOpenSsh = transports.logInWithOpenSsh(hop, limit);
            } catch (Failure e) {
                throw jump.remember(e);
            }
            return jump.forOpenSsh.master().orElseThrow();
        } finally {
            jump.lock.unlock();
        }
    }

    private static Stream<SshConnection> connections(Jump jump) {
        return Stream.concat(Stream.ofNullable(jump.connection), Stream.ofNullable(jump.forOpenSsh));
    }

    private ConnectFailureExplainer explainer(SshTarget target, SshSettings settings) {
        return new ConnectFailureExplainer(
                target.name(), settings, Optional.empty(), target.arguments(), local.environment());
    }

    /** Closes the connections to jump hosts, and with them all tunneled connections. */
    @Override
    public void close() {
        jumps.values().stream().flatMap(SshConnector::connections).forEach(SshConnection::close);
    }
}
