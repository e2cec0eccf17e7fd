package dev.rappel.engine;

import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.journal.Journal;
import dev.rappel.engine.ledger.InheritedChange;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.PlayHazards;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.disruption.CrashReview;
import dev.rappel.engine.plan.observe.AbandonedReservations;
import dev.rappel.engine.plan.observe.RestartingMembers;
import dev.rappel.engine.plan.planner.ObservedResult;
import dev.rappel.engine.plan.planner.Planner;
import dev.rappel.engine.plan.planner.TaskFiles;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.run.PlanRunner;
import dev.rappel.engine.run.control.RunSettings;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.RollbackPlanner;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The entry point of the engine: plans playbooks and runs plans.
 *
 * @param calls resolves tasks to module calls
 * @param forks the maximum number of hosts queried concurrently
 */
public record Session(Inventory inventory, CallResolver calls, Hosts hosts, int forks) {
    private static final NoteKind LEFT_OUT = new NoteKind("left-out");
    private static final NoteKind OWED_FOLLOW_UP = new NoteKind("owed-follow-up");

    /**
     * The plans of all plays.
     *
     * @param values the values known on each host after planning
     * @param speaks whether a run would print messages even if it changes nothing
     */
    public record Planned(
            List<PlayPlan> plays,
            LearnedValues values,
            boolean speaks,
            List<ObservedResult> observedResults,
            TaskFiles files,
            List<ClientForecast> forecasts) {
        public Planned {
            plays = List.copyOf(plays);
            observedResults = List.copyOf(observedResults);
            forecasts = List.copyOf(forecasts);
        }
    }

    /** Plans the playbooks, observing the hosts in the order that a run would use now. */
    public Planned plan(List<Playbook> playbooks) throws Failure, InterruptedException {
        return plan(playbooks, List.of(), _ -> {});
    }

    /**
     * @param unreachable the hosts excluded from the plays because they are unreachable
     * @param progress receives the title of each task before it is planned
     */
    public Planned plan(List<Playbook> playbooks, List<String> unreachable, Consumer<String> progress)
            throws Failure, InterruptedException {
        List<Play> written = playbooks.stream()
                .flatMap(playbook -> playbook.plays().stream())
                .toList();
        if (calls.isReverting()) {
            return new Planned(
                    withNotices(
                            written, new RollbackPlanner(written, inventory, calls, hosts, forks).plan(), Notices.NONE),
                    new LearnedValues(),
                    false,
                    List.of(),
                    new TaskFiles(calls),
                    List.of());
        }
        Notices notBack = RestartingMembers.await(written, calls, hosts, progress);
        Planner planner = new Planner(inventory, calls, hosts, forks, unreachable);
        List<PlayPlan> plays = planner.plan(playbooks, progress);
        // Whether a resumed run may skip a call can depend on the work after it, which only a plan shows.
        Set<Place> needed = calls.needed(planner.skipped(), plays);
        if (!needed.isEmpty()) {
            planner = new Planner(inventory, calls.needing(needed), hosts, forks, unreachable);
            plays = planner.plan(playbooks, progress).stream()
                    .map(play -> play.needing(needed))
                    .toList();
        }
        Notices crashes = new CrashReview(written, inventory, calls, hosts, planner.learnedValues())
                .of(plays, new Parallel(forks));
        plays = withNotices(written, plays, notBack.and(crashes).and(owedFollowUps()));
        List<ClientForecast> forecasts = planner.forecasts(plays);
        Notices forecastHazards = Notices.of(forecasts.stream()
                .flatMap(forecast -> forecast.hazards().stream())
                .toList());

        return new Planned(
                plays.stream()
                        .map(play -> play.number() == 0 ? play.withAdded(forecastHazards) : play)
                        .toList(),
                planner.learnedValues(),
                planner.printsMessages(),
                planner.observedResults(),
                planner.files(),
                forecasts);
    }

    private Notices owedFollowUps() {
        return Notices.of(calls.ledger().inherited().stream()
                .filter(change -> change.role() == InheritedChange.Role.TRIGGER)
                .map(change -> OWED_FOLLOW_UP
                        .of("run %s stopped before the tasks that follow its change in \"%s\"; this run executes them"
                                .formatted(
                                        change.origin(), change.entry().place().title()))
                        .on(change.host()))
                .toList());
    }

    /** Adds the notices about what earlier runs have left behind. */
    private List<PlayPlan> withNotices(List<Play> written, List<PlayPlan> plays, Notices found)
            throws InterruptedException {
        List<String> leftOut = calls.ledger().leftOut();
        Notices all = leftOut.isEmpty()
                ? found
                : found.and(Notices.of(LEFT_OUT.of("left out, with any changes that earlier runs have made there: "
                        + String.join(", ", leftOut))));
        return new AbandonedReservations(calls, hosts, new Parallel(forks))
                .addNotes(written, plays).stream()
                        .map(PlayHazards::addTo)
                        .map(play -> play.number() == 0 ? play.withAdded(all) : play)
                        .toList();
    }

    /**
     * Creates a run without starting it.
     *
     * @param journal a new journal; the run does not close it
     */
    public PlanRunner runner(Journal journal, EventListener listener, RunSettings settings) {
        return new PlanRunner(inventory, calls, hosts, journal, listener, settings);
    }
}
