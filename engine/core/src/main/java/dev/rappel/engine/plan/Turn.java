package dev.rappel.engine.plan;

/** The part of a play in which one host is changed, in a play that goes host by host. */
public record Turn(int play, String host) {}
