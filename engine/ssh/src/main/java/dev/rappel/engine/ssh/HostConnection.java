package dev.rappel.engine.ssh;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Observations;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.OutputListener;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.shell.ProcessTree;
import dev.rappel.engine.ssh.shell.RemoteCommand;
import dev.rappel.engine.ssh.shell.RemoteShell;
import dev.rappel.engine.ssh.shell.ScriptOutput;
import dev.rappel.engine.ssh.shell.ShellProcessId;
import dev.rappel.engine.ssh.shell.SudoShell;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.ssh.transport.ConnectionFactory;
import dev.rappel.engine.ssh.transport.LocalConnection;
import dev.rappel.engine.ssh.transport.ShellQuoting;
import dev.rappel.engine.ssh.transport.SshConnection;
import dev.rappel.engine.ssh.transport.SudoState;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to one host of a run and its pool of idle shells. Connects lazily and reconnects
 * after a connection loss. Thread-safe.
 */
final class HostConnection {
    private static final Logger LOG = LoggerFactory.getLogger(HostConnection.class);

    /** The limit for connecting and logging in, unless {@code ansible_timeout} is longer. */
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(60);

    /** The connect timeout for a claim, which a run can do without on a minority of the hosts. */
    static final Duration CLAIM_CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** Timeout for a test login to a host that is already connected. */
    private static final Duration TEST_LOGIN_TIMEOUT = Duration.ofSeconds(20);

    /**
     * The maximum number of script shells per host. sshd allows ten sessions by default, and the host lock and
     * uploads need another three.
     */
    private static final int MAX_SHELLS = 6;

    private final SshTarget target;
    private final ConnectionFactory connector;
    private final Semaphore connecting;
    private final Semaphore shells = new Semaphore(MAX_SHELLS);
    private final Semaphore data = new Semaphore(2);
    private final ReentrantLock mutex = new ReentrantLock();
    private final Map<RunAs, ArrayDeque<RemoteShell>> idle = new HashMap<>();
    private final Map<RunAs, RemoteShell> newest = new ConcurrentHashMap<>();
    private final Map<RunAs, ConnectionCache> caches = new ConcurrentHashMap<>();
    private final Observations observations;
    private final SpareShell spare = new SpareShell();
    private final SharedMachines machines;
    private final Queue<Connection> replaced = new ConcurrentLinkedQueue<>();
    private @Nullable Connection connection;
    private @Nullable HostLock held;
    private Optional<String> holder = Optional.empty();
    private boolean closed;
    private volatile boolean expectsLock;
    private volatile @Nullable String machineId;
    private volatile Optional<String> installationId = Optional.empty();
    private final Deque<Unfinished> unfinished = new ConcurrentLinkedDeque<>();

    private final Deque<UploadShell> uploadShells = new ArrayDeque<>();

    /** A shell whose stdin is available for upload data. */
    private record UploadShell(Connection on, RunAs privileges, RemoteCommand shell) {}

    /** Pending actions that close the cached objects of lost connections. */
    private final Queue<Runnable> pendingCleanup = new ConcurrentLinkedQueue<>();

    /** A script that may still be running because its connection was lost, or it could not be killed. */
    private record Unfinished(Connection on, RunAs privileges, ShellProcessId process, boolean modifies) {}

    private final RunLocks locks;
    private final SudoState sudo;
    private final AtomicInteger lostConnections = new AtomicInteger();

    /**
     * @param connecting limits concurrent connection attempts
     * @param locks the run's locks on all hosts
     */
    HostConnection(
            SshTarget target,
            ConnectionFactory connector,
            Semaphore connecting,
            RunLocks locks,
            SharedMachines machines,
            Observations observations,
            SudoState sudo) {
        this.machines = machines;
        this.sudo = sudo;
        this.observations = observations;
        this.target = target;
        this.connector = connector;
        this.connecting = connecting;
        this.locks = locks;
    }

    int lostConnections() {
        return lostConnections.get();
    }

    SshTarget target() {
        return target;
    }

    /** Returns the live connection, connecting if necessary. */
    Connection connection() throws Failure, InterruptedException {
        return connection(CONNECT_TIMEOUT);
    }

