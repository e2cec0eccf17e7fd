package dev.rappel.engine.module;

import java.util.Map;

/**
 * The effect of an act, as data of its module. The predictions of later tasks are made of it, and
 * never of the words that a plan shows or of the script that does it.
 *
 * <p>It lives as long as the plan is made or run; only its {@link #details} are saved.
 */
public interface Effect {
    /**
     * The values that an operator approves with the act, such as the versions before and after.
     * Never wording, measurements or secrets. If any effect of an act has details, plans and runs
     * compare those instead of the act's steps.
     */
    default Map<String, String> details() {
        return Map.of();
    }
}
