package dev.rappel.engine.plan.planner;

import dev.rappel.engine.value.Value;

/**
 * The message of a task that had nothing to do when it was planned, with its result. A read-only playbook reports these
 * if it is blocked and so never runs.
 */
public record ObservedResult(int play, int task, int iteration, String host, String message, Value.MapValue result) {}
