package dev.rappel.lab.load;

import java.time.Instant;

/**
 * A lease that ended although the client tried to keep it alive.
 *
 * @param id the lease ID in hexadecimal, as etcdctl prints it
 * @param renewed when the last successful renewal, or the grant, was sent
 * @param noticed when a member reported the loss
 */
public record LostLease(String id, Cause cause, Instant renewed, Instant noticed) {
    /** How the lease was lost. */
    public enum Cause {
        /** No renewal succeeded for a whole TTL, which an outage can explain. */
        EXPIRED("expired"),
        /** The lease was gone before its TTL had passed. */
        REVOKED("revoked before its TTL had passed"),
        /** The lease was renewed, but its key was deleted or detached. */
        KEY_MISSING("lost its key");

        private final String text;

        Cause(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }
}
