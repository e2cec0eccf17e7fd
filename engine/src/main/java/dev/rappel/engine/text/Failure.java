package dev.rappel.engine.text;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The only checked exception of the project: something that the user asked for did not happen.
 *
 * <p>It carries what failed, why, what to do about it, and the evidence (the last lines of a
 * program's output, a unit's journal), each apart, so that a view can lay them out and a test can
 * ask for one of them. What is wrong with a user's <em>files</em> is a {@link Diagnostic}, not a
 * failure.
 */
public final class Failure extends Exception {
    private static final long serialVersionUID = 1L;

    /**
     * The meaning of a failure for the caller; each kind has one exit code, given by the command
     * line.
     */
    public enum Kind {
        /** The command was called wrongly: an unknown name, a value out of range. */
        USAGE,
        /** A file that the user gave cannot be used as it is. */
        INVALID,
        /** Not done, on purpose or for want of something, and nothing was touched. */
        REFUSED,
        /**
         * A host cannot be reached, refuses the login, is not the host that it was, or was lost in
         * the middle of a task. What was begun on it then stands in the help.
         */
        UNREACHABLE,
        /** Somebody else is at work there. */
        LOCKED,
        /** The world is no longer what the plan saw; nothing was touched. */
        STALE,
        /** Begun without success; there was nothing to roll back. */
        FAILED,
        /** Begun without success; all that was begun has been rolled back. */
        PUT_BACK,
        /** Begun without success, and not rolled back: manual action is needed. */
        STUCK,
        /** Stopped on request, at a safe point. */
        INTERRUPTED,
    }

    /**
     * Why something failed, for code to decide on. Each layer has an enum of its own reasons and
     * assigns them where it first sees the error. The texts of a failure are for people only.
     */
    public interface Reason extends Serializable {
        /** Nobody has classified the failure. It is never evidence for anything. */
        Reason UNKNOWN = Unclassified.UNKNOWN;
    }

    private enum Unclassified implements Reason {
        UNKNOWN
    }

    private final Kind kind;
    private final Reason reason;
    private final String what;
    private final String why;
    private final String help;
    private final ArrayList<String> evidence;

    private Failure(
            Kind kind,
            Reason reason,
            String what,
            String why,
            String help,
            List<String> evidence,
            @Nullable Throwable cause) {
        super(why.isEmpty() ? what : what + ": " + why, cause);
        this.kind = kind;
        this.reason = reason;
        this.what = what;
        this.why = why;
        this.help = help;
        this.evidence = new ArrayList<>(evidence);
    }

    /** A failure of which only {@code what} is known so far; the methods below add the rest. */
    public static Failure of(Kind kind, String what) {
        return new Failure(kind, Reason.UNKNOWN, what, "", "", List.of(), null);
    }

    public Failure why(String why) {
        return new Failure(kind, reason, what, why, help, evidence, getCause());
    }

    public Failure help(String help) {
        return new Failure(kind, reason, what, why, help, evidence, getCause());
    }

    /** The lines that show it, oldest first; never a stack trace, never a secret. */
    public Failure evidence(List<String> evidence) {
        return new Failure(kind, reason, what, why, help, evidence, getCause());
    }

    /** Wraps a cause. A failure without a reason of its own takes that of the cause. */
    public Failure cause(Throwable cause) {
        Reason kept = is(Reason.UNKNOWN) && cause instanceof Failure inner ? inner.reason : reason;
        return new Failure(kind, kept, what, why, help, evidence, cause);
    }

    public Failure reason(Reason reason) {
        return new Failure(kind, reason, what, why, help, evidence, getCause());
    }

    public Reason reason() {
        return reason;
    }

    public boolean is(Reason expected) {
        return reason.equals(expected);
    }

    public Kind kind() {
        return kind;
    }

    /** {@link #what} and {@link #why} in one line. */
    @Override
    public String getMessage() {
        return why.isEmpty() ? what : what + ": " + why;
    }

    /** One sentence without a full stop: what did not happen. */
    public String what() {
        return what;
    }

    /** The explanation as far as it is known; empty where {@link #what} says it all. */
    public String why() {
        return why;
    }

    /** The next thing to do, best as a command; empty where there is nothing to say. */
    public String help() {
        return help;
    }

    public List<String> evidence() {
        return List.copyOf(evidence);
    }
}
