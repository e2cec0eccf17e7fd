package dev.rappel.engine.fleet;

import dev.rappel.engine.Session;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.RunAs;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.plan.AffectedMember;
import dev.rappel.engine.plan.HostAccessWithPeers;
import dev.rappel.engine.plan.LearnedValues;
import dev.rappel.engine.plan.MemberFinder;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The services on a cluster's hosts at one time: the members that the service guards find healthy, and the active ones
 * among the units of interest.
 *
 * @param stopped the units that are inactive without having failed
 */
public record ServiceHealth(List<RunningService> running, List<RunningService> stopped) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String QUERY = """
        for unit; do
          echo "$(systemctl show -p ActiveState -- "$unit") $(systemctl show -p NRestarts -- "$unit")"
        done 2>/dev/null
        """;
    private static final Pattern RESTARTS = Pattern.compile("NRestarts=([0-9]{1,9})");

    public ServiceHealth {
        running = List.copyOf(running);
        stopped = List.copyOf(stopped);
    }

    /** @param units the units to query besides those of the members; only their hosts and names matter */
    public static ServiceHealth observe(Session session, List<Play> plays, List<RunningService> units)
            throws Failure, InterruptedException {
        List<String> hosts =
                plays.stream().flatMap(play -> play.hosts().stream()).distinct().toList();
        List<ServiceHealth> all =
                new Parallel(session.forks()).map(hosts, host -> observe(session, plays, units, host));
        return new ServiceHealth(
                all.stream().flatMap(health -> health.running.stream()).toList(),
                all.stream().flatMap(health -> health.stopped.stream()).toList());
    }

    private static ServiceHealth observe(Session session, List<Play> plays, List<RunningService> known, String name)
            throws Failure, InterruptedException {
        Set<String> members = healthyMembers(session, plays, name);
        List<String> units = Stream.concat(
                        members.stream(),
                        known.stream().filter(unit -> unit.host().equals(name)).map(RunningService::unit))
                .distinct()
                .toList();
        List<String> states = session.hosts()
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
        List<RunningService> stopped = new ArrayList<>();
        for (int i = 0; i < Math.min(units.size(), states.size()); i++) {
            Matcher restarts = RESTARTS.matcher(states.get(i));
            RunningService service = new RunningService(
                    name,
                    units.get(i),
                    members.contains(units.get(i)),
                    restarts.find() ? Integer.parseInt(restarts.group(1)) : 0);
            if (service.member() || states.get(i).matches("ActiveState=(active|reloading) .*")) {
                running.add(service);
            } else if (states.get(i).startsWith("ActiveState=inactive ")) {
                stopped.add(service);
            }
        }
        return new ServiceHealth(running, stopped);
    }

    private static Set<String> healthyMembers(Session session, List<Play> plays, String name)
            throws Failure, InterruptedException {
        List<Play> own =
                plays.stream().filter(play -> play.hosts().contains(name)).toList();
        Host host = session.inventory().host(name).orElseThrow();
        RunAs root = RunAs.of("root");
        RunAs privileges = own.stream()
                        .anyMatch(play -> session.calls()
                                .privileges(play, host, _ -> true)
                                .contains(root))
                ? root
                : RunAs.LOGIN;
        Play play = own.stream()
                .filter(guarded -> !guarded.allowOutage())
                .findFirst()
                .orElse(own.getFirst());
        HostAccess access = HostAccessWithPeers.partitionHosts(session.hosts(), play.hosts(), privileges)
                .get(play.hosts().indexOf(name));
        Set<String> healthy = new LinkedHashSet<>();
        try {
            for (AffectedMember found :
                    new MemberFinder(session.calls(), play, new LearnedValues()).allOn(access, privileges, _ -> true)) {
                if (found.member().isHealthy(access)) {
                    healthy.add(unitName(found.member().unit()));
                }
            }
        } catch (Failure failure) {
            // A member that cannot be queried is not known to be healthy.
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
        }
        return healthy;
    }

    /** Returns the units that an act starts or interrupts. An act from a journal has only its subject to show that. */
    public static List<RunningService> unitsOf(String host, Act act) {
        Stream<String> declared = Stream.concat(
                        act.effects(Disruption.class).map(Disruption::target),
                        act.effects(ServiceStart.class).map(ServiceStart::target))
                .flatMap(target -> target instanceof Disruption.Unit(String name) ? Stream.of(name) : Stream.empty());
        return Stream.concat(declared, Stream.of(act.subject()).filter(subject -> subject.matches("[^/]+\\.service")))
                .map(unit -> new RunningService(host, unitName(unit), false, 0))
                .toList();
    }

    private static String unitName(String unit) {
        return unit.replaceFirst("\\.service$", "");
    }

    /**
     * Returns what has to keep working after a change: everything that runs now, and the members that were healthy
     * before it, unless it has stopped them.
     */
    public List<RunningService> expectedAfter(List<RunningService> before) {
        List<RunningService> members = before.stream()
                .filter(RunningService::member)
                .filter(member -> stopped.stream().noneMatch(member::isSameAs))
                .toList();
        return Stream.concat(
                        recount(members).stream(),
                        running.stream().filter(service -> members.stream().noneMatch(service::isSameAs)))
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
                problems.add(name + " is running, but is not a healthy member of its cluster");
            } else if (now.get().restarts() > service.restarts()) {
                problems.add(name + " has crashed, and systemd has restarted it");
            }
        }
        return problems;
    }

    private Optional<RunningService> find(RunningService service) {
        return running.stream().filter(service::isSameAs).findFirst();
    }
}
