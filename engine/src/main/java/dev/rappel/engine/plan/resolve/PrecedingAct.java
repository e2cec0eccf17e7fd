package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.module.Act;

/**
 * An act that precedes a task on the same machine.
 *
 * @param host the host whose task performs the act; for a delegated task, the delegating host
 * @param play the index of that task's play
 * @param task its index in that play
 */
public record PrecedingAct(String host, int play, int task, Act act) {}
