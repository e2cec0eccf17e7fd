package dev.rappel.engine.run.turn;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.host.UnitStatus;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.ServiceWatch;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.plan.CommandTurns;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.HostSurvey;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.Guards;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The only answer to "does this member serve?", for a hook, a question and the end of a run. It never waits for a recovery. */
public record ServiceStates(RunLog log, RunControl control, Plan plan, RunHosts hosts, Guards guards) {
    private static final int MAX_CLUSTER_SIZE = 9;

    private record Target(String host, String name) {
        EndState.Service in(EndState.Condition condition) {
            return new EndState.Service(host, name, condition);
        }
    }

    /** Observes a target; empty if there is nothing to report. */
    private interface Query extends Parallel.Piece<Optional<EndState.Service>> {}

    /** Whether the host's members are seen to serve. Without a guarded one, the units that the play has started count. */
    public boolean serves(int play, String host) throws InterruptedException {
        control.expireObservations();
        try {
            Map<String, Optional<Entry>> services = services(play, host);
            for (var service : services.entrySet()) {
                HostSurvey survey = guards.survey(service.getKey(), play, host, service.getValue());
                if (!condition(survey, service.getKey(), service.getValue()).isUp() || !areBack(play, host, survey)) {
                    return false;
                }
            }
            return !services.isEmpty() || unitsAreActive(play, host);
        } catch (Failure unknown) {
            return false;
        }
    }

    /** Observes the guarded services that a play interrupts on a host. */
    List<EndState.Service> members(int play, String host) throws InterruptedException {
        List<EndState.Service> members = new ArrayList<>();
        for (var service : services(play, host).entrySet()) {
            Target target = new Target(host, service.getKey());
            answer(target, member(target, play, service.getValue())).ifPresent(members::add);
        }
        return members;
    }

    /**
     * Observes the {@link EndState#services}.
     *
     * @param lost the hosts that are not tried again
     */
    public List<EndState.Service> atEnd(List<String> lost) {
        control.expireObservations();
        try {
            Map<Target, Query> queries = queries();
            Set<Target> others = addOtherMembers(queries);
            return control
                    .each(
                            List.copyOf(queries.entrySet()),
                            query -> lost.contains(query.getKey().host())
                                    ? Optional.of(query.getKey().in(EndState.Condition.UNKNOWN))
                                    : answer(query.getKey(), query.getValue()))
                    .stream()
                    .flatMap(Optional::stream)
                    // Such a host may never have had a member.
                    .filter(seen -> seen.serves()
                            || seen.condition() == EndState.Condition.REFUSES_WRITES
                            || !others.contains(new Target(seen.host(), seen.name())))
                    .toList();
        } catch (InterruptedException stopped) {
            return List.of();
        }
    }

    /** Nothing that goes wrong here may keep the run from recording its end. */
    private static Optional<EndState.Service> answer(Target target, Query query) throws InterruptedException {
        try {
            return query.run();
        } catch (Failure | RuntimeException | LinkageError noAnswer) {
            return Optional.of(target.in(EndState.Condition.UNKNOWN));
        }
    }

    private Map<Target, Query> queries() {
        Map<Target, Query> queries =
                new TreeMap<>(Comparator.comparing(Target::name).thenComparing(Target::host));
        for (PlayPlan play : plan.plays()) {
            Stream.concat(
                            play.clusters().stream()
                                    .flatMap(cluster ->
                                            cluster.hosts().stream().map(host -> new Target(host, cluster.service()))),
                            play.turns().stream()
                                    .flatMap(cluster ->
                                            cluster.hosts().stream().map(host -> new Target(host, cluster.service()))))
                    .forEach(target -> queries.putIfAbsent(target, member(target, play.number(), Optional.empty())));
        }
        List<Entry> changes = log.ledger().all().stream()
                .filter(change -> !log.ledger().isLeftOut(change.place().host()))
                .toList();
        Set<Target> memberUnits = new HashSet<>(queries.keySet());
        for (Entry change : changes) {
            for (Interruption interruption : change.interruptions()) {
                Interruption.Member member = interruption.member();
                Target target = new Target(member.host(), member.service());
                queries.put(target, member(target, change.place().play(), Optional.of(change)));
                memberUnits.add(unitOn(member.host(), member.unit()));
            }
        }
        for (Entry change : changes) {
            // A rollback also watches the units that no task has touched.
            Stream<String> restored = change.watch().filter(ServiceWatch::restored).stream()
                    .flatMap(watch -> watch.services().stream())
                    .map(ServiceInstance::name);
            for (String unit :
                    Stream.concat(Subjects.units(change).stream(), restored).toList()) {
                Target target = unitOn(change.on(), unit);
                if (!memberUnits.contains(target)) {
                    queries.putIfAbsent(target, () -> ofUnit(change, unit).map(target::in));
                }
            }
        }
        return queries;
    }

    /** Adds and returns the hosts of a small play on which it does not interrupt the service. One of them may lead. */
    private Set<Target> addOtherMembers(Map<Target, Query> queries) {
        Set<Target> others = new HashSet<>();
        for (PlayPlan play : plan.plays()) {
            for (String host : play.hosts().size() <= MAX_CLUSTER_SIZE ? play.hosts() : List.<String>of()) {
                Stream.concat(
                                play.clusters().stream().map(GuardedCluster::service),
                                play.turns().stream().map(CommandTurns::service))
                        .map(service -> new Target(host, service))
                        .filter(target ->
                                queries.putIfAbsent(target, member(target, play.number(), Optional.empty())) == null)
                        .forEach(others::add);
            }
        }
        return others;
    }

