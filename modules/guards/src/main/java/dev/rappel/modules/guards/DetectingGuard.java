package dev.rappel.modules.guards;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MembersOnHost;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.GuardReport;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A bundled guard on a host that does not name it. Nobody has said that the host runs a cluster, so a server counts as a
 * member only on evidence:
 *
 * <ul>
 *   <li>the probe lists other members, unless the job has started the server and it is still empty;
 *   <li>the probe fails, but the server has peers, and ran before the job. Its interruption is then a hazard;
 *   <li>the run has seen it as a member before.
 * </ul>
 *
 * @param claimed the patterns of the processes that named guards are responsible for
 */
record DetectingGuard(BundledService bundled, List<String> claimed) implements DeclaredGuard {
    /** The {@code out} key with which a bundled probe says that its server holds no data. */
    private static final String EMPTY = "empty";

    @Override
    public String service() {
        return bundled.name();
    }

    @Override
    public String description() {
        return bundled.document().description().strip();
    }

    @Override
    public List<String> variables() {
        return GuardVariables.names(bundled.document());
    }

    @Override
    public List<String> secretVariables() {
        return bundled.document().secretVariables();
    }

    @Override
    public boolean mayRewriteConfig() {
        return bundled.signature().rewritesConfig();
    }

    @Override
    public List<String> processWords() {
        return bundled.processWords();
    }

    @Override
    public Script detection(String host, List<Disruption.Target> targets, GuardSettings settings) {
        return BundledDetection.script(
                BundledService.ALL.stream().map(BundledService::signature).toList(), claimed, targets);
    }

    @Override
    public List<ServiceMember> affectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        return List.copyOf(members(host, targets, settings, BundledDetection.parse(service(), detected), false));
    }

    @Override
    public List<ServiceMember> awaitAffectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        return List.copyOf(members(host, targets, settings, BundledDetection.parse(service(), detected), true));
    }

    @Override
    public List<String> downUnits(
            String host, List<Disruption.Target> targets, ScriptResult detected, List<ServiceMember> affected) {
        ServerProcesses processes = BundledDetection.parse(service(), detected);
        return processes.affectedAmong(processes.down(), targets);
    }

    @Override
    public boolean recognizes(List<Disruption.Target> targets, ScriptResult detected) {
        ServerProcesses processes = BundledDetection.parse(service(), detected);
        return !processes.affectedAmong(processes.pids().keySet(), targets).isEmpty();
    }

    @Override
    public MembersOnHost membersOn(HostAccess host, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        ServerProcesses processes = BundledDetection.parse(service(), detected);
        return FileGuard.membersOn(members(host, FileGuard.WHOLE_HOST, settings, processes, false), processes);
    }

    private List<FileMember> members(
            HostAccess host,
            List<Disruption.Target> targets,
            GuardSettings settings,
            ServerProcesses processes,
            boolean waits)
            throws Failure, InterruptedException {
        List<FileMember> members = new ArrayList<>();
        for (String unit : processes.affectedAmong(processes.pids().keySet(), targets)) {
            MemberQuery query =
                    new MemberQuery(new ServerQuery(bundled.definition(), new UnmarkedSettings(settings), host), unit);
            examine(query, processes, waits).ifPresent(members::add);
            // A rollback looks for its members as part of each guard check.
            host.extendVerdict(query.server().time().take());
        }
        return members;
    }

    private Optional<FileMember> examine(MemberQuery query, ServerProcesses processes, boolean waits)
            throws Failure, InterruptedException {
        boolean wasMember = query.history().wasMember(query.host().name(), query.unit());
        Sighting found = firstSighting(query, processes);
        Basis detected = new Basis.Detected(processes.pids().getOrDefault(query.unit(), List.of()));
        Basis basis = detected;
        if (found instanceof Sighting.Unknown(Failure failure)) {
            if (query.isNew()) {
                return Optional.empty(); // It may still be starting, and nothing has relied on it so far.
            }
            if (!wasMember) {
                Optional<String> evidence = evidence(query, processes, failure);
                if (evidence.isEmpty()) {
                    return Optional.empty();
                }
                basis = new Basis.Suspected(evidence.get());
            }
            // Unless the run has queried a cluster, the cause is rather a missing login than a peer's restart.
            if (query.history().hasMembers()) {
                found = query.retry(found, waits);
            } else if (waits) {
                found = query.retry(found, false);
            }
        }
        if (found instanceof Sighting.Clustered(ClusterView view)) {
            boolean isAlone = view.others().isEmpty() && !wasMember;
            boolean isEmpty =
                    new Value.Bool(true).equals(view.list().out().fields().get(EMPTY));
            return isAlone || (isEmpty && query.isNew())
                    ? Optional.empty()
                    : Optional.of(member(query, found, detected));
        }
        return found instanceof Sighting.Unknown ? Optional.of(member(query, found, basis)) : Optional.empty();
    }

    private static FileMember member(MemberQuery query, Sighting found, Basis basis) {
        ServerQuery server = query.server();
        return new FileMember(
                server.file(), server.settings(), query.unit(), found.cluster().map(ClusterView::id), found, basis);
    }

    /** A role may use the name of one of the guard's variables for a value that the guard cannot use. */
    private static Sighting firstSighting(MemberQuery query, ServerProcesses processes)
            throws Failure, InterruptedException {
        try {
            return query.member(processes);
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            return new Sighting.Unknown(failure);
        }
    }

    private Optional<String> evidence(MemberQuery query, ServerProcesses processes, Failure failure)
            throws Failure, InterruptedException {
        if (failure.is(ServerQuery.Reason.UNSUPPORTED_CLUSTER)) {
            return Optional.of("it reports other members");
        }
        for (String pid : processes.pids().getOrDefault(query.unit(), List.of())) {
            Script script = ScriptFactory.reading(ProbeTime.measuring("(\n" + bundled.evidenceScript() + "\n)"), pid);
            List<String> lines =
                    query.server().time().record(query.host().run(script)).lines();
            if (!lines.isEmpty()) {
                return Optional.of(lines.getFirst());
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<ServiceMember> findMember(
            HostAccess host, String unit, Optional<String> clusterId, GuardSettings settings) {
        // Nothing is known to start a server that has no unit.
        return ServerProcesses.isUnit(unit)
                ? Optional.of(new FileMember(
                        bundled.definition(),
                        new UnmarkedSettings(settings),
                        unit,
                        clusterId,
                        new Sighting.Absent(),
                        new Basis.Detected(List.of())))
                : Optional.empty();
    }

    @Override
    public List<GuardReport> inspect(HostAccess host, GuardSettings settings) throws Failure, InterruptedException {
        return new FileGuard(bundled.definition()).inspect(host, settings);
    }
}
