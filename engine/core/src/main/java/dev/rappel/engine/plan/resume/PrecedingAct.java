package dev.rappel.engine.plan.resume;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;

/** An act that precedes a task on the same machine, and the task iteration that performs it. */
public record PrecedingAct(Place place, Act act) {}
