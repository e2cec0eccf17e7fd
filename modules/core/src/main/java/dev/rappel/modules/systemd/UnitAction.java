package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Effect;
import java.util.Optional;

/** A {@code systemctl} action on a unit, or a daemon-reload that the unit requires. */
public enum UnitAction implements Effect {
    START("start"),
    RESTART("restart"),
    RELOAD("reload"),
    STOP("stop"),
    ENABLE("enable"),
    DISABLE("disable"),
    MASK("mask"),
    UNMASK("unmask"),
    DAEMON_RELOAD("daemon-reload");

    private final String word;

    UnitAction(String word) {
        this.word = word;
    }

    /** The {@code systemctl} verb, which the plan also shows. */
    public String word() {
        return word;
    }

    /** Returns the {@code systemctl} action that the given {@code Act} performs, or empty if it writes a drop-in. */
    public static Optional<UnitAction> of(Act act) {
        return act.effects(UnitAction.class).findFirst();
    }

    /** Returns the job that a task's {@code state} asks for. The languages differ in what counts as running. */
    public static Optional<UnitAction> toReach(SystemdArguments.State wanted, UnitState unit, boolean running) {
        return switch (wanted) {
            case STARTED -> running ? Optional.empty() : Optional.of(START);
            case RESTARTED -> Optional.of(running || unit.startQueued() ? RESTART : START);
            case RELOADED -> Optional.of(running ? RELOAD : START);
            case STOPPED -> unit.alive() || unit.startQueued() ? Optional.of(STOP) : Optional.empty();
        };
    }

    /** Whether the action affects the process rather than the unit's files. */
    public boolean isAboutProcess() {
        return this == START || this == RESTART || this == RELOAD || this == STOP;
    }

    /** Whether the action creates or removes links to the unit file. */
    public boolean isAboutLinks() {
        return this == ENABLE || this == DISABLE || this == MASK || this == UNMASK;
    }
}
