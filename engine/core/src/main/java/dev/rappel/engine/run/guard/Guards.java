package dev.rappel.engine.run.guard;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardHazards;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MemberRestart;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.plan.RewritingMember;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.observe.DisruptedMembers;
import dev.rappel.engine.plan.observe.DownMember;
import dev.rappel.engine.plan.observe.DownMemberCluster;
import dev.rappel.engine.plan.observe.HostSurvey;
import dev.rappel.engine.plan.observe.ImpliedDisruptions;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.observe.MemberHosts;
import dev.rappel.engine.plan.observe.ReservationOutlook;
import dev.rappel.engine.plan.observe.RestrictionRules;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.access.TaskHostAccess;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/** Puts a run's questions to the guards of its services, plays and modules. Thread-safe. */
public final class Guards {
    /** The maximum number of reconnects while waiting for a member. */
    private static final int MAX_RECONNECTS = 3;

    private static final NoteKind START_NOT_COMPARED = new NoteKind("start-not-compared");

    private record MemberOfChange(long entry, Interruption.Member member) {}

    private final RunLog log;
    private final RunControl control;
    private final RunPlaybook playbook;
    private final RunHosts hosts;
    private final CallResolver calls;
    private final Hosts connections;

    // The live objects behind this run's entries. Those of other entries are looked up.
    private final Map<Long, CallResolution.Ready<?, ?>> knownCalls = new ConcurrentHashMap<>();
    private final Map<MemberOfChange, AffectedMember> knownMembers = new ConcurrentHashMap<>();

    public Guards(
            RunLog log,
            RunControl control,
            RunPlaybook playbook,
            RunHosts hosts,
            CallResolver calls,
            Hosts connections) {
        this.log = log;
        this.control = control;
        this.playbook = playbook;
        this.hosts = hosts;
        this.calls = calls;
        this.connections = connections;
    }

    MemberFinder finder(int play) {
        return new MemberFinder(calls, playbook.play(play), playbook.values(), log.ledger()::ledger);
    }

    private TaskHostAccess open(Place place, AffectedMember member) throws Failure, InterruptedException {
        return hosts.open(place, member.host(), member.privileges());
    }

    /** Returns the place of events that belong to no task. */
    static Place placeOf(int play, String host) {
        return new Place(play, 0, 0, host, "service guard");
    }

    public List<String> partitionOf(int play, String host) {
        return playbook.partitions(play).partitionOf(host);
    }

    public void remember(Entry change, CallResolution.Ready<?, ?> call, List<AffectedMember> interrupted) {
        knownCalls.put(change.id(), call);
        interrupted.forEach(member -> knownMembers.put(new MemberOfChange(change.id(), member.identity()), member));
    }

    /** Returns the call that made a change; empty if the playbook no longer makes it. */
    public Optional<CallResolution.Ready<?, ?>> callOf(Entry change) {
        return Optional.<CallResolution.Ready<?, ?>>ofNullable(knownCalls.get(change.id()))
                .or(() -> calls.callOf(
                        change,
                        playbook.play(change.place().play()),
                        playbook.host(change.place().host()),
                        playbook.values().bindings(change.place().host())));
    }

    private GuardSettings settings(Entry change) {
        return finder(change.place().play()).settings(change, callOf(change));
    }

    /** Reads settings from the variables of a task. */
    public <R extends Record> R settings(Class<R> type, Attempt<?, ?> attempt) throws Failure {
        return finder(attempt.place().play())
                .settings(attempt.task())
                .fromVariables(type, attempt.place().host());
    }

    /** Returns the members that an act would take down now. */
    DisruptedMembers disruptedBy(Attempt<?, ?> attempt, Act act) throws Failure, InterruptedException {
        if (MemberFinder.guardedTargets(act).isEmpty()) {
            return DisruptedMembers.of(List.of());
        }
        MemberFinder finder = finder(attempt.place().play());
        DisruptedMembers members = finder.disruptedBy(
                act,
                hosts.open(attempt),
                attempt.ready().privileges(),
                finder.settings(attempt.task(), attempt.ready()));
        MemberFinder.requireAttached(act, members, hosts.open(attempt));
        return members;
    }

