package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.MayStart;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Asks the service guards whether the members will come up again: before a start or restart, and before a stop that the
 * plan follows with a start. It takes their {@link Safeguard}s. It precedes the rest of the {@link Gate}, so a refusal costs no leadership transfer, and
 * its queries do not count against the lifetime of a verdict.
 */
public record StartGate(RunLog log, RunPlaybook playbook, RunHosts hosts, Guards guards) {

    /** Returns why an act must not be performed. */
    Optional<GuardVerdict.Denied> denial(Request.ForAct request) throws Failure, InterruptedException {
        List<MayStart> starts = UpcomingStart.startsOf(List.of(request.act()));
        StartReview review = ofAct(request).and(starts.isEmpty() ? ofStop(request) : ofStart(request, starts));
        Notices notices = review.notices().on(request.on());
        // A denial comes first, because accepting a hazard would not help.
        if (review.denial().isPresent()) {
            log.notices().show(request.place(), notices);
            return review.denial();
        }
        log.notices().admit(request.place(), notices);
        log.safeguards().take(request.place(), review.safeguards());
        return Optional.empty();
    }

    private StartReview ofAct(Request.ForAct request) throws Failure, InterruptedException {
        Attempt<?, ?> attempt = request.attempt();
        MemberFinder finder = guards.finder(request.place().play());
        if (!request.act().kind().changes() || !finder.affectsLaterStarts(request.on(), List.of(request.act()))) {
            return StartReview.NONE;
        }
        return finder.reviewActs(
                List.of(request.act()),
                List.of(),
                hosts.open(attempt),
                finder.settings(attempt.task(), attempt.ready()));
    }

    private StartReview ofStart(Request.ForAct request, List<MayStart> starts) throws Failure, InterruptedException {
        Attempt<?, ?> attempt = request.attempt();
        MemberFinder finder = guards.finder(request.place().play());
        return finder.reviewStart(
                describe(request, request.place().taskIndex(), starts, changeOf(request), List.of(), List.of()),
                hosts.open(attempt),
                finder.settings(attempt.task(), attempt.ready()));
    }

    private StartReview ofStop(Request.ForAct request) throws Failure, InterruptedException {
        Place place = request.place();
        List<Disruption.Target> stopped =
                CommandRules.interruptedTargets(List.of(request.act())).toList();
        // Members that are down lose nothing by a stop. A play that allows an outage has not searched for members.
        boolean maySpoil =
                !request.members().isEmpty() || request.attempt().plan().allowsOutage();
        if (stopped.isEmpty()
                || !maySpoil
                || request.act().reloadsService()
                || !request.on().equals(place.host())) {
            return StartReview.NONE;
        }
        Optional<StartAfterStop> found = StartAfterStop.find(
                playbook.plan().plays(),
                place,
                target -> stopped.contains(target)
                        || request.members().stream()
                                .anyMatch(member -> member.member().isStartedBy(target)),
                task -> playbook.writtenTask(task).delegateTo().isPresent(),
                log.changesSincePlan(request.on()).stream().anyMatch(Entry::hasSideEffects));
        if (found.isEmpty()) {
            return StartReview.NONE;
        }
        StartAfterStop next = found.get();
        List<PendingChange> before = Stream.concat(Stream.of(changeOf(request)), next.between().stream())
                .toList();
        List<PendingChange> anywhere = Stream.concat(Stream.of(changeOf(request)), next.anywhere().stream())
                .toList();
        MemberFinder finder = guards.finder(place.play());
        // The variables of a later play cannot be evaluated before it begins.
        Task task = next.task().play() == place.play()
                ? playbook.writtenTask(next.task())
                : request.attempt().task();
        StartReview review = finder.reviewStart(
                describe(request, next.task(), next.starts(), next.change(), before, anywhere),
                hosts.open(request.attempt()),
                finder.settings(task, request.attempt().ready()));
        // The start itself shows the notes, but a hazard must keep the member running.
        return new StartReview(
                review.denials(), Notices.of(review.notices().hazards()), review.notes(), review.safeguards());
    }

    private static PendingChange changeOf(Request.ForAct request) {
        List<Act> acts = List.of(request.act());
        Attempt<?, ?> attempt = request.attempt();
        return new PendingChange(
                attempt.task().module().name(), acts, !attempt.ready().changesAnything(acts));
    }

    private UpcomingStart describe(
            Request.ForAct request,
            TaskIndex task,
            List<MayStart> starts,
            PendingChange change,
            List<PendingChange> before,
            List<PendingChange> anywhere) {
        String host = request.place().host();
        List<Entry> earlier = log.changesOn(request.on());
        List<Disruption.Target> targets = starts.stream().map(MayStart::target).toList();
        Stream<Interruption.Member> members = Stream.concat(
                request.members().stream().map(AffectedMember::identity),
                earlier.stream()
                        .filter(entry ->
                                CommandRules.interruptedTargets(entry.acts()).anyMatch(targets::contains))
                        .flatMap(entry -> entry.interruptions().stream())
                        .filter(interruption -> !interruption.undeclared())
                        .map(Interruption::member));
        return new UpcomingStart(
                ServiceMember.Purpose.ACT,
                starts,
                change,
                before,
                members.map(member -> new UpcomingStart.Interrupted(member.service(), member.unit()))
                        .toList(),
                earlier.stream()
                        .flatMap(entry -> entry.intent().checkpoint().stream())
                        .toList(),
                new UpcomingStart.Surroundings(
                        anywhere,
                        UpcomingStart.isInOutage(
                                starts,
                                request.attempt().plan().allowsOutage()
                                        || playbook.plan(task.play()).allowsOutage(),
                                playbook.plan().plays().stream()
                                        .limit(task.play())
                                        .anyMatch(PlayPlan::allowsOutage)),
                        playbook.plan(task.play())
                                .tasks()
                                .get(task.task())
                                .startsBesides(
                                        host, guards.partitionOf(request.place().play(), host))));
    }
}
