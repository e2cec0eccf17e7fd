package dev.rappel.testkit;

/** The documented exit codes of {@code rappel}. They repeat the product's numbers, so that tests notice a change. */
public final class ExitCodes {
    public static final int INTERNAL_ERROR = 1;
    public static final int CHANGES_PRESENT = 2;
    public static final int FAILED = 3;
    public static final int REFUSED = 4;
    public static final int STALE_PLAN = 5;
    public static final int LOCKED = 6;
    public static final int UNREACHABLE = 7;
    public static final int ROLLED_BACK = 8;
    public static final int NEEDS_ATTENTION = 9;
    public static final int INCOMPLETE = 10;
    public static final int PAUSED = 11;
    public static final int USAGE = 64;
    public static final int INVALID = 65;
    public static final int INTERRUPTED = 130;

    private ExitCodes() {}
}
