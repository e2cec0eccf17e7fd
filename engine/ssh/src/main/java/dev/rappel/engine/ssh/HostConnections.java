package dev.rappel.engine.ssh;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.Observations;
import dev.rappel.engine.host.ProcessRestriction;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.ssh.config.LoginConsole;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.ssh.keys.SshAlgorithms;
import dev.rappel.engine.ssh.shell.SudoShell;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.ssh.transport.ConnectionFactory;
import dev.rappel.engine.ssh.transport.SshConnector;
import dev.rappel.engine.ssh.transport.SudoState;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** The hosts of one run, each with one lazily opened connection. Thread-safe. */
public final class HostConnections implements Hosts, AutoCloseable {
    /** How long a host keeps a lock without a heartbeat, by default. */
    public static final Duration LOCK_TIMEOUT = Duration.ofMinutes(2);

    /** The limit on concurrent connection attempts. A higher limit is slower overall and can overload a jump host. */
    private static final int MAX_CONCURRENT_CONNECTS = 40;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    private final Map<String, HostConnection> connections = new ConcurrentHashMap<>();
    private final Function<String, Optional<HostConnection>> onDemand;

    private final UploadPriority uploadPriority = new UploadPriority();
    private final Observations observations = new Observations();
    private final SharedMachines machines;
    private final Runnable onClose;

    HostConnections(List<SshTarget> targets, ConnectionFactory connector, Runnable onClose) {
        this(
                targets,
                _ -> Optional.empty(),
                connector,
                LOCK_TIMEOUT,
                new SudoState(),
                ScriptSlots.Limit.DEFAULT,
                onClose);
    }

    /** @param others resolves a host that is not among the targets, when it is first needed */
    HostConnections(
            List<SshTarget> targets,
            Function<String, Optional<SshTarget>> others,
            ConnectionFactory connector,
            Duration lockTimeout,
            SudoState sudo,
            ScriptSlots.Limit limit,
            Runnable onClose) {
        this.onClose = onClose;
        this.machines = new SharedMachines(limit);
        Semaphore connecting = new Semaphore(MAX_CONCURRENT_CONNECTS);
        RunLocks locks = new RunLocks(lockTimeout);
        this.onDemand = name -> others.apply(name)
                .map(target -> new HostConnection(target, connector, connecting, locks, machines, observations, sudo));
        for (SshTarget target : targets) {
            connections.put(
                    target.name(),
                    new HostConnection(target, connector, connecting, locks, machines, observations, sudo));
        }
    }

    /** Initializes the SSH libraries in the background, while the caller loads its files. */
    public static void prepare() {
        // Otherwise the first connection pays for one-time initialization.
        Threads.start("warm-up", SshAlgorithms::offered);
    }

    /**
     * Creates the set of hosts without connecting to any.
     *
     * @param passphrases supplies passphrases for private keys
     */
    public static HostConnections open(List<SshTarget> targets, KeyPassphraseSource passphrases) {
        SshConnector connector = new SshConnector(passphrases, LoginConsole.NONE);
        return new HostConnections(targets, connector, connector::close);
    }

    @Override
    public HostAccess to(String host, RunAs runAs) throws Failure, InterruptedException {
        return to(host, runAs, HostConnection.CONNECT_TIMEOUT);
    }

    @Override
    public HostAccess to(String host, RunAs runAs, Duration connecting) throws Failure, InterruptedException {
        HostConnection connection = connection(host);
        return observations.silences().await(host, () -> {
            connection.ready(runAs, connecting);
            return new ConnectedHost(connection, runAs, uploadPriority);
        });
    }

    @Override
    public void lock(String host, String holder) throws Failure, InterruptedException {
        connection(host).lock(holder);
    }

    /** Announces, before they are connected, that all hosts will be locked and then claimed. */
    public void expectLocks() {
        connections.values().forEach(HostConnection::expectLock);
    }

    @Override
    public Optional<String> lockHolder(String host) throws InterruptedException {
        try {
            return HostLock.holder(to(host, connection(host).anyUser())).map(LockHolder::who);
        } catch (Failure unknown) {
            return Optional.empty();
        }
    }

    /** Throws what {@link #lock} would if a live run holds the lock. If that cannot be checked, the lock decides. */
    public void requireUnlocked(String host) throws Failure, InterruptedException {
        Optional<LockHolder> holder;
        try {
            holder = HostLock.holder(to(host, connection(host).anyUser()));
        } catch (Failure unknown) {
            return;
        }
        if (holder.isPresent() && !holder.get().isGone()) {
            throw holder.get().refusal(connection(host).connection());
        }
    }