    /**
     * @param limit the connect timeout
     */
    private Connection connection(Duration limit) throws Failure, InterruptedException {
        mutex.lockInterruptibly();
        try {
            if (held != null) {
                held.requireUnexpired();
            }
            Connection current = connection;
            if (current != null && current.isAlive()) {
                if (holder.isPresent() && held != null && !held.isHeld()) {
                    // The lock was held through a lost connection to another alias of this machine,
                    // or someone released it
                    // manually.
                    reacquireLock(current, holder.get());
                }
                try {
                    killUnfinished(current);
                    return current;
                } catch (Failure e) {
                    // If the connection was lost meanwhile, the next one tries again.
                    if (current.isAlive()) {
                        throw e;
                    }
                }
            }
            if (closed) {
                throw Failure.of(Failure.Kind.UNREACHABLE, "the connection to " + target.name() + " has been closed");
            }
            drop();
            connecting.acquire();
            long began = System.nanoTime();
            try {
                current = connect(limit.compareTo(CONNECT_TIMEOUT) < 0 ? limit : target.signOnTimeout());
            } catch (Failure failure) {
                LOG.debug(
                        "{}: login failed after {} ms: {}",
                        target.name(),
                        (System.nanoTime() - began) / 1_000_000,
                        failure.getMessage());
                throw failure;
            } finally {
                connecting.release();
            }
            LOG.debug("{}: {} ms to log in", target.name(), (System.nanoTime() - began) / 1_000_000);
            connection = current;
            if (expectsLock) {
                spare.prepare(current);
            }
            if (holder.isPresent()) {
                // The lock was lost with the old connection; check that no other run has taken it.
                reacquireLock(current, holder.get());
            }
            killUnfinished(current);
            return current;
        } finally {
            unlock();
        }
    }

    /** Makes a new connection for all later scripts. The old one stays open, as the lock and claims would end with it. */
    void logInAgain() throws Failure, InterruptedException {
        mutex.lockInterruptibly();
        try {
            Connection old = connection();
            if (!target.isLocal()) {
                connection = connect(CONNECT_TIMEOUT);
                replaced.add(old);
                observations.changed(target.name());
            }
        } finally {
            unlock();
        }
    }

    private Connection connect(Duration limit) throws Failure, InterruptedException {
        if (target.local().isPresent()) {
            return new LocalConnection(target, target.local().get().directory(), sudo);
        }
        SshConnection ssh = connector.connect(target, limit);
        ssh.share(sudo);
        ssh.allowAdditionalConnections(() -> connector.connect(target, CONNECT_TIMEOUT));
        return ssh;
    }

    /**
     * Releases the mutex, then runs pending cleanup. Cleanup must run outside the mutex, because
     * code that creates or closes a cached object may be waiting for the connection.
     */
    private void unlock() {
        mutex.unlock();
        if (!mutex.isHeldByCurrentThread()) {
            for (Runnable end = pendingCleanup.poll(); end != null; end = pendingCleanup.poll()) {
                end.run();
            }
        }
    }

    /** Records a script that did not finish and may survive the loss of its connection. */
    void recordUnfinished(Connection on, RunAs privileges, ShellProcessId process, boolean modifies) {
        unfinished.add(new Unfinished(on, privileges, process, modifies));
    }

    /**
     * Kills the unfinished scripts. The host's state must not be read or rolled back while such a
     * script is running.
     */
    private void killUnfinished(Connection current) throws Failure, InterruptedException {
        for (Unfinished one : List.copyOf(unfinished)) {
            if (one.on() == current && !one.modifies()) {
                continue;
            }
            // Root is tried once per connection, because repeated refusals by sudo can lock the account.
            ProcessTree.Outcome outcome = one.on() == current
                    ? ProcessTree.killAs(current, one.privileges(), one.process())
                    : ProcessTree.kill(current, one.privileges(), one.process());
            if (outcome == ProcessTree.Outcome.NO_ANSWER) {
                throw cannotStop(
                        one.on() == current || !current.isAlive() ? Failure.Kind.UNREACHABLE : Failure.Kind.FAILED,
                        one,
                        current);
            }
            boolean _ = unfinished.remove(one);
            if (outcome == ProcessTree.Outcome.STILL_RUNNING) {
                recordUnfinished(current, one.privileges(), one.process(), one.modifies());
                throw cannotStop(Failure.Kind.FAILED, one, current);
            }
        }
    }

