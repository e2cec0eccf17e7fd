package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import java.util.Optional;

/** Finds why a unit cannot be brought into the desired state. Each method returns the first reason of its kind. */
public final class UnitBlockers {
    private static final String ADMIN_UNIT_DIRECTORY = "/etc/systemd/system/";

    /** The key of the property that holds systemd's errors about the unit's files, separated by {@code |}. */
    private static final String LOAD_ERRORS = "bad";

    private UnitBlockers() {}

    /** Checks that systemd has loaded the unit, if the task needs it. */
    static Optional<Change<UnitState>> ofDefinition(UnitState state, SystemdArguments args) {
        String load = state.get("LoadState");
        if (load.equals("masked")) {
            return args.wantsRunning() && !args.masked().equals(Optional.of(false)) ? masked(state) : Optional.empty();
        }
        boolean needed = args.wantsRunning() || enables(args) || !args.dropIns().isEmpty();
        if (needed && load.equals("bad-setting")) {
            String errors = state.get(LOAD_ERRORS).replace("|", "; ");
            return untilChanged(
                    "systemd rejects " + state.unit() + (errors.isEmpty() ? "" : ": " + errors),
                    "correct the unit; `systemd-analyze verify " + state.unit() + "` shows the details");
        }
        if (needed && !state.known()) {
            return untilChanged(
                    "systemd cannot load the unit " + state.unit() + " (" + load + ")",
                    "install the unit in an earlier task, or correct its name");
        }
        return Optional.empty();
    }

    /** Checks the process of a unit that should run. */
    static Optional<Change<UnitState>> ofProcess(UnitState state, SystemdArguments args, boolean forcesRestart) {
        if (!args.wantsRunning()) {
            return Optional.empty();
        }
        if (!forcesRestart && state.loops().isPresent() && !state.differs()) {
            String ended = state.get("ended");
            return untilChanged(
                    "%s is in a restart loop: systemd has restarted it %s times%s"
                            .formatted(
                                    state.unit(),
                                    state.loops().get(),
                                    ended.isEmpty() ? "" : "; " + UnitProcessExit.of(ended)),
                    "journalctl -u " + state.unit() + " shows why");
        }
        if (state.active() && state.hidden()) {
            return Optional.of(new Change.Blocked<>(
                    "the task's user is not permitted to inspect which binary " + state.unit() + " runs",
                    "add `become: true` to the task"));
        }
        return Optional.empty();
    }

    /** Checks that the unit can be enabled or masked. */
    static Optional<Change<UnitState>> ofUnitFile(UnitState state, SystemdArguments args) {
        if (enables(args) && state.get("UnitFileState").equals("static") && !state.enabled()) {
            return untilChanged(
                    state.unit() + " has no [Install] section: it cannot be enabled",
                    "remove `enabled`, or add an [Install] section to the unit");
        }
        if (UnitChangePlanner.masks(state, args) && state.get("FragmentPath").startsWith(ADMIN_UNIT_DIRECTORY)) {
            return untilChanged(
                    state.unit() + " cannot be masked: the mask would overwrite its unit file",
                    "set `enabled: false`, or remove " + state.get("FragmentPath") + " first");
        }
        return Optional.empty();
    }

    /**
     * Checks that a job can succeed, and that this task has not run it in vain before.
     *
     * @param loadsFiles whether systemd reads the unit's files again first, which may add ExecReload
     */
    static Optional<Change<UnitState>> ofJob(
            UnitState state, ModuleCall<SystemdArguments> call, UnitAction job, boolean loadsFiles) {
        String served = state.get(UnitChangePlanner.SERVED);
        if (job == UnitAction.RESTART && !served.isEmpty()) {
            return untilChanged(
                    "systemd cannot restart a socket while its service " + served + " is running",
                    "stop " + served + " in an earlier task, and start it in a later one");
        }
        if (job == UnitAction.START && !state.alive() && UnitChangePlanner.hasStarted(call)) {
            return untilChanged(
                    state.unit()
                            + " has exited since it was started"
                            + UnitProcessExit.of(state.properties())
                                    .map(exit -> ": " + exit)
                                    .orElse(""),
                    "journalctl -u " + state.unit() + " shows why");
        }
        if (job == UnitAction.STOP && state.onDemand() && hasStopped(call)) {
            String by = state.get("TriggeredBy").replace(" ", " or ");
            return untilChanged(by + " has started " + state.unit() + " again", "stop " + by + " in an earlier task");
        }
        return job == UnitAction.RELOAD && !loadsFiles ? ofReload(state, Change.Lifted.BY_PROGRAMS) : Optional.empty();
    }

    /** Checks that the unit supports a reload. */
    public static <S> Optional<Change<S>> ofReload(UnitState state, Change.Lifted lifted) {
        if (!state.get(UnitReload.CAN_RELOAD).equals("no")) {
            return Optional.empty();
        }
        return Optional.of(new Change.Blocked<>(
                state.unit() + " cannot be reloaded: it has no ExecReload",
                "use `state: restarted`, or add ExecReload to the unit",
                lifted));
    }

    public static <S> Optional<Change<S>> masked(UnitState state) {
        return untilChanged(state.unit() + " is masked", "set `masked: false` to allow it to run");
    }

    private static boolean enables(SystemdArguments args) {
        return args.enabled().equals(Optional.of(true));
    }

    private static boolean hasStopped(ModuleCall<SystemdArguments> call) {
        return call.done()
                .filter(done -> done.fields().containsKey(UnitChangePlanner.STOPPED))
                .isPresent();
    }

    /** Returns a blocker that an earlier task may lift. */
    public static <S> Optional<Change<S>> untilChanged(String why, String help) {
        return Optional.of(new Change.Blocked<>(why, help, Change.Lifted.BY_ACTS));
    }
}
