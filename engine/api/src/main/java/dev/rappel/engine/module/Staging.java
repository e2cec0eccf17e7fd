package dev.rappel.engine.module;

/** Marks an act that only stores something for a later task. No service loads it, even if the host reboots. */
public record Staging() implements Effect {}
