package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The token that all connections of a command share for one member. A login costs the member a bcrypt comparison and a
 * raft entry. Thread-safe.
 */
public final class TokenCache implements AutoCloseable {
    /** The outcome of one login. Compared by identity, because etcd may issue the same token twice. */
    static final class Session {
        private final Optional<Value.Secret> token;

        Session(Optional<Value.Secret> token) {
            this.token = token;
        }

        /** Returns empty if authentication was disabled. */
        Optional<Value.Secret> token() {
            return token;
        }
    }

    private final ReentrantLock loginLock = new ReentrantLock();
    private final AtomicReference<@Nullable Session> session = new AtomicReference<>();
    private final AtomicReference<@Nullable Failure> lastFailure = new AtomicReference<>();

    /** The process that has issued the token; empty if it is unknown. */
    private volatile String issuer = "";

    /**
     * Forgets the token of an earlier process.
     *
     * @param process identifies the member's present one; empty if it is unknown
     */
    public synchronized void useWith(String process) {
        if (!issuer.isEmpty() && !issuer.equals(process)) {
            session.set(null);
        }
        issuer = process;
    }

    /** Returns the session, logging in if there is none. Callers that wait for a login share its outcome. */
    Session get(Parallel.Piece<Optional<Value.Secret>> login) throws Failure, InterruptedException {
        Failure earlier = lastFailure.get();
        loginLock.lockInterruptibly();
        try {
            Session current = session.get();
            Failure meanwhile = lastFailure.get();
            if (current != null) {
                return current;
            } else if (meanwhile != null && !meanwhile.equals(earlier)) {
                throw meanwhile;
            }
            Session opened = new Session(login.run());
            session.set(opened);
            return opened;
        } catch (Failure failure) {
            lastFailure.set(failure);
            throw failure;
        } finally {
            loginLock.unlock();
        }
    }

    Optional<Value.Secret> token() {
        return Optional.ofNullable(session.get()).flatMap(Session::token);
    }

    /** Forgets a session if a call's failure shows it to be invalid, and returns whether a new one may succeed. */
    boolean discardAfter(Failure failure, Session used) {
        boolean isRejected = used.token().isEmpty()
                ? failure.reason() instanceof EtcdError error && error.isAuthRejection()
                : failure.is(EtcdError.INVALID_AUTH_TOKEN) || failure.is(EtcdError.AUTH_OLD_REVISION);
        // A restored member does not reject a token of the former cluster, but waits for its log index
        // (auth/simple_token.go).
        boolean mayBeForeign = issuer.isEmpty() && used.token().isPresent() && failure.is(RpcReason.TIMEOUT);
        if ((isRejected || mayBeForeign) && session.compareAndSet(used, null)) {
            // A connection that has outlived a restart gets its next token from a process that it does not know.
            issuer = "";
        }
        return isRejected;
    }

    @Override
    public void close() {
        session.set(null);
    }
}
