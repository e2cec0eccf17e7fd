package dev.rappel.cli.lab;

/**
 * A command that forwards its arguments to another program. Options after the first positional
 * argument belong to that program.
 */
public interface PassThroughCommand {}
