package dev.rappel.engine.undo;

/**
 * What becomes of a subject, and why.
 *
 * @param detail continues the text of the reason
 */
record Decision(Action action, Reason reason, String detail) {
    static final Decision REVERT = new Decision(Action.REVERT, Reason.NONE);

    /** What becomes of a subject. */
    enum Action {
        REVERT,
        /** Its present state is saved, and it is reverted. */
        OVERWRITE,
        /** It is as before already. */
        NOTHING,
        /** Its undo steps run, and are expected to leave it in place. */
        KEEP,
        /** It can never be restored. */
        GIVE_UP,
        /** It is left alone, and a later {@code undo} can still revert it. */
        SKIP,
        /** It blocks the plan until {@code --skip} or {@code --overwrite} names it. */
        CONFLICT,
        /** It blocks the plan until {@code --skip} names it. */
        OBSTACLE;

        /** A conflict counts, because {@code --overwrite} reverts it. */
        boolean mayRevert() {
            return this == REVERT || this == OVERWRITE || this == CONFLICT;
        }

        /** Whether the subject's undo steps are left out, as far as they can be. */
        boolean omitsSteps() {
            return this == NOTHING || this == GIVE_UP || this == SKIP;
        }
    }

    /** Each text completes a sentence that begins with the subject. */
    enum Reason {
        NONE(""),
        SKIPPED("is skipped"),
        TIED("is reverted only together with "),
        SECRET_DELETED("cannot be restored: its backup held a secret, and was deleted at the end of the run"),
        BACKUP_MISSING("cannot be restored: its backup is missing"),
        CHANGED("has changed since the run"),
        EDITED_BY_RUN("has been edited by the run's commands; that version is saved"),
        REPOINTED("may have been repointed by the run's commands"),
        LIVE_DATA("holds data that was written since the run, and its old version would take its place"),
        ONLY_COPY("holds data that exists nowhere else"),
        SOURCE_GONE("was made from a file of the run that is gone"),
        GAINED_CONTENT("has gained content"),
        NEEDED_BY_LINK("is needed by the link "),
        TARGET_GONE("would point to a path that no longer exists: "),
        NEEDED_BY_PACKAGE("is needed by "),
        NEEDED_BY_KEPT_PACKAGE("is needed by "),
        CHANGES_OTHER_PACKAGES("cannot be reverted without installing "),
        HELD("is on hold (see apt-mark unhold)"),
        REFUSED("cannot be reverted: "),
        HAS_PROCESSES("has processes that would go on running: ");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    Decision(Action action, Reason reason) {
        this(action, reason, "");
    }

    Decision withDetail(String other) {
        return new Decision(action, reason, other);
    }

    /** Completes a sentence that begins with the subject. */
    String why() {
        return reason.text + detail;
    }
}
