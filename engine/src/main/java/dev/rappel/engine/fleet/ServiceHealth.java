package dev.rappel.engine.fleet;

import dev.rappel.engine.Session;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The services on a cluster's hosts at one time: the members that the service guards find healthy, and the active ones
 * among the units of interest.
 *
 * @param down the other units of interest
 * @param unhealthy the members that are running, but not known to be healthy
 */
public record ServiceHealth(
        List<RunningService> running, Map<RunningService, Condition> down, List<AffectedMember> unhealthy) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String QUERY = ShellResource.text(ServiceHealth.class, "unit-states.sh");

    /** The condition of a unit, as {@code unit-states.sh} prints it. */
    public enum Condition {
        RUNNING,
        /** Inactive, as is normal for a unit that is absent, runs once or starts on demand. */
        IDLE,
        STOPPED,
        /** Failed, or waiting to be restarted after a crash. */
        FAILED,
        UNKNOWN
    }

    public ServiceHealth {
        running = List.copyOf(running);
        down = Map.copyOf(down);
        unhealthy = List.copyOf(unhealthy);
    }

    /** @param units the units to query besides those of the members; only their hosts and names matter */
    public static ServiceHealth observe(Session session, List<Play> plays, List<RunningService> units)
            throws Failure, InterruptedException {
        HostMembersProbe members = new HostMembersProbe(session, plays);
        List<ServiceHealth> all =
                new Parallel(session.forks()).map(members.hosts(), host -> observe(members, units, host));
        Map<RunningService, Condition> down = new HashMap<>();
        all.forEach(health -> down.putAll(health.down));
        return new ServiceHealth(
                all.stream().flatMap(health -> health.running.stream()).toList(),
                down,
                all.stream().flatMap(health -> health.unhealthy.stream()).toList());
    }

    private static ServiceHealth observe(HostMembersProbe probe, List<RunningService> known, String name)
            throws Failure, InterruptedException {
        Set<String> members = new LinkedHashSet<>();
        List<AffectedMember> unhealthy = new ArrayList<>();
        for (HostMembersProbe.Found found : probe.on(name)) {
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
            return new ServiceHealth(List.of(), Map.of(), unhealthy);
        }
        List<String> states = probe.session()
                .hosts()
                .to(name, RunAs.LOGIN)
                .run(Script.of(
                                QUERY,
                                TIMEOUT,
                                units.stream().map(Value.Text::new).toArray(Value[]::new))
                        .withImpact(Script.Impact.NONE))
                .out()
                .lines()
                .toList();
        List<RunningService> running = new ArrayList<>();
        Map<RunningService, Condition> down = new HashMap<>();
        for (int i = 0; i < Math.min(units.size(), states.size()); i++) {
            String[] fields = states.get(i).split(" ", 2);
            Condition condition = Condition.valueOf(fields[0].toUpperCase(Locale.ROOT));
            RunningService service = new RunningService(
                    name,
                    units.get(i),
                    members.contains(units.get(i)),
                    fields[1].matches("[0-9]{1,9}") ? Integer.parseInt(fields[1]) : 0);
            if (service.member() || condition == Condition.RUNNING) {
                running.add(service);
            } else {
                down.put(service, condition);
            }
        }
        return new ServiceHealth(running, down, unhealthy);
    }

    /** Returns the units that an act starts or interrupts. An act from a journal has only its subject to show that. */
    public static List<RunningService> unitsOf(String host, Act act) {
        Stream<String> declared = Stream.concat(
                        act.effects(Disruption.class).map(Disruption::target),
                        act.effects(ServiceStart.class).map(ServiceStart::target))
                .flatMap(target -> target instanceof Disruption.Unit(String name) ? Stream.of(name) : Stream.empty());
        return Stream.concat(declared, Stream.of(act.subject()).filter(subject -> subject.matches("[^/]+\\.service")))
                .map(unit -> new RunningService(host, StartedUnit.shortName(unit), false, 0))
                .toList();
    }

    /** Returns those of the units that should be running and are not. */
    List<RunningService> downAmong(List<StartedUnit> units) {
        return units.stream()
                .filter(unit -> is(unit.service(), Condition.FAILED)
                        || (unit.certain() && is(unit.service(), Condition.STOPPED)))
                .map(StartedUnit::service)
                .distinct()
                .toList();
    }

    private boolean is(RunningService service, Condition condition) {
        return down.entrySet().stream()
                .anyMatch(unit -> unit.getValue() == condition && service.isSameAs(unit.getKey()));
    }

    /**
     * Returns what has to keep working after a change: everything that runs now, the members that were healthy before
     * it unless it has stopped them, and the units that it should have left running.
     */
    public List<RunningService> expectedAfter(List<RunningService> before, List<StartedUnit> started) {
        List<RunningService> members = before.stream()
                .filter(RunningService::member)
                .filter(member -> !is(member, Condition.STOPPED) && !is(member, Condition.IDLE))
                .toList();
        return Stream.concat(
                        recount(members).stream(),
                        Stream.concat(running.stream(), downAmong(started).stream())
                                .filter(service -> members.stream().noneMatch(service::isSameAs)))
                .toList();
    }

    /** Returns the same expectations with the current restart counts, so that a crash is reported only once. */
    public List<RunningService> recount(List<RunningService> expected) {
        return expected.stream()
                .map(service -> new RunningService(
                        service.host(),
                        service.unit(),
                        service.member(),
                        find(service).orElse(service).restarts()))
                .toList();
    }

    /** Describes each expected service that does not work now, or has crashed since. */
    public List<String> problems(List<RunningService> expected) {
        List<String> problems = new ArrayList<>();
        for (RunningService service : expected) {
            String name = service.host() + ": " + service.unit();
            Optional<RunningService> now = find(service);
            if (now.isEmpty()) {
                problems.add(name + " is not running");
            } else if (service.member() && !now.get().member()) {
                problems.add(notHealthy(service.host(), service.unit()));
            } else if (now.get().restarts() > service.restarts()) {
                problems.add(name + " has crashed, and systemd has restarted it");
            }
        }
        return problems;
    }

    static String notHealthy(String host, String unit) {
        return host + ": " + StartedUnit.shortName(unit) + " is running, but is not a healthy member of its cluster";
    }

    private Optional<RunningService> find(RunningService service) {
        return running.stream().filter(service::isSameAs).findFirst();
    }
}
