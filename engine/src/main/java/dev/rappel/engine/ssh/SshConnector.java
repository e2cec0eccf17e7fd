package dev.rappel.engine.ssh;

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
 * Makes the connections of a run, with one configuration, one reading of each key and of each
 * {@code known_hosts}, and one connection to each jump host, which all that go through it share.
 */
final class SshConnector implements ConnectionFactory, AutoCloseable {
    /** A server counts failed logins, six by default; one is left for a password. */
    private static final int KEYS_AT_ONCE = 5;

    /**
     * Each connection that ends without a login earns a penalty of 5 s, and from 15 s on a host
     * lets nobody in from here (PerSourcePenalties, OpenSSH 9.8 and later).
     */
    private static final int LOGINS = 3;

    private static final Duration FAILED_FOR = Duration.ofSeconds(5);

    private final Config config = SshAlgorithms.offered();
    private final LocalUserAndHost here;
    private final SshConfigQuery reader;
    private final PrivateKeyFiles keys;
    private final ConcurrentHashMap<List<Path>, KnownHosts> known = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, Jump> jumps = new ConcurrentHashMap<>();

    /** A jump host that is connected to, or that could not be a moment ago. */
    private static final class Jump {
        private final ReentrantLock lock = new ReentrantLock();
        private @Nullable SshConnection connection;
        private boolean refusesUs;
        private @Nullable Failure failure;
        private long failedAt;
    }

    SshConnector(KeyPassphraseSource passphrases) {
        this(passphrases, LocalUserAndHost.ofThisProcess(), Path.of("/etc/ssh"));
    }

    SshConnector(KeyPassphraseSource passphrases, LocalUserAndHost here, Path systemFolder) {

        this.here = here;
        this.reader = new SshConfigQuery(here, systemFolder);
        this.keys = new PrivateKeyFiles(config, passphrases);
    }