    /** See {@link MemberFinder#isRepair}. A guard that fails finds no member. */
    boolean isRepair(Attempt<?, ?> attempt, Act act) throws Failure, InterruptedException {
        MemberFinder finder = finder(attempt.place().play());
        TaskHostAccess host = hosts.open(attempt);
        try {
            return finder.isRepair(act, host, attempt.ready().privileges(), finder.settings(attempt.task()));
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            return false;
        }
    }

    /** Searches for the members of a request from scratch, as after another act. */
    DisruptedMembers disruptedBy(Request request) throws Failure, InterruptedException {
        return switch (request) {
            case Request.ForAct act -> disruptedBy(act.attempt(), act.act());
            case Request.ForRollback rollback -> disruptedByUndo(rollback.change());
        };
    }

    /** See {@link DisruptedMembers#findAgain}. */
    DisruptedMembers findAgain(Request request) throws Failure, InterruptedException {
        return RunHosts.retryOnce(() -> switch (request) {
            case Request.ForAct act -> {
                DisruptedMembers members = act.found().findAgain(hosts.open(act.attempt()));
                MemberFinder.requireAttached(act.act(), members, hosts.open(act.attempt()));
                yield members;
            }
            case Request.ForRollback rollback -> rollback.found().findAgain(hosts.open(rollback.change()));
        });
    }

    /** See {@link MemberFinder#mayRewriteConfig}. */
    public boolean mayRewriteConfig(Entry change) {
        return finder(change.place().play()).mayRewriteConfig(change);
    }

    /** Returns the members that reverting a change would take down now. */
    public DisruptedMembers disruptedByUndo(Entry change) throws Failure, InterruptedException {
        return change.undoTargets().isEmpty()
                ? DisruptedMembers.of(List.of())
                : finder(change.place().play()).disruptedByUndo(change, hosts.open(change), settings(change));
    }

    /** Returns the steps that wait for the interruptions which follow if a change's units are started now. */
    public List<Step> waitsAfterStart(Entry change) throws Failure, InterruptedException {
        return ImpliedDisruptions.waits(finder(change.place().play()).impliedByStart(change, hosts.open(change)));
    }

    /** See {@link DisruptedMembers#guarded}. */
    public List<AffectedMember> affectedByUndo(Entry change) throws Failure, InterruptedException {
        return disruptedByUndo(change).guarded();
    }

    /** Returns a host's members of the services that a play may interrupt there. A guard that fails finds none. */
    public List<AffectedMember> mayBeAffected(int play, String host) throws InterruptedException {
        RunAs user = calls.elevatedPrivileges(playbook.play(play), playbook.host(host));
        Predicate<String> services = service -> playbook.interruptions(play).mayInterrupt(host, service);
        try {
            return control.interruptibly(() ->
                    finder(play).allOn(hosts.open(placeOf(play, host), host, user), user, services));
        } catch (Failure unknown) {
            return List.of();
        }
    }

    /** Finds a planned member; empty if it is down. */
    Optional<AffectedMember> find(Place place, RewritingMember planned) throws Failure, InterruptedException {
        return findRewriting(
                        place,
                        planned.host(),
                        planned.member().unit(),
                        planned.tasks().getFirst())
                .stream()
                .filter(member -> member.identity().isSame(planned.member()))
                .findFirst();
    }

    /** Finds the members in a unit whose handover rewrites their configuration, with the user and variables of a task. */
    List<AffectedMember> findRewriting(Place place, String host, String unit, int number)
            throws Failure, InterruptedException {
        Task task = playbook.play(place.play()).tasks().get(number);
        RunAs user = calls.privileges(task, playbook.host(host));
        MemberFinder finder = finder(place.play());
        List<AffectedMember> members = control.interruptibly(() -> finder.affectedBy(
                RewritingMember.restartOf(unit), hosts.open(place, host, user), user, finder.settings(task)));
        return members.stream()
                .filter(member -> member.member().handoverRewritesConfig())
                .toList();
    }

