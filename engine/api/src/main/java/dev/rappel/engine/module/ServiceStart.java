package dev.rappel.engine.module;

/** Declares that an act starts a stopped target, which ends a lasting {@link Disruption}. */
public record ServiceStart(Disruption.Target target) implements Effect {}
