package dev.rappel.engine.ssh;

import dev.rappel.engine.ssh.shell.SudoShell;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The host locks of one run. If an inventory has two names for one machine, both names share a single lock.
 * Thread-safe.
 */
final class RunLocks {
    private static final int MAX_ATTEMPTS = 3;

    /** Distinguishes this run's locks from those of other runs. */
    private final String token = SudoShell.nonce();

    /** The locks, by nonce. */
    private final Map<String, HostLock> held = new ConcurrentHashMap<>();

    /** The latest lock on each machine, by {@link HostConnection#machineId}. */
    private final Map<String, HostLock> byMachine = new ConcurrentHashMap<>();

    /** Held while one name locks its machine, so that the other names find the lock complete. */
    private final Map<String, Lock> acquiring = new ConcurrentHashMap<>();

    private final Duration timeout;

    /** @param timeout how long a host keeps a lock without a heartbeat */
    RunLocks(Duration timeout) {
        this.timeout = timeout;
    }

    /**
     * Locks the connected host. If the lock is held by a run that was started on this machine and has died, it is
     * forcibly released, because the host may take a long time to notice the lost connection.
     *
     * @param before the lock held on this host before a reconnect
     * @param holder describes this run to others that find the host locked
     * @throws Failure of kind LOCKED if another run holds the lock; names the holder and start time
     */
    HostLock take(Connection connection, SpareShell shells, String machineId, Optional<HostLock> before, String holder)
            throws Failure, InterruptedException {
        Lock first = acquiring.computeIfAbsent(machineId, _ -> new ReentrantLock());
        Optional<HostLock> ofOtherName;
        first.lockInterruptibly();
        try {
            ofOtherName = Optional.ofNullable(byMachine.get(machineId)).filter(HostLock::isHeld);
            if (ofOtherName.isEmpty()) {
                HostLock lock = acquire(connection, shells, before, holder, ofOtherName);
                byMachine.put(machineId, lock);
                return lock;
            }
        } finally {
            first.unlock();
        }
        // Clones of a running machine have its ID, so the host must confirm that it is locked.
        return acquire(connection, shells, before, holder, ofOtherName);
    }

    private HostLock acquire(
            Connection connection,
            SpareShell shells,
            Optional<HostLock> before,
            String holder,
            Optional<HostLock> ofOtherName)
            throws Failure, InterruptedException {
        String machine =
                before.map(HostLock::machine).orElse(connection.target().name());
        for (int tries = 1; ; tries++) {
            HostLock lock = HostLock.begin(connection, shells, machine);
            // Register before acquiring: another name for the machine may encounter the lock
            // immediately.
            held.put(lock.word(), lock);
            boolean taken = false;
            try {
                Optional<LockHolder> other = lock.take(token, holder, timeout);
                taken = other.isEmpty();
                if (taken) {
                    return lock;
                }
                LockHolder current = other.get();
                HostLock own = held.get(current.nonce());
                if (own != null && own.isHeld()) {
                    return own;
                }
                boolean ours = current.token().equals(token);
                if (!(ours || current.isGone()) || tries == MAX_ATTEMPTS || !current.kill(connection, !ours)) {
                    throw current.refusal(connection);
                }
            } catch (Failure failure) {
                // One user may be unable to see the processes of another.
                return ofOtherName
                        .filter(own -> failure.is(HostLock.Reason.HOLDER_NOT_VISIBLE) && own.isHeld())
                        .orElseThrow(() -> failure);
            } finally {
                if (!taken) {
                    held.remove(lock.word());
                    lock.abandon();
                }
            }
        }
    }
}