    @Override
    public String machine(String host) {
        HostConnection connection = connections.get(host);
        return connection == null ? host : connection.machine();
    }

    @Override
    public String machineId(String host) throws Failure, InterruptedException {
        return connection(host).machineId();
    }

    @Override
    public Optional<String> installationId(String host) throws Failure, InterruptedException {
        return connection(host).installationId();
    }

    @Override
    public int lostConnections(String host) throws Failure {
        return connection(host).lostConnections();
    }

    @Override
    public Set<ProcessRestriction> processRestrictions(String host, RunAs runAs) throws Failure, InterruptedException {
        HostConnection connection = connection(host);
        if (connection.target().isLocal() || runAs.equals(SudoShell.ROOT)) {
            return Set.of();
        }
        // An earlier task may have to create the task's user.
        HostAccess login = to(host, RunAs.LOGIN);
        Connection current = connection.connection();
        return SudoShell.isRoot(current, runAs)
                ? Set.of()
                : ProcessRestrictionScript.parse(login.run(ProcessRestrictionScript.of(current.user()))
                        .out()
                        .lines()
                        .toList());
    }

    @Override
    public boolean hasOrphans(String host) throws Failure {
        return connection(host).hasOrphans();
    }

    @Override
    public List<String> clear(String host) throws Failure, InterruptedException {
        return connection(host).clear();
    }

    @Override
    public HostClaim claim(String host, HostClaim.Cluster cluster, HostClaim.Owner owner)
            throws Failure, InterruptedException {
        HostConnection connection = connection(host);
        // Not `to`, which would open a shell that a claim does not need.
        var _ = observations.silences().ask(host, connection::connectionForClaim);
        return connection.claim(cluster, owner);
    }

    @Override
    public HostClaim.Listing claims(String host, RunAs runAs) throws Failure, InterruptedException {
        ScriptResult reply = forClaims(host, runAs).run(ClaimListing.SCRIPT);
        if (!reply.ok()) {
            throw StepRunner.failure("cannot read the reservations on " + host, reply);
        }
        Connection current = connection(host).connection();
        return ClaimListing.parse(
                reply.out(),
                host,
                connection(host).isLocked(),
                user -> current.commandPrefix() + (SudoShell.canKill(current, user) ? "" : "sudo "));
    }

    @Override
    public void removeClaim(String host, RunAs runAs, String file) throws Failure, InterruptedException {
        var _ = forClaims(host, runAs)
                .run(Script.of("rm -f -- \"$1\"", ClaimListing.SCRIPT.deadline(), new Value.Text(file)));
    }

    /** Falls back to the login user, who may be able to claim a host without being allowed to become another. */
    private HostAccess forClaims(String host, RunAs runAs) throws Failure, InterruptedException {
        HostAccess login = toPeer(host, RunAs.LOGIN, HostConnection.CLAIM_CONNECT_TIMEOUT);
        try {
            return to(host, runAs, HostConnection.CLAIM_CONNECT_TIMEOUT);
        } catch (Failure refused) {
            return login;
        }
    }

    @Override
    public void logIn(String host) throws Failure, InterruptedException {
        connection(host).logIn();
    }

    @Override
    public Observations observations() {
        return observations;
    }

    private HostConnection connection(String host) throws Failure {
        HostConnection connection =
                connections.computeIfAbsent(host, name -> onDemand.apply(name).orElse(null));
        if (connection == null) {
            throw Failure.of(Failure.Kind.USAGE, "unknown host " + host + " in this run")
                    .why("the host is not in the inventory, or has no connection settings")
                    .help("see `rappel inventory --host " + host + "`");
        }
        return connection;
    }

    /** Closes all connections, which releases all locks. Running scripts are not killed. */
    @Override
    public void close() {
        observations.silences().stopProbes();
        closeConnections();
        onClose.run();
    }

    private void closeConnections() {
        List<Thread> closing = new ArrayList<>();
        for (HostConnection connection : connections.values()) {
            closing.add(Threads.perConnection("close").start(connection::close));
        }
        closing.add(Threads.perConnection("close").start(machines.localShells()::close));
        long end = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        try {
            for (Thread thread : closing) {
                long left = end - System.nanoTime();
                if (left <= 0 || !thread.join(Duration.ofNanos(left))) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
