package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.ProbeOutput;
import dev.rappel.modules.etcd.access.probe.ProbeScripts;
import dev.rappel.modules.etcd.member.discovery.Supervisor;
import dev.rappel.modules.systemd.ProcessSupervisors;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The etcd members of one host, as reported by {@code servers.sh}.
 *
 * @param affectedUnits the units that stop when the target units stop
 * @param contained the units of the members that run in a Docker or Podman container
 */
record HostMembers(List<Server> members, Set<String> affectedUnits, Set<String> contained) {
    private static final String SUBJECT = "whether etcd is running";

    /** How a member is supervised. */
    enum Kind {
        UNIT,
        /** Runs inside the process of its unit, as in k3s. */
        EMBEDDED,
        POD,
        OTHER
    }

    enum State {
        ACTIVE,
        /** The member is starting or stopping, or is about to do so. */
        CHANGING,
        STOPPED
    }

    /**
     * @param unit its systemd unit; the configured unit for a member that has none
     * @param pids its server processes
     * @param owner the unit of the Kubernetes distribution that contains or restarts it: k3s, RKE2 or k0s
     */
    record Server(Kind kind, String unit, State state, List<String> pids, Optional<String> owner) {
        boolean hasProcess() {
            return !pids.isEmpty();
        }

        Optional<Supervisor> supervisor() {
            return switch (kind) {
                case UNIT, EMBEDDED -> Optional.of(Supervisor.UNIT);
                case POD -> Optional.of(Supervisor.POD);
                case OTHER -> Optional.empty();
            };
        }

        boolean isRunning() {
            return hasProcess() || state == State.ACTIVE;
        }
    }

    static HostMembers query(HostAccess host, String configuredUnit) throws Failure, InterruptedException {
        return parse(new SafetyQuery(SUBJECT, script(configuredUnit, List.of())).output(host));
    }

    /** Like {@link #query}, but cheap on a host without a trace of etcd. */
    static HostMembers ifAny(HostAccess host, String configuredUnit) throws Failure, InterruptedException {
        return parse(new SafetyQuery(SUBJECT, ScriptFactory.reading(ProbeScripts.SERVERS_IF_ANY, configuredUnit, ""))
                .output(host));
    }

    /** Returns the query's script, which also lists the units that go down with the targets. */
    static Script script(String configuredUnit, List<Disruption.Target> targets) {
        return ScriptFactory.reading(
                ProbeScripts.SERVERS,
                Stream.concat(
                                Stream.of(configuredUnit),
                                Stream.concat(
                                        Stream.of(containerNames(targets)), ProcessSupervisors.unitNames(targets)))
                        .toArray(String[]::new));
    }

    private static String containerNames(List<Disruption.Target> targets) {
        return targets.stream()
                .flatMap(target ->
                        target instanceof Disruption.Container(String name) ? Stream.of(name) : Stream.empty())
                .collect(Collectors.joining(" "));
    }

    /** Parses the result of {@link #script}. */
    static HostMembers read(String host, ScriptResult reply) throws Failure {
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot determine whether etcd is running on " + host)
                    .evidence(reply.lastLines());
        }
        return parse(reply.out());
    }

    static HostMembers parse(String output) {
        return HostMembersReader.read(ProbeOutput.parse(output));
    }

    /** Returns the running members that disrupting the targets would stop. */
    List<Server> affectedBy(List<Disruption.Target> targets) {
        return dependingOn(targets).stream().filter(Server::isRunning).toList();
    }

    /** Like {@link #affectedBy}, with the members that are not running. */
    List<Server> dependingOn(List<Disruption.Target> targets) {
        return members.stream()
                .filter(member -> targets.stream().anyMatch(target -> switch (target) {
                    case Disruption.WholeHost _ -> true;
                    case Disruption.Container(String name) ->
                        member.kind() == Kind.POD ? name.equals("etcd") : affectedUnits.contains(member.unit());
                    case Disruption.Unit _ ->
                        affectedUnits.contains(member.unit())
                                || member.owner()
                                        .filter(affectedUnits::contains)
                                        .isPresent();
                }))
                .toList();
    }

    Optional<Server> find(String unit) {
        return members.stream()
                .filter(member -> isSameUnit(member.unit(), unit))
                .max(Comparator.comparing(Server::isRunning));
    }

    /** Like {@link #find}, for a member that is known to exist although it may have no process or unit now. */
    Server findOrStopped(String unit) {
        return find(unit).orElseGet(() -> new Server(Kind.UNIT, unit, State.STOPPED, List.of(), Optional.empty()));
    }

    static boolean isSameUnit(String one, String other) {
        return withoutSuffix(one).equals(withoutSuffix(other));
    }

    static String withoutSuffix(String unit) {
        return unit.replaceFirst("\\.service$", "");
    }
}