    private Failure cannotStop(Failure.Kind kind, Unfinished script, Connection current) {
        return Failure.of(kind, "cannot stop a command that may still be running on " + target.name())
                .why("process %s started it, and %s could not kill all of its processes"
                        .formatted(script.process().pid(), current.user()))
                .help("wait for it to finish, or kill it on the host as root; then resume the run");
    }

    private void reacquireLock(Connection current, String who) throws Failure, InterruptedException {
        boolean taken = false;
        try {
            held = locks.take(current, spare, Objects.requireNonNull(machineId), Optional.ofNullable(held), who);
            taken = true;
        } finally {
            if (!taken) {
                current.close();
                connection = null;
            }
        }
    }

    private void drop() {
        List<RemoteShell> stale = new ArrayList<>();
        synchronized (idle) {
            idle.values().forEach(stale::addAll);
            idle.clear();
        }
        stale.forEach(RemoteShell::close);
        caches.values().forEach(k -> pendingCleanup.add(k.release()));
        replaced.forEach(Connection::close);
        replaced.clear();
        if (connection != null) {
            observations.changed(target.name());
            lostConnections.incrementAndGet();
            connection.close();
            connection = null;
        }
    }

    /** Runs a script as the given user. */
    ScriptOutput run(RunAs privileges, Script script, int limit) throws Failure, InterruptedException {
        List<ScriptOutput> one = new ArrayList<>();
        run(privileges, List.of(script), limit, Optional.empty(), one::add);
        return one.getFirst();
    }

    /** Runs scripts sequentially on one shell, sending them all at once. */
    void run(
            RunAs privileges,
            List<Script> scripts,
            int limit,
            Optional<OutputListener> listener,
            Consumer<ScriptOutput> outputs)
            throws Failure, InterruptedException {
        shells.acquire();
        try (ScriptSlots.Slot _ = slot()) {
            RemoteShell shell = shell(privileges, CONNECT_TIMEOUT);
            boolean modifies = scripts.stream().anyMatch(script -> script.impact() instanceof Script.Impact.Any);
            if (modifies && !target.isLocal()) {
                currentLock().ifPresent(lock -> shell.prepareForChanges(lock.restrictions()));
            }
            Stopwatch watch = new Stopwatch(scripts);
            try {
                shell.run(scripts, limit, listener, watch.then(outputs));
            } finally {
                shell.unfinished()
                        .ifPresent(
                                process -> recordUnfinished(shell.connection(), shell.privileges(), process, modifies));
                returnToPool(shell);
            }
        } finally {
            shells.release();
        }
    }

    /**
     * Ensures that a shell for the given user is open, whether idle or in use.
     *
     * @param connecting the connect timeout, used if the host is not connected yet
     */
    void ready(RunAs privileges, Duration connecting) throws Failure, InterruptedException {
        RemoteShell existing = newest.get(effectiveUser(connection(connecting), privileges));
        if (existing != null && existing.isOpen()) {
            return;
        }
        shells.acquire();
        try (ScriptSlots.Slot _ = slot()) {
            returnToPool(shell(privileges, connecting));
        } finally {
            shells.release();
        }
    }

    private ScriptSlots.Slot slot() throws InterruptedException {
        return machines.slots(target, Optional.ofNullable(machineId)).take();
    }

    private RemoteShell shell(RunAs privileges, Duration connecting) throws Failure, InterruptedException {
        Connection current = connection(connecting);
        RunAs plain = effectiveUser(current, privileges);
        if (target.isLocal()) {
            return openShell(current, plain);
        }
        List<RemoteShell> others = new ArrayList<>();
        try {
            synchronized (idle) {
                ArrayDeque<RemoteShell> same = idle.getOrDefault(plain, new ArrayDeque<>());
                RemoteShell shell;
                while ((shell = same.pollFirst()) != null) {
                    if (shell.usable() && shell.connection() == current) {
                        return shell;
                    }
                    others.add(shell);
                }
                // Close idle shells of other users to make room for a new one. Each shell in use,
                // including this one,
                // holds a permit.
                int count = idle.values().stream().mapToInt(ArrayDeque::size).sum();
                for (ArrayDeque<RemoteShell> some : idle.values()) {
                    while (count > shells.availablePermits() && !some.isEmpty()) {
                        others.add(some.pollLast());
                        count--;
                    }
                }
            }
        } finally {
            others.forEach(RemoteShell::close);
        }
        try {
            return openShell(current, plain);
        } catch (Failure e) {
            if (current.isAlive() && !RemoteShell.isConnectionLoss(e)) {
                throw e;
            }
            // The connection dropped before anything ran on it, so reconnect once.
            current.close();
            return openShell(connection(connecting), plain);
        }
    }

