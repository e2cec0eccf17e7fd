package dev.rappel.engine.command;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;

/** Records that an act's text reloads a unit, so that a rollback reloads it too. No guard is asked about it. */
public record InferredReload(Disruption.Unit unit) implements Effect {}
