package dev.rappel.engine.module;

/** Marks a check that protects a roll only while it runs. A run that pauses before the act prints the text. */
public record PauseWarning(String text) implements Effect {}