    private RemoteShell openShell(Connection current, RunAs user) throws Failure, InterruptedException {
        RemoteShell shell = target.isLocal()
                ? machines.localShells().borrow(current, user)
                : RemoteShell.openForData(current, user);
        newest.put(user, shell);
        return shell;
    }

    /** Returns the user to run as, omitting sudo if the target user is the login user. */
    private static RunAs effectiveUser(Connection connection, RunAs privileges) {
        return SudoShell.needed(connection, privileges) ? privileges : RunAs.LOGIN;
    }

    /** Logs the duration of each script at debug level, with a plus sign if it was sent with the one before. */
    private final class Stopwatch {
        private final Iterator<Script> scripts;
        private long began = System.nanoTime();
        private String mark = "";

        Stopwatch(List<Script> scripts) {
            this.scripts = scripts.iterator();
        }

        Consumer<ScriptOutput> then(Consumer<ScriptOutput> next) {
            return output -> {
                long current = System.nanoTime();
                LOG.debug(
                        "{}: {}{} ms, status {}: {}",
                        target.name(),
                        mark,
                        (current - began) / 1_000_000,
                        output.status(),
                        ShellQuoting.title(scripts.next().text()));
                began = current;
                mark = "+";
                next.accept(output);
            };
        }
    }

    private void returnToPool(RemoteShell shell) {
        if (!shell.usable()) {
            shell.close();
            return;
        }
        if (target.isLocal()) {
            machines.localShells().giveBack(shell);
            return;
        }
        synchronized (idle) {
            idle.computeIfAbsent(shell.privileges(), r -> new ArrayDeque<>()).addFirst(shell);
        }
    }

    /** An action on a shell whose stdin is available for upload data. */
    interface WithData {
        void on(Connection connection, RemoteCommand shell) throws Failure, InterruptedException;
    }

    /**
     * Runs a transfer on a shell with a dedicated channel, at most two at a time. The shell is
     * reused after a successful transfer: a new one costs a sudo call, and sshd has to grow its
     * buffers again.
     */
    void data(RunAs privileges, WithData work) throws Failure, IOException, InterruptedException {
        data.acquire();
        try (ScriptSlots.Slot _ = slot()) {
            Connection current = connection();
            UploadShell uploadShell = uploadShell(current, effectiveUser(current, privileges));
            boolean succeeded = false;
            try {
                work.on(current, uploadShell.shell());
                succeeded = true;
            } finally {
                if (succeeded && target.isLocal()) {
                    // A new one is cheap here, and each name would keep its own.
                    uploadShell.shell().finish();
                } else if (succeeded) {
                    synchronized (uploadShells) {
                        uploadShells.addFirst(uploadShell);
                    }
                } else {
                    uploadShell.shell().abandon();
                }
            }
        } finally {
            data.release();
        }
    }

    private UploadShell uploadShell(Connection current, RunAs privileges)
            throws Failure, IOException, InterruptedException {
        synchronized (uploadShells) {
            for (UploadShell one : List.copyOf(uploadShells)) {
                boolean usable = one.on() == current && !one.shell().ended();
                if (usable && one.privileges().equals(privileges)) {
                    uploadShells.remove(one);
                    return one;
                }
                // Each shell in use, including the one about to be opened, holds a permit.
                if (!usable || uploadShells.size() > data.availablePermits()) {
                    uploadShells.remove(one);
                    one.shell().finish();
                }
            }
        }
        boolean near = current.hasLowLatency();
        RemoteCommand shell = SudoShell.shellForData(current, privileges);
        if (near) {
            shell.limitBufferedBytes();
        }
        return new UploadShell(current, privileges, shell);
    }

