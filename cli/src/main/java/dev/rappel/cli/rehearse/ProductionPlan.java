package dev.rappel.cli.rehearse;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.text.Failure;

/** What the playbooks would do on production's members. */
sealed interface ProductionPlan {
    record Planned(Plan plan) implements ProductionPlan {}

    /** A run would be refused. */
    record Unplannable(Failure cause) implements ProductionPlan {}

    /** Production is not accessible, because the rehearsal is from a bundle. */
    record Unknown() implements ProductionPlan {}
}
