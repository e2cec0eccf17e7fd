package dev.rappel.modules.systemd;

import dev.rappel.modules.ScriptFactory;

/** The shell function {@code unread}, which finds unit files that systemd has not loaded yet. */
public final class UnreadUnitFiles {
    public static final String SCRIPT = ScriptFactory.text(UnreadUnitFiles.class, "unread.sh");

    private UnreadUnitFiles() {}
}
