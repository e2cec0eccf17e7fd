package dev.rappel.engine.run.guard;

import java.util.List;

/** What a call waits for before it changes its host. */
public sealed interface Wait {
    /** The members of a cluster are interrupted one at a time. */
    record ForWave() implements Wait {}

    /** Its host leads, and hands over before its first change once the other members are done. */
    record HeldBack() implements Wait {}

    /** It can go on as soon as these leaders on its host have handed over. */
    record ForHandover(List<Request.ForAct> handovers) implements Wait {}

    /** It can go on as soon as its host has run the {@code before} hook. */
    record ForBeforeHook() implements Wait {}

    default boolean isForOtherHosts() {
        return this instanceof ForWave || this instanceof HeldBack;
    }
}
