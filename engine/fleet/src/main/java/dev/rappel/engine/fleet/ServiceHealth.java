package dev.rappel.engine.fleet;

import dev.rappel.engine.Session;
import dev.rappel.engine.host.Liveness;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.host.UnitStatus;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The services on a cluster's hosts at one time: the members that the service guards find, and the units of interest.
 *
 * @param unhealthy the members that are running, but not known to be healthy
 */
public record ServiceHealth(List<Observed> units, List<AffectedMember> unhealthy) {
    /** @param member whether a service guard finds a healthy member in the unit */
    public record Observed(String host, boolean member, UnitStatus status) {
        RunningService service() {
            return new RunningService(host, status.unit(), member, status.instance());
        }

        /** A guard is the better witness for a healthy member, which may be a static pod and have no unit. */
        Liveness liveness(Optional<ServiceInstance> before) {
            return member && !status.isActive() ? Liveness.UP : Liveness.of(before, status);
        }
    }

    public ServiceHealth {
        units = List.copyOf(units);
        unhealthy = List.copyOf(unhealthy);
    }

    /** @param units the units to query besides those of the members; only their hosts and names matter */
    public static ServiceHealth observe(Session session, List<Play> plays, List<RunningService> units)
            throws Failure, InterruptedException {
        return observe(session, plays, units, HostMembersProbe.Members.ALL);
    }

    static ServiceHealth observe(
            Session session, List<Play> plays, List<RunningService> units, HostMembersProbe.Members wanted)
            throws Failure, InterruptedException {
        HostMembersProbe members = new HostMembersProbe(session, plays);
        List<ServiceHealth> all =
                new Parallel(session.forks()).map(members.hosts(), host -> observe(members, units, host, wanted));
        return new ServiceHealth(
                all.stream().flatMap(health -> health.units.stream()).toList(),
                all.stream().flatMap(health -> health.unhealthy.stream()).toList());
    }

    private static ServiceHealth observe(
            HostMembersProbe probe, List<RunningService> known, String name, HostMembersProbe.Members wanted)
            throws Failure, InterruptedException {
        Set<String> members = new LinkedHashSet<>();
        List<AffectedMember> unhealthy = new ArrayList<>();
        for (HostMembersProbe.Found found : probe.on(name, wanted)) {
            if (found.isHealthy()) {
                members.add(StartedUnit.shortName(found.affected().member().unit()));
            } else {
                unhealthy.add(found.affected());
            }
        }
        List<String> units = Stream.concat(
                        members.stream(),
                        known.stream().filter(unit -> unit.host().equals(name)).map(RunningService::unit))
                .distinct()
                .toList();
        if (units.isEmpty()) {
            return new ServiceHealth(List.of(), unhealthy);
        }
        return new ServiceHealth(
                UnitStatus.query(probe.session().hosts().to(name, RunAs.LOGIN), units).values().stream()
                        .map(status -> new Observed(name, members.contains(status.unit()), status))
                        .toList(),
                unhealthy);
    }

    /** Returns the healthy members and the other active units. */
    public List<RunningService> running() {
        return units.stream()
                .filter(unit -> unit.liveness(Optional.empty()) == Liveness.UP)
                .map(Observed::service)
                .toList();
    }

    /** Returns the units that an act starts or interrupts. An act from a journal has only its subject to show that. */
    public static List<RunningService> unitsOf(String host, Act act) {
        Stream<String> declared = Stream.concat(
                        act.effects(Disruption.class).map(Disruption::target),
                        act.effects(ServiceStart.class).map(ServiceStart::target))
                .flatMap(target -> target instanceof Disruption.Unit(String name) ? Stream.of(name) : Stream.empty());
        return Stream.concat(declared, Stream.of(act.subject()).filter(subject -> subject.matches("[^/]+\\.service")))
                .map(unit -> RunningService.named(host, StartedUnit.shortName(unit)))
                .toList();
    }

    /** Returns those of the units that should be running and are not. */
    List<RunningService> downAmong(List<StartedUnit> units) {
        return units.stream()
                .filter(unit ->
                        is(unit.service(), Liveness.FAILED) || (unit.certain() && is(unit.service(), Liveness.STOPPED)))
                .map(StartedUnit::service)
                .distinct()
                .toList();
    }

    private boolean is(RunningService service, Liveness liveness) {
        return find(service)
                .filter(unit -> unit.liveness(Optional.empty()) == liveness)
                .isPresent();
    }

    /**
     * Returns what has to keep working after a change: everything that runs now, the members that were healthy before
     * it unless it has stopped them, and the units that it should have left running.
     */
    public List<RunningService> expectedAfter(List<RunningService> before, List<StartedUnit> started) {
        List<RunningService> members = before.stream()
                .filter(RunningService::member)
                .filter(member -> !is(member, Liveness.STOPPED) && !is(member, Liveness.IDLE))
                .toList();
        return Stream.concat(
                        recount(members).stream(),
                        Stream.concat(running().stream(), downAmong(started).stream())
                                .filter(service -> members.stream().noneMatch(service::isSameAs)))
                .toList();
    }

    /** Returns the same expectations with the present instances, so that only a further crash is reported. */
    public List<RunningService> recount(List<RunningService> expected) {
        return expected.stream()
                .map(service -> find(service)
                        .filter(unit -> unit.status().isActive())
                        .map(unit -> new RunningService(
                                service.host(),
                                service.unit(),
                                service.member(),
                                unit.status().instance()))
                        .orElse(service))
                .toList();
    }

    /** Returns the expected services that run, but have crashed since they were last seen. */
    public List<RunningService> respawned(List<RunningService> expected) {
        return expected.stream()
                .filter(service -> find(service)
                        .filter(unit -> unit.liveness(Optional.of(service.instance())) == Liveness.RESPAWNED)
                        .isPresent())
                .toList();
    }

    /** Describes each expected service that does not work now, or has crashed since. */
    public List<String> problems(List<RunningService> expected) {
        List<String> problems = new ArrayList<>();
        for (RunningService service : expected) {
            String name = service.host() + ": " + service.unit();
            Optional<Observed> now = find(service);
            Liveness liveness = now.map(unit -> unit.liveness(Optional.of(service.instance())))
                    .orElse(Liveness.UNKNOWN);
            boolean active = now.filter(unit -> unit.status().isActive()).isPresent();
            if (service.member() && now.filter(Observed::member).isEmpty()) {
                problems.add(active ? notHealthy(service.host(), service.unit()) : name + " is not running");
            } else if (liveness == Liveness.RESPAWNED) {
                problems.add(name + " has crashed, and systemd has restarted it");
            } else if (!liveness.isUp()) {
                problems.add(name + " is not running" + (active ? "; " + liveness.description() : ""));
            }
        }
        return problems;
    }

    static String notHealthy(String host, String unit) {
        return host + ": " + StartedUnit.shortName(unit) + " is running, but is not a healthy member of its cluster";
    }

    private Optional<Observed> find(RunningService service) {
        return units.stream().filter(unit -> service.isSameAs(unit.service())).findFirst();
    }
}
