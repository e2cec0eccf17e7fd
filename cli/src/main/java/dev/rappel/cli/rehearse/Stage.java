package dev.rappel.cli.rehearse;

import java.util.Locale;

/** The runs of a rehearsal, in order. */
enum Stage {
    PLAYBOOK,
    ROLLBACK,
    /** The playbook again, for a twin that is kept. */
    REPEAT;

    /** Returns the name used in output and for directories. */
    String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
