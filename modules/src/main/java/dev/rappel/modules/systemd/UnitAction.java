package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Effect;
import java.util.Optional;

/** An action on a unit, or on systemd because of it; each by {@code systemctl}'s own word. */
enum UnitAction implements Effect {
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

    /** The word for {@code systemctl} and for the plan. */
    String word() {
        return word;
    }

    /** The action of an act; empty for one that writes a drop-in. */
    static Optional<UnitAction> of(Act act) {
        return act.effects(UnitAction.class).findFirst();
    }

    /** Whether it is about what runs, not about the unit's files. */
    boolean isAboutProcess() {
        return this == START || this == RESTART || this == RELOAD || this == STOP;
    }

    /** Whether it makes and removes links to the unit's file. */
    boolean isAboutLinks() {
        return this == ENABLE || this == DISABLE || this == MASK || this == UNMASK;
    }
}
