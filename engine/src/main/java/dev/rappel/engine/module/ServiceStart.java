package dev.rappel.engine.module;

/** Declares that an act starts something that is down, which ends a lasting {@link Disruption}. */
public record ServiceStart(Disruption.Target target) implements Effect {}