    /** Finds a member that a change has interrupted; empty if it is down and its guard cannot wait for it. */
    Optional<AffectedMember> find(Entry change, Interruption interruption) throws Failure, InterruptedException {
        AffectedMember known = knownMembers.get(new MemberOfChange(change.id(), interruption.member()));
        return known != null
                ? Optional.of(known)
                : finder(change.place().play()).findRecorded(interruption, hosts.open(change), settings(change));
    }

    /** Returns the rules for the commands of an attempt. */
    private CommandRules commandRules(Attempt<?, ?> attempt) {
        return new CommandRules(
                finder(attempt.place().play()),
                attempt.task(),
                attempt.on(),
                attempt.ready().privileges());
    }

    /** Whether the {@link CommandRules} need to know the members of the host for these acts. */
    boolean needsSurvey(Attempt<?, ?> attempt, List<Act> acts) throws Failure {
        return CommandRules.appliesOn(finder(attempt.place().play()), attempt.on())
                && commandRules(attempt).needsSurvey(acts);
    }

    public HostSurvey survey(Attempt<?, ?> attempt) throws Failure, InterruptedException {
        return commandRules(attempt).survey(hosts.open(attempt));
    }

    /** Returns the members of one service on a host, with the user and variables of a change there if there is one. */
    public HostSurvey survey(String service, int play, String host, Optional<Entry> change)
            throws Failure, InterruptedException {
        RunAs user = change.map(made -> made.invocation().user())
                .orElseGet(() -> calls.elevatedPrivileges(playbook.play(play), playbook.host(host)));
        HostAccess _ = hosts.connect(host, user); // fails without waiting for a reboot
        return HostSurvey.take(
                finder(play).guardsOn(host).stream()
                        .filter(guard -> guard.service().equals(service))
                        .toList(),
                hosts.open(placeOf(play, host), host, user),
                user,
                change.map(this::settings).orElseGet(finder(play)::settings));
    }

    /** See {@link RestrictionRules}. */
    Notices restrictionHazards(Attempt<?, ?> attempt, List<Act> acts) throws Failure, InterruptedException {
        if (!RestrictionRules.appliesTo(acts)) {
            return Notices.NONE;
        }
        HostAccess host = hosts.open(attempt);
        return RestrictionRules.hazards(
                commandRules(attempt),
                acts,
                host,
                connections.processRestrictions(attempt.on(), attempt.ready().privileges()));
    }

    /** Whether the strategy of an attempt's play has a {@code guard}. */
    boolean hasPlayGuard(Attempt<?, ?> attempt) {
        return !playbook.play(attempt.place().play()).strategy().guard().isEmpty();
    }

    CommandRules.Decision decide(Attempt<?, ?> attempt, List<Act> acts, HostSurvey survey)
            throws Failure, InterruptedException {
        return commandRules(attempt).decide(acts, hosts.open(attempt), survey);
    }

    ServiceCluster clusterOf(Place place, AffectedMember member) throws Failure, InterruptedException {
        return member.member().cluster(open(place, member)).orElse(ServiceCluster.UNSHARED);
    }

    /** See {@link DownMemberCluster#find}. */
    Optional<DownMemberCluster> clusterOf(int play, DownMember member) throws InterruptedException {
        return DownMemberCluster.find(connections, finder(play), member);
    }

    /** Finds the hosts of a member's cluster. */
    MemberHosts hostsOf(int play, AffectedMember member, ServiceCluster cluster) throws InterruptedException {
        List<String> planned = playbook.plan(play).clusters().stream()
                .filter(other -> member.cluster().equals(new AffectedMember.ClusterKey(other.service(), other.id())))
                .flatMap(other -> other.hosts().stream())
                .toList();
        return MemberHosts.find(connections, finder(play), member, cluster, planned);
    }

    /** Like {@link #hostsOf}, for a member that is down and cannot describe its cluster. */
    MemberHosts hostsOfPeers(int play, AffectedMember member) throws InterruptedException {
        ServiceCluster cluster =
                MemberHosts.clusterOfPeers(connections, finder(play), member).orElse(ServiceCluster.UNSHARED);
        return MemberHosts.find(connections, finder(play), member, cluster, List.of());
    }

