package dev.rappel.cli.session;

import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.Alignment;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.InheritedChange;
import dev.rappel.engine.ledger.InheritedChange.Role;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.ledger.Outline;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resume.DrainedHosts;
import dev.rappel.engine.plan.resume.ResumeHazards;
import dev.rappel.engine.report.NextCommandText;
import dev.rappel.engine.text.BundledPlaybooks;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What unfinished runs mean for a new plan.
 *
 * <ul>
 *   <li>A new run of the same playbook on the same inventory {@linkplain InheritedChange inherits} their due follow-ups,
 *       their cut-off commands and their canaries. From then on, its own journal has what remains of them. So does
 *       another job, for the tasks that both have.
 *   <li>Any plan on that inventory is judged against their due {@code after} hooks.
 * </ul>
 */
public final class UnfinishedWork {
    private static final NoteKind UNFINISHED = new NoteKind("unfinished-changes");

    private final History history = History.ofThisUser();
    private final EarlierRuns earlier = new EarlierRuns(history);

    /** @param notices about the work that could not be taken over */
    record Inheritance(CallResolver calls, Notices notices) {}

    Inheritance inherit(PlaybookSession session, PlanRequest request) {
        CallResolver calls = session.calls();
        List<Notice> notices = new ArrayList<>();
        Set<String> hosts = Set.copyOf(session.loaded().hosts());
        RunInputs inputs = new RunInputs(
                request, LocalPaths.directory(), () -> PlanInputHashes.offline(session.loaded(), session.inventory()));
        for (RecordedRun run : earlier.unfinished(request.cluster())) {
            RunInputs recorded = RunInputs.of(run.plan());
            if (!recorded.sharesInventoryWith(inputs)) {
                continue;
            }
            List<InheritedChange> untaken = untaken(run);
            if (untaken.isEmpty() && dueHooks(run).isEmpty()) {
                earlier.markSettled(run);
            }
            boolean hasSameScope = run.plan().request().cluster().equals(request.cluster());
            List<InheritedChange> changes = untaken.stream()
                    .filter(change -> hosts.contains(change.host()) || (hasSameScope && change.concernsOtherHosts()))
                    .toList();
            if (changes.isEmpty()) {
                continue;
            }
            boolean isSameJob = recorded.isSameJobAs(inputs);
            try {
                Outline from = run.ledger(session.secrets()).outline();
                Outline to = calls.ledger().outline();
                calls = calls.inheriting(
                        isSameJob ? Alignment.align(changes, from, to) : Alignment.shared(changes, from, to));
            } catch (Failure unmatched) {
                // Nothing suggests that another job has the same tasks.
                notices.addAll(isSameJob ? unmatched(run, changes, unmatched) : List.of());
            }
        }
        return new Inheritance(calls, Notices.of(notices));
    }

    private static List<Hazard> unmatched(RecordedRun run, List<InheritedChange> changes, Failure cause) {
        return changes.stream()
                .filter(change -> change.role() == Role.TRIGGER || change.role() == Role.CUT_OFF)
                .map(change -> ResumeHazards.UNFINISHED_RUN
                        .of("run %s stopped %s \"%s\", and this run cannot take that into account: %s"
                                .formatted(
                                        run.name(),
                                        change.role() == Role.TRIGGER ? "before the tasks that follow" : "during",
                                        change.entry().place().title(),
                                        cause.getMessage()))
                        .about(change.origin())
                        .on(change.host()))
                .toList();
    }

    /** Returns a run's changes that no later run has dealt with. */
    private List<InheritedChange> untaken(RecordedRun run) {
        // A run that was locked out has taken nothing over, and an undo has no playbook to continue.
        if (!run.hasBegunPlay() || run.isUndo()) {
            return List.of();
        }
        Set<String> own = hostsOf(run.plan());
        List<InheritedChange> changes = new ArrayList<>(run.inheritableChanges());
        changes.removeIf(change -> !own.contains(change.host()) && !change.concernsOtherHosts());
        for (Iterator<RecordedRun> later = earlier.after(run).iterator(); !changes.isEmpty() && later.hasNext(); ) {
            RecordedRun next = later.next();
            if (next.hasBegunPlay()) {
                changes.removeIf(change -> hasDealtWith(next, run, change));
            }
        }
        return List.copyOf(changes);
    }

