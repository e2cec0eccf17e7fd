package dev.rappel.engine.module;

/** Marks a check that protects a roll only while it runs. A run that pauses before the act prints the note. */
public record PauseWarning(Note note) implements Effect {}