    /** See {@link ReservationOutlook#helpFor}. */
    public String helpIfBlocked(Attempt<?, ?> attempt, String help) throws InterruptedException {
        return new ReservationOutlook(connections, new Parallel(1))
                .helpFor(
                        playbook.play(attempt.place().play()),
                        attempt.on(),
                        log.ledger().origin(),
                        help);
    }

    /** Queries which of the hosts lead a cluster now, and returns the costliest handover of each. */
    public Map<String, Handover> leaders(
            int play, List<String> names, Parallel.SteadyWork<String, List<AffectedMember>> membersOn)
            throws InterruptedException {
        Map<String, Handover> handovers = new ConcurrentHashMap<>();
        var _ = control.each(names, host -> {
            for (AffectedMember member : membersOn.of(host)) {
                if (leads(play, member)) {
                    handovers.merge(host, member.member().handover(), BinaryOperator.maxBy(Comparator.naturalOrder()));
                }
            }
            return host;
        });
        return handovers;
    }

    /** A member whose role is unknown counts as a follower. Its host's next task reports the error. */
    boolean leads(int play, AffectedMember member) throws InterruptedException {
        try {
            return control.interruptibly(() -> member.member().isLeader(open(placeOf(play, member.host()), member)));
        } catch (Failure unknown) {
            return false;
        }
    }

    /** Asks the guards of the play and the module. */
    GuardVerdict ownVerdict(Request request) throws Failure, InterruptedException {
        return switch (request) {
            case Request.ForAct act ->
                RunHosts.retryOnce(() -> new PlayGuardTasks(playbook, hosts, act.place())
                        .verdict(
                                () -> act.asksModule() ? guard(act.attempt(), act.act()) : GuardVerdict.UNCONDITIONAL));
            case Request.ForRollback rollback ->
                rollback.asksModule() ? guardUndo(rollback.change()) : GuardVerdict.UNCONDITIONAL;
        };
    }

    private <A extends Record> GuardVerdict guard(Attempt<A, ?> attempt, Act act) throws Failure, InterruptedException {
        return attempt.module().guard(hosts.open(attempt), attempt.call(), act);
    }

    private GuardVerdict guardUndo(Entry change) throws Failure, InterruptedException {
        Optional<CallResolution.Ready<?, ?>> call = callOf(change);
        Optional<Act> interruption =
                change.acts().stream().filter(Act::disrupts).findFirst();
        // Modules expect the effects that they have declared.
        return call.isEmpty() || interruption.isEmpty() || change.invocation().has(Invocation.Trait.UNKNOWN_EFFECTS)
                ? GuardVerdict.UNCONDITIONAL
                : call.get().guardUndo(hosts.open(change), interruption.get());
    }

    /** Asks whether a cluster can tolerate losing one of the members of a request. */
    GuardVerdict canSpare(Request request, AffectedMember member) throws Failure, InterruptedException {
        Place place = request.place();
        boolean serial = log.ledger().isUndo()
                || playbook.play(place.play())
                        .strategy()
                        .isSerial(partitionOf(place.play(), place.host()).size());
        ServiceMember.Purpose purpose =
                request instanceof Request.ForAct ? ServiceMember.Purpose.ACT : ServiceMember.Purpose.ROLLBACK;
        GuardVerdict verdict = member.member()
                .canSpare(
                        open(place, member),
                        new ServiceMember.Situation(purpose, serial, member.peersAmong(request.members()), List.of()));
        // No hazard stops a rollback, so only the operator's acceptance lets it go on without the guard's answer.
        boolean mayAccept = request instanceof Request.ForAct
                || log.ledger().isUndo()
                || log.notices()
                        .isAccepted(GuardHazards.CANNOT_ANSWER
                                .of("")
                                .about(member.service())
                                .on(member.host()));
        return mayAccept ? member.withUnknownAsHazard(verdict) : verdict;
    }

    /** Performs the remedy that a member's guard requires. */
    void prepare(Place place, AffectedMember member, Act remedy) throws Failure, InterruptedException {
        var _ = control.act(member.host(), () -> {
            member.member().prepare(open(place, member), remedy);
            return remedy;
        });
    }