    private static boolean hasDealtWith(RecordedRun later, RecordedRun run, InheritedChange change) {
        if (later.origin().equals(run.origin())) {
            return later.isUndo()
                    ? hasUndone(later, change)
                    : hostsOf(later.plan()).contains(change.host()) || (change.concernsOtherHosts() && !later.isDone());
        }
        Acceptances.Occurrence accepted =
                new Acceptances.Occurrence(ResumeHazards.UNFINISHED_RUN.name(), change.host(), change.origin());
        return later.plan().resumed().inherited().stream().anyMatch(change::isSame)
                || later.acceptances().seen().contains(accepted)
                || (later.isDone() && RunHistory.isRollback(later.plan(), run))
                || hasRedone(later, run, change);
    }

    private static boolean hasUndone(RecordedRun undo, InheritedChange change) {
        return change.origin().equals(undo.origin())
                && undo.entries().stream()
                        .noneMatch(entry -> entry.id() == change.entry().id() && !entry.isReverting());
    }

    /** Whether a run has made the same change again, or has restarted the canary. */
    private static boolean hasRedone(RecordedRun later, RecordedRun run, InheritedChange change) {
        Entry made = change.entry();
        return RunHistory.shareInventory(later.plan(), run.plan())
                && later.entries().stream()
                        .filter(entry -> entry.place().host().equals(change.host()))
                        .anyMatch(entry -> change.role() == Role.CANARY
                                ? entry.controlsService()
                                : entry.place().title().equals(made.place().title())
                                        && entry.invocation()
                                                .arguments()
                                                .equals(made.invocation().arguments()));
    }

    /** Returns the hazards of resuming a run whose due work a later run has taken over, and may have done. */
    public Notices ofResuming(RecordedRun run, Plan plan) {
        List<InheritedChange> owed = run.inheritableChanges().stream()
                .filter(change -> change.role() == Role.TRIGGER && hostsOf(plan).contains(change.host()))
                .toList();
        List<Hazard> hazards = new ArrayList<>();
        for (RecordedRun later : owed.isEmpty() ? List.<RecordedRun>of() : earlier.after(run)) {
            List<String> hosts = later.plan().resumed().inherited().stream()
                    .filter(taken -> owed.stream().anyMatch(taken::isSame))
                    .map(InheritedChange::host)
                    .distinct()
                    .toList();
            if (!hosts.isEmpty() && later.hasBegunPlay() && !later.origin().equals(run.origin())) {
                hazards.add(ResumeHazards.SUPERSEDED_RUN
                        .of("run " + later.name() + " has taken over the handlers that this run owed")
                        .about(later.origin())
                        .on(hosts));
            }
        }
        return Notices.of(hazards);
    }

    /** Returns the notices about due hooks, and about the run that may have caused what a check has found. */
    Notices review(Plan plan) {
        List<Notice> notices = new ArrayList<>(dueHooksOfLeftOutHosts(plan));
        for (RecordedRun run : earlier.unfinished(plan.request().cluster())) {
            boolean isContinued = run.origin().equals(plan.resumed().origin());
            if (!isContinued && RunHistory.shareInventory(run.plan(), plan)) {
                dueHooks(run).forEach(open -> notices.add(DrainedHosts.review(plan, due(open, run, plan))));
            }
        }
        if (plan.isReadOnly() && plan.blocked() && !plan.resumed().isResumed()) {
            unfinishedOnHostsOf(plan).ifPresent(notices::add);
        }
        return Notices.of(notices);
    }

