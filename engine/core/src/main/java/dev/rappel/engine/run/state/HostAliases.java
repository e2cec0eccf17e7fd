package dev.rappel.engine.run.state;

import dev.rappel.engine.host.Hosts;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Detects machines that appear in the inventory under several names and serializes their changes,
 * which would otherwise see each other's partial changes. Thread-safe.
 */
public final class HostAliases {
    private final Hosts hosts;
    private final Map<String, String> canonicalNames = new ConcurrentHashMap<>();
    private final Map<String, Lock> locks = new ConcurrentHashMap<>();

    public HostAliases(Hosts hosts) {
        this.hosts = hosts;
    }

    /** Records which machine an inventory host refers to. The host must already be locked. */
    public void add(String host) {
        String machine = hosts.machine(host);
        canonicalNames.put(host, machine);
        if (!machine.equals(host)) {
            locks.putIfAbsent(machine, new ReentrantLock(true));
        }
    }

    /** Returns the canonical name of the host's machine. */
    public String of(String host) {
        return canonicalNames.getOrDefault(host, host);
    }

    public boolean hasSeveralNames(String host) {
        return locks.containsKey(of(host));
    }

    /**
     * Acquires exclusive use of the host's machine. Does nothing if the machine has only one name in the inventory.
     */
    public Hold take(String host) throws InterruptedException {
        Lock lock = locks.get(of(host));
        if (lock == null) {
            return () -> {};
        }
        lock.lockInterruptibly();
        return lock::unlock;
    }

    /** Exclusive use of a machine under one of its names. */
    public interface Hold extends AutoCloseable {
        @Override
        void close();
    }
}
