package dev.rappel.engine.text;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.Serializable;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The project's only checked exception: an operation that the user requested did not succeed.
 *
 * <p>The summary, cause, suggested fix and evidence (such as the last lines of a program's output
 * or a unit's journal) are separate fields, so that views can lay them out and tests can check them
 * individually. A problem in the user's <em>files</em> is a {@link Diagnostic} instead.
 */
public final class Failure extends Exception {
    private static final long serialVersionUID = 1L;

    /** The category of a failure. The command line maps each kind to an exit code. */
    public enum Kind {
        /** Incorrect command-line usage, such as an unknown name or a value out of range. */
        USAGE,
        /** An input file is invalid. */
        INVALID,
        /**
         * The operation was refused, by policy or for a missing prerequisite. Nothing was changed.
         */
        REFUSED,
        /**
         * A host is unreachable, denies the login, has a changed host key, or disconnected during a task. After a
         * disconnect, the help text describes the operations that had been started on the host.
         */
        UNREACHABLE,
        /** Another run holds the host's lock. */
        LOCKED,
        /** The hosts no longer match the plan. Nothing was changed. */
        STALE,
        /** The operation failed, and there was nothing to roll back. */
        FAILED,
        /** The operation failed and was fully rolled back. */
        PUT_BACK,
        /** The operation failed and was not rolled back; manual action is needed. */
        STUCK,
        /** The operation was stopped on request, at a safe point. */
        INTERRUPTED,
        /** A roll has paused between two members, as it was asked to. Nothing has failed. */
        PAUSED;

        /** Whether a run that ends this way continues exactly where it was when it is resumed. */
        public boolean isStop() {
            return this == INTERRUPTED || this == PAUSED;
        }
    }

    /**
     * A machine-readable cause. Each layer defines its own enum of reasons and assigns one where the error is first
     * detected. Code must never branch on a failure's message.
     */
    public interface Reason extends Serializable {
        /** The reason of an unclassified failure. Callers must not assume anything about the cause. */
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

    /** Creates a failure with only a summary; the methods below add the other fields. */
    public static Failure of(Kind kind, String what) {
        return new Failure(kind, Reason.UNKNOWN, what, "", "", List.of(), null);
    }

    public Failure what(String what) {
        return new Failure(kind, reason, what, why, help, evidence, getCause());
    }

    public Failure why(String why) {
        return new Failure(kind, reason, what, why, help, evidence, getCause());
    }

    public Failure help(String help) {
        return new Failure(kind, reason, what, why, help, evidence, getCause());
    }

    /**
     * Returns a copy with supporting output lines, oldest first. They must not contain stack traces
     * or secrets.
     */
    public Failure evidence(List<String> evidence) {
        return new Failure(kind, reason, what, why, help, evidence, getCause());
    }

    /** Attaches the underlying cause. A failure that has no reason inherits the reason of the cause. */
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

    /** Returns {@link #what} and {@link #why} joined into one line. */
    @Override
    public String getMessage() {
        return why.isEmpty() ? what : what + ": " + why;
    }

    /** Returns the summary: one sentence without a full stop. */
    public String what() {
        return what;
    }

    /** Returns the cause, if known; empty if {@link #what} is sufficient. */
    public String why() {
        return why;
    }

    /** Returns the suggested next step, ideally a command; may be empty. */
    public String help() {
        return help;
    }

    public List<String> evidence() {
        return List.copyOf(evidence);
    }

    /** Returns a copy that is caused by an I/O error and describes it as the explanation. */
    public Failure because(IOException cause) {
        return why(describe(cause)).cause(cause);
    }

    /** For the most common errors, the JDK's message is only the path, and the reason is the exception's type. */
    private static String describe(IOException error) {
        String message = Objects.requireNonNullElse(error.getMessage(), "input/output error");
        return switch (error) {
            case NoSuchFileException _ -> message + " does not exist";
            case AccessDeniedException _ -> message + ": permission denied";
            case FileAlreadyExistsException _ -> message + " already exists";
            case NotDirectoryException _ -> message + " is not a directory";
            case DirectoryNotEmptyException _ -> message + " is not empty";
            case CharacterCodingException _ -> "the text is not valid UTF-8";
            case FileSystemException _, FileNotFoundException _ -> message;
            // Any other message may mean nothing without its type, as the bare name of an unknown host does.
            default ->
                error.getClass() == IOException.class
                        ? message
                        : error.getClass().getSimpleName() + " " + message;
        };
    }
}