    private static Target unitOn(String host, String unit) {
        return new Target(host, unit.replaceFirst("\\.service$", ""));
    }

    private Query member(Target target, int play, Optional<Entry> change) {
        return () -> Optional.of(ofMember(target, play, change));
    }

    private EndState.Service ofMember(Target target, int play, Optional<Entry> change)
            throws Failure, InterruptedException {
        HostSurvey survey = guards.survey(target.name(), play, target.host(), change);
        EndState.Condition condition = condition(survey, target.name(), change);
        List<AffectedMember> own = survey.serving().stream()
                .filter(found -> interrupted(target.name(), change).allMatch(found.identity()::isSame))
                .toList();
        // The version and the role of a host with several members would be ambiguous.
        if (!condition.isUp() || own.size() != 1) {
            return target.in(condition);
        }
        AffectedMember member = own.getFirst();
        return new EndState.Service(
                target.host(),
                target.name(),
                member.member().refusesWrites(open(play, member)) ? EndState.Condition.REFUSES_WRITES : condition,
                member.member().version(),
                member.member().isLeader(open(play, member)));
    }

    /** A host can run several members of one service, so those that the change has interrupted must be among them. */
    private static EndState.Condition condition(HostSurvey survey, String service, Optional<Entry> change) {
        if (!survey.failures().isEmpty()) {
            return EndState.Condition.UNKNOWN;
        }
        boolean lacksMember = interrupted(service, change)
                .anyMatch(member ->
                        survey.serving().stream().map(AffectedMember::identity).noneMatch(member::isSame));
        if (lacksMember || survey.serving().isEmpty()) {
            return EndState.Condition.DOWN;
        }
        return survey.serving().stream().allMatch(found -> found.member().isQueryable())
                ? EndState.Condition.SERVING
                : EndState.Condition.RUNNING;
    }

    private static Stream<Interruption.Member> interrupted(String service, Optional<Entry> change) {
        return change.stream()
                .flatMap(made -> made.interruptions().stream())
                .map(Interruption::member)
                .filter(member -> member.service().equals(service));
    }

    private Optional<EndState.Condition> ofUnit(Entry change, String unit) throws Failure, InterruptedException {
        UnitStatus status =
                UnitStatus.query(hosts.connect(change.on(), change.invocation().user()), unit);
        if (status.isActive()) {
            return Optional.of(EndState.Condition.RUNNING);
        }
        if (status.get("ActiveState").isEmpty()) {
            return Optional.of(EndState.Condition.UNKNOWN);
        }
        // The run had installed the unit, and a successful rollback has removed it.
        boolean isRemoved = status.get("LoadState").equals("not-found")
                && !change.isInEffect()
                && !log.ledger().needsRepair(change.place().host());
        return isRemoved ? Optional.empty() : Optional.of(EndState.Condition.DOWN);
    }

    /** A member that was never seen to return may be running, but still loading or in a crash loop. */
    private boolean areBack(int play, String host, HostSurvey survey) throws Failure, InterruptedException {
        if (changes(play, host).stream().anyMatch(change -> change.isInEffect() && change.leavesMemberDown())) {
            for (AffectedMember member : survey.serving()) {
                if (!member.member().awaitBack(open(play, member))) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean unitsAreActive(int play, String host) throws Failure, InterruptedException {
        for (Entry change : changes(play, host)) {
            for (String unit : change.loadsService() ? Subjects.units(change) : List.<String>of()) {
                UnitStatus status = UnitStatus.query(
                        hosts.connect(change.on(), change.invocation().user()), unit);
                if (!status.isActive() && !(change.hasSucceeded() && isNeverActive(status))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Whether systemd does not run the service, or the unit is a job that has finished. */
    private static boolean isNeverActive(UnitStatus status) {
        return status.get("ActiveState").isEmpty()
                || status.get("LoadState").equals("not-found")
                || (status.get("Type").equals("oneshot")
                        && status.get("ActiveState").equals("inactive"));
    }

    private HostAccess open(int play, AffectedMember member) throws Failure, InterruptedException {
        return hosts.open(new Place(play, 0, 0, member.host(), ""), member.host(), member.privileges());
    }

    /** Returns the guarded services, each with a change that has interrupted it if there is one. */
    private Map<String, Optional<Entry>> services(int play, String host) {
        Map<String, Optional<Entry>> services = new LinkedHashMap<>();
        plan.plays().get(play).clusters().stream()
                .filter(cluster -> cluster.hosts().contains(host))
                .forEach(cluster -> services.put(cluster.service(), Optional.empty()));
        for (Entry change : changes(play, host)) {
            change.interruptions().stream()
                    .map(Interruption::member)
                    .filter(member -> member.host().equals(host))
                    .forEach(member -> services.put(member.service(), Optional.of(change)));
        }
        return services;
    }

    private List<Entry> changes(int play, String host) {
        return log.ledger().entries(host).stream()
                .filter(change -> change.place().play() == play && !change.isInHook())
                .toList();
    }
}
