package dev.rappel.engine.run;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.host.UnitStatus;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.ServiceWatch;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.HostSurvey;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.Guards;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Observes the {@link EndState#services}, without waiting for any to recover. */
record FinalServiceCheck(RunLog log, RunControl control, Plan plan, RunHosts hosts, Guards guards) {
    private record Target(String host, String name) {}

    /** @param lost the hosts that are not tried again */
    List<EndState.Service> observe(List<String> lost) {
        control.expireObservations();
        try {
            return control.each(
                    List.copyOf(queries().entrySet()),
                    query -> new EndState.Service(
                            query.getKey().host(),
                            query.getKey().name(),
                            lost.contains(query.getKey().host())
                                    ? EndState.Condition.UNKNOWN
                                    : answer(query.getValue())));
        } catch (InterruptedException stopped) {
            return List.of();
        }
    }

    /** Nothing that goes wrong here may keep the run from recording its end. */
    private static EndState.Condition answer(Parallel.Piece<EndState.Condition> query) throws InterruptedException {
        try {
            return query.run();
        } catch (Failure | RuntimeException | LinkageError noAnswer) {
            return EndState.Condition.UNKNOWN;
        }
    }

    private Map<Target, Parallel.Piece<EndState.Condition>> queries() {
        Map<Target, Parallel.Piece<EndState.Condition>> queries =
                new TreeMap<>(Comparator.comparing(Target::name).thenComparing(Target::host));
        for (PlayPlan play : plan.plays()) {
            Stream.concat(
                            play.clusters().stream()
                                    .flatMap(cluster ->
                                            cluster.hosts().stream().map(host -> new Target(host, cluster.service()))),
                            play.turns().stream()
                                    .flatMap(cluster ->
                                            cluster.hosts().stream().map(host -> new Target(host, cluster.service()))))
                    .forEach(target ->
                            queries.putIfAbsent(target, () -> ofMember(target, play.number(), Optional.empty())));
        }
        List<Entry> changes = log.ledger().all().stream()
                .filter(change -> !log.ledger().isLeftOut(change.place().host()))
                .toList();
        Set<Target> memberUnits = new HashSet<>(queries.keySet());
        for (Entry change : changes) {
            for (Interruption interruption : change.interruptions()) {
                Interruption.Member member = interruption.member();
                Target target = new Target(member.host(), member.service());
                queries.put(target, () -> ofMember(target, change.place().play(), Optional.of(change)));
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
                    queries.putIfAbsent(target, () -> ofUnit(change, unit));
                }
            }
        }
        return queries;
    }

    private static Target unitOn(String host, String unit) {
        return new Target(host, unit.replaceFirst("\\.service$", ""));
    }

    private EndState.Condition ofMember(Target target, int play, Optional<Entry> change)
            throws Failure, InterruptedException {
        HostSurvey survey = guards.survey(target.name(), play, target.host(), change);
        if (!survey.failures().isEmpty()) {
            return EndState.Condition.UNKNOWN;
        }
        // A host can run several members of one service.
        boolean lacksMember = change.stream()
                .flatMap(made -> made.interruptions().stream())
                .map(Interruption::member)
                .anyMatch(member -> member.service().equals(target.name())
                        && survey.serving().stream()
                                .map(AffectedMember::identity)
                                .noneMatch(member::isSame));
        if (lacksMember || survey.serving().isEmpty()) {
            return EndState.Condition.DOWN;
        }
        return survey.serving().stream().allMatch(found -> found.member().isQueryable())
                ? EndState.Condition.SERVING
                : EndState.Condition.RUNNING;
    }

    private EndState.Condition ofUnit(Entry change, String unit) throws Failure, InterruptedException {
        UnitStatus status =
                UnitStatus.query(hosts.connect(change.on(), change.invocation().user()), unit);
        return status.isActive()
                ? EndState.Condition.RUNNING
                : status.get("ActiveState").isEmpty() ? EndState.Condition.UNKNOWN : EndState.Condition.DOWN;
    }
}
