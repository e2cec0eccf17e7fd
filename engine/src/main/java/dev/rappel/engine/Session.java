package dev.rappel.engine;

import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.event.Journal;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.Hosts;
import dev.rappel.engine.plan.CallResolver;
import dev.rappel.engine.plan.HostSorter;
import dev.rappel.engine.plan.LearnedValues;
import dev.rappel.engine.plan.Planner;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.StrategyHostSorter;
import dev.rappel.engine.playbook.Playbook;
import dev.rappel.engine.run.PlanRunner;
import dev.rappel.engine.run.RunSettings;
import dev.rappel.engine.text.Failure;
import java.util.List;

/**
 * The entry point of the engine: plans playbooks on hosts, and runs plans.
 *
 * @param calls turns the playbooks' tasks into calls of modules
 * @param forks how many hosts are asked at the same time
 */
public record Session(Inventory inventory, CallResolver calls, Hosts hosts, int forks) {
    /**
     * The plans of all plays.
     *
     * @param values what is known on each host once they are made
     * @param speaks whether a run has something to say although nothing is changed
     */
    public record Planned(List<PlayPlan> plays, LearnedValues values, boolean speaks) {
        public Planned {
            plays = List.copyOf(plays);
        }
    }

    /** Looks at the hosts, in the order in which a run would go through them now. */
    public Planned plan(List<Playbook> playbooks) throws Failure, InterruptedException {
        return plan(playbooks, new StrategyHostSorter(inventory));
    }

    public Planned plan(List<Playbook> playbooks, HostSorter order)
            throws Failure, InterruptedException {
        return plan(playbooks, order, List.of());
    }

    /**
     * @param unreachable the hosts that were left out of the plays because they cannot be reached
     */
    public Planned plan(List<Playbook> playbooks, HostSorter order, List<String> unreachable)
            throws Failure, InterruptedException {
        Planner planner = new Planner(inventory, calls, hosts, order, forks, unreachable);
        List<PlayPlan> plays = planner.plan(playbooks);
        return new Planned(plays, planner.world(), planner.speaks());
    }

    /**
     * One run, which has not begun.
     *
     * @param journal a new one, which stays open
     */
    public PlanRunner runner(Journal journal, EventListener listener, RunSettings settings) {
        return new PlanRunner(inventory, calls, hosts, journal, listener, settings);
    }
}
