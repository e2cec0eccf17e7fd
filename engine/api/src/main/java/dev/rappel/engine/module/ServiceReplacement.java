package dev.rappel.engine.module;

/**
 * Marks an act that replaces a member's data with that of another instance of its service, as a restore does. Unlike
 * an {@linkplain Disruption.Extent#OUTAGE outage}, it is also declared if the member was stopped already.
 */
public record ServiceReplacement() implements Effect {}
