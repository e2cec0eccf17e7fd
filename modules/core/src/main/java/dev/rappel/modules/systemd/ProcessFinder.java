package dev.rappel.modules.systemd;

import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.kubelet.ManifestDirectory;

/** Finds the processes of a binary, with their supervisors, flags and start times. */
public final class ProcessFinder {
    /**
     * Defines the shell functions {@code processes BINARY}, {@code flags_of PID}, {@code age_of PID} and {@code
     * start_of PID}, and those of {@link ProcessSupervisors}.
     */
    public static final String SCRIPT =
            ProcessSupervisors.SCRIPT + ScriptFactory.text(ProcessFinder.class, "processes.sh");

    /** Like {@link #SCRIPT}, and also defines the functions that find the manifests of static pods, such as {@code manifest_of BINARY}. */
    public static final String WITH_MANIFESTS =
            SCRIPT + ManifestDirectory.SEARCH + ScriptFactory.text(ProcessFinder.class, "manifests.sh");

    private ProcessFinder() {}
}