    /** Performs the remedy that a module's guard requires. */
    <A extends Record> void prepare(Attempt<A, ?> attempt, Act remedy) throws Failure, InterruptedException {
        var _ = control.act(attempt.on(), () -> attempt.module().act(hosts.open(attempt), attempt.call(), remedy));
    }

    /** Returns what the guards need to judge a later rollback to the host's present state. */
    public Value.MapValue checkpoint(Attempt<?, ?> attempt) throws Failure, InterruptedException {
        MemberFinder finder = finder(attempt.place().play());
        return finder.checkpoint(hosts.open(attempt), finder.settings(attempt.task(), attempt.ready()));
    }

    /** Returns the first guard's reason not to return to the checkpoint of a change. */
    public Optional<GuardVerdict.Denied> refusalToRevert(Entry change) throws Failure, InterruptedException {
        GuardVerdict verdict = finder(change.place().play())
                .canRevertTo(change.intent().checkpoint().orElseThrow(), hosts.open(change), settings(change));
        return verdict instanceof GuardVerdict.Denied denied ? Optional.of(denied) : Optional.empty();
    }

    /** See {@link MemberFinder#restartsAfterRevert}. */
    public Map<String, List<MemberRestart>> restartsAfterRevert(Entry change, MemberRestart.Reverted reverted)
            throws Failure, InterruptedException {
        return finder(change.place().play())
                .restartsAfterRevert(
                        change.intent().checkpoint().orElseThrow(), reverted, hosts.open(change), settings(change));
    }

    /** Asks the guards about a start of a rollback. */
    public StartReview reviewStart(Entry change, UpcomingStart start) throws Failure, InterruptedException {
        return RunHosts.retryOnce(
                () -> finder(change.place().play()).reviewStart(start, hosts.open(change), settings(change)));
    }

    /** See {@link ServiceGuard#verifyStart}. */
    public void verifyStart(Attempt<?, ?> attempt, List<Act> acts) throws Failure, InterruptedException {
        if (UpcomingStart.startsOf(acts).isEmpty()) {
            return;
        }
        MemberFinder finder = finder(attempt.place().play());
        finder.verifyStart(acts, hosts.open(attempt), finder.settings(attempt.task(), attempt.ready()))
                .forEach(text -> log.notices()
                        .show(attempt.place(), START_NOT_COMPARED.of(text).on(attempt.on())));
    }

    /** Waits for the members that a host has interrupted up to a place, if any act has started them again. */
    public void awaitMembers(Place place) throws Failure, InterruptedException {
        List<Interruption.Member> asked = new ArrayList<>();
        for (Entry change : log.ledger().awaited(place.host()).reversed()) {
            for (Interruption interruption : change.interruptions()) {
                if (interruption.down()
                        && !place.isBefore(change.place())
                        && asked.stream().noneMatch(interruption.member()::isSame)) {
                    asked.add(interruption.member());
                    if (awaitBack(place, change, interruption)) {
                        log.emit(new Event.MemberReturned(log.now(), place, interruption.member()));
                    }
                }
            }
        }
    }

    /** Waits for a member that a change has interrupted. Returns false if it is stopped. */
    public boolean awaitBack(Place place, Entry change, Interruption interruption)
            throws Failure, InterruptedException {
        Optional<AffectedMember> member = find(change, interruption);
        return member.isPresent() && awaitBack(place, member.get());
    }

    /** Waits for a member to recover, reconnecting if its host reboots. Returns false if it is stopped. */
    public boolean awaitBack(Place place, AffectedMember member) throws Failure, InterruptedException {
        for (int reconnects = 0; ; reconnects++) {
            TaskHostAccess host = open(place, member);
            try {
                return member.member().awaitBack(host);
            } catch (Failure failure) {
                if (failure.kind() != Failure.Kind.UNREACHABLE || reconnects == MAX_RECONNECTS) {
                    throw failure;
                }
                hosts.markLost(place, member.host(), failure);
            }
        }
    }
}
