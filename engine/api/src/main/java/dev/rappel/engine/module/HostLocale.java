package dev.rappel.engine.module;

import java.util.Set;

/** Makes user-supplied commands run in the host's locale. Rappel's own scripts run in the C locale. */
public final class HostLocale {
    /** Defines the shell function {@code use_host_locale}. */
    public static final String SCRIPT = ShellResource.text(HostLocale.class, "host-locale.sh");

    private HostLocale() {}

    /** Returns {@link #SCRIPT} for a task that sets these environment variables. */
    public static String script(Set<String> environmentNames) {
        // The shell cannot tell a task's LC_ALL=C from Rappel's.
        return environmentNames.contains("LC_ALL") ? SCRIPT + "rappel_lc_all=$LC_ALL\n" : SCRIPT;
    }
}