    /** Opens the shells for the lock and for a first claim as early as possible. */
    void expectLock() {
        expectsLock = true;
    }

    /** Locks the host for this run. The lock is reacquired after every reconnect. */
    void lock(String who) throws Failure, InterruptedException {
        if (isLockFree()) {
            return;
        }
        String id = machineId();
        mutex.lockInterruptibly();
        try {
            Connection current = connection();
            if (held == null || !held.isHeld()) {
                held = locks.take(current, spare, id, Optional.ofNullable(held), who);
                observations.expire(); // another run may have been at work until now
                if (expectsLock) {
                    spare.prepare(current);
                }
            }
            holder = Optional.of(who);
        } finally {
            unlock();
        }
    }

    /**
     * Returns the inventory name under which this run first locked the machine. A machine may have several names in
     * the inventory.
     */
    String machine() {
        return currentLock().map(HostLock::machine).orElse(target.name());
    }

    /** Whether this is the control machine in a run that does not lock it. It then counts as a machine of its own. */
    private boolean isLockFree() {
        return target.local().filter(local -> !local.exclusive()).isPresent();
    }

    /** Returns a value that is equal for all names of the machine. It is queried once, so a reboot does not change it. */
    String machineId() throws Failure, InterruptedException {
        String id = machineId;
        if (id == null) {
            id = isLockFree() ? target.name() : queryMachineId();
            machineId = id;
        }
        return id;
    }

    private String queryMachineId() throws Failure, InterruptedException {
        ScriptOutput output = run(anyUser(), MachineIdScript.SCRIPT, RemoteShell.MAX_OUTPUT_BYTES);
        List<String> lines = output.status() == 0 ? output.outText().lines().toList() : List.of();
        installationId = lines.stream().skip(1).filter(line -> !line.isBlank()).findFirst();
        return lines.isEmpty() ? target.name() : lines.getFirst();
    }

    Optional<String> installationId() throws Failure, InterruptedException {
        String _ = machineId(); // One query answers both.
        return installationId;
    }

    /** Returns a user whose shell is open already, for a query that gives all users the same answer. */
    RunAs anyUser() {
        return newest.keySet().stream().findAny().orElse(RunAs.LOGIN);
    }

    /** Kills processes left behind by dead runs. The host must be locked. */
    List<String> clear() throws Failure, InterruptedException {
        mutex.lockInterruptibly();
        try {
            Connection current = connection();
            List<String> killed = held == null ? List.of() : held.clear(current);
            if (!killed.isEmpty()) {
                observations.expire();
            }
            return killed;
        } finally {
            unlock();
        }
    }

    boolean isLocked() {
        return currentLock().filter(HostLock::isHeld).isPresent();
    }

    boolean hasOrphans() {
        return currentLock().filter(HostLock::hasOrphans).isPresent();
    }

    private Optional<HostLock> currentLock() {
        mutex.lock();
        try {
            return Optional.ofNullable(held);
        } finally {
            mutex.unlock();
        }
    }

    HostClaim claim(HostClaim.Cluster cluster, HostClaim.Owner owner) throws Failure, InterruptedException {
        return RemoteClaim.write(connectionForClaim(), spare, cluster, owner);
    }

    Connection connectionForClaim() throws Failure, InterruptedException {
        return connection(CLAIM_CONNECT_TIMEOUT);
    }

    /** Tests that a new login works and can start a shell. */
    void logIn() throws Failure, InterruptedException {
        connecting.acquire();
        try (Connection fresh = connect(TEST_LOGIN_TIMEOUT)) {
            RemoteShell.open(fresh, RunAs.LOGIN).close();
        } finally {
            connecting.release();
        }
    }

    /** Closes the connection immediately, which releases the lock and all shells. */
    void close() {
        Connection current;
        mutex.lock();
        try {
            closed = true;
            current = connection;
        } finally {
            mutex.unlock();
        }
        caches.values().forEach(ConnectionCache::close);
        replaced.forEach(Connection::close);
        if (current != null) {
            current.close();
        }
    }

    Observations observations() {
        return observations;
    }

    /** Returns the cache in which modules keep objects for the lifetime of the connection. */
    ConnectionCache connectionCache(RunAs privileges) {
        return caches.computeIfAbsent(privileges, _ -> new ConnectionCache());
    }
}
