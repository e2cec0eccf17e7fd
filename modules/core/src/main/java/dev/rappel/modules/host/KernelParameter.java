package dev.rappel.modules.host;

import dev.rappel.engine.module.Step;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.BackupScripts;
import dev.rappel.modules.file.path.PathUndo;

/** The inspection of a parameter of the running kernel. */
public final class KernelParameter {
    private static final String INSPECT =
            BackupScripts.REPORT + ScriptFactory.text(KernelParameter.class, "inspect-parameter.sh");

    private KernelParameter() {}

    public static Step inspection(String name, String before, String after) {
        return PathUndo.inspection(INSPECT, name, before, SysctlArguments.plain(after));
    }
}
