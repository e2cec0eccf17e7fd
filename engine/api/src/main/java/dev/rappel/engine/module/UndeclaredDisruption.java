package dev.rappel.engine.module;

/**
 * Marks an act that may disrupt anything on its host without saying so, as a user's command may. It runs on one serving
 * member of a cluster at a time. No guard is checked before it, and it reserves nothing.
 */
public record UndeclaredDisruption() implements Effect {}
