package dev.rappel.engine.module;

/** Marks an act that writes only on the control machine, so that a run's summary does not call its host changed. */
public record ControlMachineWrite() implements Effect {}
