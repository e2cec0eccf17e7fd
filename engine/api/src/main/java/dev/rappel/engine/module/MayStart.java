package dev.rappel.engine.module;

/**
 * Declares a start that no {@link Disruption} or {@link ServiceStart} describes exactly, such as one in the text of a
 * command. Only the start checks read it: it affects neither the order of hosts nor a rollback.
 *
 * @param restarts whether a target that is running gets a new process
 */
public record MayStart(Disruption.Target target, boolean restarts) implements Effect {}
