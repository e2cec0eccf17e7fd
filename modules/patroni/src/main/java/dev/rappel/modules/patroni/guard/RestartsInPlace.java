package dev.rappel.modules.patroni.guard;

/** Marks the arguments of a task that restarts only PostgreSQL, so that a primary can keep its leader key. */
public interface RestartsInPlace {}