    private static List<Notice> dueHooksOfLeftOutHosts(Plan plan) {
        Ledger ledger = plan.resumed();
        String remedy = "include that host, so that its hook runs first, or do the hook's work by hand";
        return ledger.openHooks().stream()
                .filter(open ->
                        ledger.leftOut().contains(open.host()) && !open.titles().isEmpty())
                .map(open -> DrainedHosts.review(
                        plan, new DrainedHosts.Due(open, ledger.origin(), playOf(open, plan), false, remedy)))
                .toList();
    }

    /** Returns the due hooks of a run that no later run has continued, finished or dismissed. */
    private List<OpenHooks> dueHooks(RecordedRun run) {
        // A playbook that succeeds may itself leave a member down, and then offers no command.
        boolean mayHaveDueHooks = run.isUndo() || !run.next().isEmpty();
        List<OpenHooks> due = new ArrayList<>(mayHaveDueHooks ? run.dueHooks() : List.of());
        due.removeIf(open -> DrainedHosts.isDismissed(open, run.origin(), run.acceptances()));
        for (Iterator<RecordedRun> later = earlier.after(run).iterator(); !due.isEmpty() && later.hasNext(); ) {
            RecordedRun next = later.next();
            due.removeIf(open -> next.origin().equals(run.origin()) || RunHistory.hasSettled(next, run, open));
        }
        return due;
    }

    private DrainedHosts.Due due(OpenHooks open, RecordedRun run, Plan plan) {
        boolean isOwed = !plan.resumed().isResumed()
                && RunInputs.of(run.plan()).isSameJobAs(RunInputs.of(plan))
                && hostsOf(plan).contains(open.host());
        return new DrainedHosts.Due(open, run.origin(), playOf(open, run.plan()), isOwed, remedy(run, plan));
    }

    private static Optional<PlayPlan> playOf(OpenHooks open, Plan plan) {
        return plan.plays().stream()
                .filter(play -> play.number() == open.play())
                .findFirst();
    }

    /** Does not offer to resume a run that is rolled back, because that would apply its change to the other hosts. */
    private String remedy(RecordedRun run, Plan plan) {
        if (RunHistory.isRollback(plan, run)) {
            return "this plan rolls that run back, so do the hook's work by hand";
        }
        for (RecordedRun later : earlier.after(run)) {
            if (later.isDone() && RunHistory.isRollback(later.plan(), run)) {
                return "run " + later.name() + " has rolled that run back, so do the hook's work by hand";
            }
        }
        return run.next().stream()
                .filter(NextCommand::needsJournal)
                .findFirst()
                .map(finish -> "do the hook's work by hand, or finish it first:\n" + finish.line())
                .orElse("that run did not have the hook's playbook, so do the hook's work by hand");
    }

    private Optional<Note> unfinishedOnHostsOf(Plan plan) {
        try {
            Optional<RunHistory.Entry> entry = history.runs().unfinishedOnHostsOf(plan);
            return entry.isEmpty()
                    ? Optional.empty()
                    : Optional.of(describe(entry.get().run(), history.next(entry.get())));
        } catch (Failure unreadable) {
            return Optional.empty(); // A check needs no history.
        }
    }

    private static Note describe(RecordedRun run, List<NextCommand> next) {
        String state = run.state() instanceof RecordedRun.State.Running ? "is still running" : "has not finished";
        String playbooks = run.plan().request().playbooks().stream()
                .map(BundledPlaybooks::shorten)
                .collect(Collectors.joining(", "));
        List<String> lines = new ArrayList<>(
                List.of("run %s of %s has changed these hosts and %s".formatted(run.name(), playbooks, state)));
        lines.addAll(NextCommandText.lines(next));
        return UNFINISHED.of(String.join("\n", lines));
    }

    private static Set<String> hostsOf(Plan plan) {
        return plan.plays().stream().flatMap(play -> play.hosts().stream()).collect(Collectors.toSet());
    }
}
