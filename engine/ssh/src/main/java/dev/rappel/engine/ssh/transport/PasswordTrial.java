package dev.rappel.engine.ssh.transport;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Lets one shell at a time try a password until a host has accepted it. Hosts often share an account, which a few
 * failures lock. Thread-safe.
 */
public final class PasswordTrial {
    private final Set<String> acceptedBy = new HashSet<>();
    private final SequencedSet<String> rejectedBy = new LinkedHashSet<>();
    private final Set<String> tryingOn = new HashSet<>();

    /**
     * Waits for the verdict of a trial that concerns this host; each trial has a deadline of its own. If the result is
     * empty, the caller may send the password, and must then call {@link #end}.
     *
     * @return the host whose rejection forbids sending it
     */
    public synchronized Optional<String> begin(String host) throws InterruptedException {
        // Once one host has accepted it, it is no typing error, but another host may have an account of its own.
        while (acceptedBy.isEmpty() ? !tryingOn.isEmpty() : tryingOn.contains(host)) {
            wait();
        }
        if (rejectedBy.contains(host)) {
            return Optional.of(host);
        } else if (acceptedBy.isEmpty() && !rejectedBy.isEmpty()) {
            return Optional.of(rejectedBy.getFirst());
        }
        if (!acceptedBy.contains(host)) {
            tryingOn.add(host);
        }
        return Optional.empty();
    }

    public enum Verdict {
        ACCEPTED,
        REJECTED,
        /** The host did not answer, or has failed for another reason. */
        UNKNOWN
    }

    public synchronized void end(String host, Verdict verdict) {
        switch (verdict) {
            case ACCEPTED -> acceptedBy.add(host);
            case REJECTED -> rejectedBy.add(host);
            case UNKNOWN -> {}
        }
        tryingOn.remove(host);
        notifyAll();
    }
}