    @Override
    public SshConnection connect(SshTarget target, Duration deadline)
            throws Failure, InterruptedException {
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
                                    + "\" is no address")
                    .reason(SshReason.CONFIGURATION)
                    .help("set ansible_host");
        }
        return reader.read(
                new SshConfigQuery.Question(
                        target.address(),
                        target.port(),
                        target.user(),
                        target.keyFile(),
                        target.arguments()));
    }

    private Route route(SshTarget target, SshSettings settings, long end)
            throws Failure, InterruptedException {
        if (settings.notFollowed().isPresent()) {
            throw unreachable(target, settings, Optional.empty())
                    .notFollowed(settings.notFollowed().get());
        }
        if (settings.jumps().isEmpty()) {
            return Route.of(settings);
        }
        return through(
                target, settings, settings.jumps(), target.arguments(), new LinkedHashSet<>(), end);
    }

    /**
     * The way over the last host of a chain.
     *
     * @param next the host behind it
     */
    private Route through(
            SshTarget target,
            SshSettings next,
            List<JumpHost> chain,
            List<String> arguments,
            Set<String> on,
            long end)
            throws Failure, InterruptedException {
        JumpHost last = chain.get(chain.size() - 1);
        if (!on.add(last.host() + ":" + last.port()) || on.size() > 8) {
            throw Failure.of(
                            Failure.Kind.UNREACHABLE,
                            "cannot connect to "
                                    + target.name()
                                    + ": its jump hosts go round in a circle")
                    .reason(SshReason.CONFIGURATION)
                    .why(String.join(" -> ", on) + " -> " + last.host())
                    .help("look for ProxyJump in the ssh configuration");
        }
        List<String> words = new ArrayList<>(sameFile(arguments));
        words.addAll(last.arguments());
        SshTarget hop =
                new SshTarget(
                        last.host(),
                        last.host(),
                        last.port(),
                        last.user(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        words,
                        target.timeout());
        List<JumpHost> before = chain.subList(0, chain.size() - 1);
        SshSettings settings;
        try {
            settings = settings(hop);
            if (before.isEmpty()) {
                if (settings.notFollowed().isPresent()) {
                    throw unreachable(hop, settings, Optional.empty())
                            .notFollowed(settings.notFollowed().get());
                }
                // Under "Host *" a jump host would be told to go through itself.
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
                before.isEmpty()
                        ? Route.of(settings)
                        : through(target, settings, before, arguments, on, end);
        StringBuilder key = new StringBuilder(String.join(" ", words));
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

    /** The arguments that ssh passes on to each hop: the configuration file, and no others. */
    private static List<String> sameFile(List<String> arguments) {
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

    private Route shared(
            String key,
            SshTarget hop,
            SshSettings settings,
            Route route,
            SshSettings next,
            long end)
            throws Failure, InterruptedException {
        Jump jump = jumps.computeIfAbsent(key, k -> new Jump());
        jump.lock.lockInterruptibly();
        try {
            SshConnection connection = jump.connection;
            if (connection != null && connection.isAlive()) {
                return Route.through(connection);
            }
            ControlMasterConnection users = ControlMasterConnection.to(hop);
            // Each login that it refuses counts there, and tools like fail2ban lock us out.
            if (jump.refusesUs && users.isOpen()) {
                return Route.by(users.leadTo(next));
            }
            Failure failure = jump.failure;
            // Hundreds of hosts behind a dead jump host shall not each wait for it again.
            if (failure != null && System.nanoTime() - jump.failedAt < FAILED_FOR.toNanos()) {
                throw failure;
            }
            try {
                connection = logIn(hop, settings, route, end);
                jump.connection = connection;
                jump.failure = null;
                return Route.through(connection);
            } catch (Failure e) {
                jump.refusesUs = users.isOpen();
                if (jump.refusesUs) {
                    return Route.by(users.leadTo(next));
                }
                jump.failure = e;
                jump.failedAt = System.nanoTime();
                throw e;
            }
        } finally {
            jump.lock.unlock();
        }
    }

    private static ConnectFailureExplainer unreachable(
            SshTarget target, SshSettings settings, Optional<SshConnection> via) {
        return new ConnectFailureExplainer(
                target.name(), settings, via.map(w -> w.target().name()), target.arguments());
    }

    private SshConnection logIn(SshTarget target, SshSettings settings, Route route, long until)
            throws Failure, InterruptedException {
        ConnectFailureExplainer unreachable = unreachable(target, settings, route.jump());
        Optional<String> given = target.keyFile().map(here::withHome);
        // Somebody may be typing a passphrase, for this host or for another one with the same key:
        // that time does not count.
        long asked = System.nanoTime();
        Keyring ring = Keyring.of(settings, keys, given);
        if (ring.offered().isEmpty() && !ring.locked().isEmpty()) {
            ring = unlock(ring, settings, given);
        }
        long end = until + System.nanoTime() - asked;
        List<String> tried = new ArrayList<>();
        Set<PublicKeyBlob> refused = new HashSet<>();
        for (int login = 1; ; login++) {
            // Once: accounts are locked for wrong ones.
            Optional<Value.Secret> password =
                    target.password()
                            .filter(_ -> !tried.contains(ConnectFailureExplainer.PASSWORD));
            List<LoginKey> open =
                    ring.offered().stream().filter(c -> !refused.contains(c.shown())).toList();
            boolean last = login == LOGINS;
            // Many keys shall not keep the password from its turn.
            int most = last && password.isPresent() ? 0 : Math.min(KEYS_AT_ONCE, open.size());
            Duration left = Duration.ofNanos(Math.max(end - System.nanoTime(), 1_000_000_000L));
            ConnectAttempt attempt =
                    new ConnectAttempt(
                            target, settings, route, config, here, known(settings), unreachable);
            Optional<SshConnection> connection;
            try {
                connection = attempt.run(open.subList(0, most), password, left);
            } catch (Failure e) {
                Optional<SshConnection> silent =
                        route.jump().isPresent() ? route.jump().get().silent() : Optional.empty();
                throw silent.isPresent()
                        ? ConnectFailureExplainer.silent(target.name(), silent.get(), e)
                        : e;
            }
            if (connection.isPresent()) {
                return connection.get();
            }
            SshLogin said = attempt.login();
            tried.addAll(said.tried());
            open.subList(0, said.keys()).forEach(c -> refused.add(c.shown()));
            int more = said.takesKeys() ? open.size() - said.keys() : 0;
            if (said.takesKeys() && more == 0 && !last) {
                int locked = ring.locked().size();
                asked = System.nanoTime();
                ring = unlock(ring, settings, given);
                end += System.nanoTime() - asked;
                more = locked - ring.locked().size();
            }
            if (more == 0 || last) {
                Optional<Failure> withheld = attempt.withheld();
                if (withheld.isPresent()) {
                    throw withheld.get();
                }
                throw unreachable.denied(tried, said.allowed(), ring, said.partly(), more);
            }
        }
    }

    private Keyring unlock(Keyring ring, SshSettings settings, Optional<String> given)
            throws InterruptedException {
        for (Path file : ring.locked()) {
            keys.unlock(file);
        }
        return Keyring.of(settings, keys, given);
    }

    /**
     * Read anew for each connection that may add hosts, as the commands of FreeIPA do too, else
     * once.
     */
    private HostKeyCheck.KnownKeys known(SshSettings settings) {
        boolean fixed =
                settings.strictness() == SshSettings.Strictness.STRICT
                        && settings.proxyCommand().isEmpty();
        return shown -> {
            KnownHosts files =
                    fixed
                            ? known.computeIfAbsent(settings.knownHosts(), KnownHosts::read)
                            : KnownHosts.read(settings.knownHosts());
            Optional<KnownHostsCommand> command = settings.knownHostsCommand();
            return command.isPresent()
                    ? files.and(command.get().ask(settings.knownAs(), shown))
                    : files;
        };
    }

    /** Ends the connections to jump hosts, and with them all that go through. */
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
