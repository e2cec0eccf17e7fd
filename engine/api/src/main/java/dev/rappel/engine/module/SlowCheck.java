package dev.rappel.engine.module;

/**
 * Marks a check that takes seconds and hardly uses the network. Meanwhile, the run uploads the large files of the play's
 * later tasks to a temporary directory.
 */
public record SlowCheck() implements Effect {}
