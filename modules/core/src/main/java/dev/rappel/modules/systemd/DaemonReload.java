package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.modules.ScriptFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Handles a task that sets {@code daemon_reload} without naming a unit. Such a task acts on the systemd manager
 * itself.
 */
public final class DaemonReload {
    /** The paths that systemd and its standard generators read. */
    public static final List<String> SOURCES = List.of(
            "/etc/systemd",
            "/run/systemd/system",
            "/usr/local/lib/systemd",
            "/usr/lib/systemd",
            "/lib/systemd",
            "/etc/fstab",
            "/etc/crypttab",
            "/etc/init.d",
            "/etc/containers/systemd");

    private static final String SUBJECT = "systemd";
    private static final String NEEDED = "NeedDaemonReload";
    public static final String QUERY = ScriptFactory.text(DaemonReload.class, "changed-unit-files.sh");
    private static final Step RELOAD =
            UnitChangePlanner.run(ScriptFactory.text(DaemonReload.class, "daemon-reload.sh"));

    public static final Undo UNDO = new Undo.Steps(List.of(), List.of(RELOAD));

    private DaemonReload() {}

    static ObservationMethod<UnitState> observe() {
        return new ObservationMethod.Scripted<>(query(), DaemonReload::read);
    }

    public static Script query() {
        return ScriptFactory.reading(QUERY, SOURCES.toArray(String[]::new));
    }

    public static UnitState read(ScriptResult reply) {
        return state(!reply.out().isBlank());
    }

    private static UnitState state(boolean needed) {
        return new UnitState("", Map.of(NEEDED, needed ? "yes" : "no"), false, false, List.of(), Map.of(), false);
    }

    public static UnitState predict(UnitState observed, List<Act> earlier) {
        boolean changed = earlier.stream()
                .filter(act -> act.kind().changes())
                .map(act -> act.subject() + "/")
                .anyMatch(path -> SOURCES.stream().anyMatch(source -> path.startsWith(source + "/")));
        return changed ? observed.with(NEEDED, "yes") : observed;
    }

    /**
     * Always plans a daemon-reload, because a generator can read any file. The reload is reported as a change only if
     * one of the files that systemd is known to read has changed.
     */
    static Change<UnitState> diff(UnitState state, ModuleCall<SystemdArguments> call) {
        if (!call.args().daemonReload() || call.done().isPresent()) {
            return new Change.None<>();
        }
        return new Change.Some<>(List.of(act(state, false)), state(false), Set.of());
    }

    /** The act is a change if it loads changed files, so that a rollback loads the restored ones. */
    public static Act act(UnitState state, boolean reexecutes) {
        Act.Kind kind = state.needsDaemonReload() ? Act.Kind.CHANGE : Act.Kind.CHECK;
        return reexecutes
                ? Act.quiet(kind, SUBJECT, "daemon-reexec", UnitChangePlanner.run("systemctl daemon-reexec"), RELOAD)
                : Act.quiet(kind, SUBJECT, UnitAction.DAEMON_RELOAD.word(), RELOAD);
    }
}
