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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The service guard that one document of a guard file declares, on a host that names the file. */
record FileGuard(GuardDefinition file) implements DeclaredGuard {

    static final List<Disruption.Target> WHOLE_HOST = List.of(new Disruption.WholeHost());

    @Override
    public String service() {
        return file.service();
    }

    @Override
    public String description() {
        return file.document().description().strip();
    }

    @Override
    public List<String> variables() {
        return GuardVariables.names(file.document());
    }

    @Override
    public List<String> secretVariables() {
        return file.document().secretVariables();
    }

    @Override
    public boolean mayRewriteConfig() {
        return file.document().handoverRewritesConfig();
    }

    @Override
    public Script detection(String host, List<Disruption.Target> targets, GuardSettings settings) {
        return ServerProcesses.script(file.document().process(), file.document().units(), targets);
    }

    @Override
    public List<ServiceMember> affectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        return List.copyOf(
                members(host, targets, settings, ServerProcesses.parse(service(), host.name(), detected), false));
    }

    @Override
    public List<ServiceMember> awaitAffectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        return List.copyOf(
                members(host, targets, settings, ServerProcesses.parse(service(), host.name(), detected), true));
    }

    @Override
    public List<String> downUnits(
            String host, List<Disruption.Target> targets, ScriptResult detected, List<ServiceMember> affected)
            throws Failure {
        ServerProcesses processes = ServerProcesses.parse(service(), host, detected);
        return processes.affectedAmong(processes.down(), targets);
    }

    @Override
    public boolean recognizes(List<Disruption.Target> targets, ScriptResult detected) {
        try {
            ServerProcesses processes = ServerProcesses.parse(service(), "", detected);
            return !processes.affectedAmong(processes.running(), targets).isEmpty();
        } catch (Failure reportedByAffectedMembers) {
            return false;
        }
    }

    @Override
    public MembersOnHost membersOn(HostAccess host, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        ServerProcesses processes = ServerProcesses.parse(service(), host.name(), detected);
        return membersOn(members(host, WHOLE_HOST, settings, processes, false), processes);
    }

    /** Separates the serving members of a host from the others. */
    static MembersOnHost membersOn(List<FileMember> members, ServerProcesses processes) {
        List<ServiceMember> serving = members.stream()
                .filter(member -> member.found()
                        .cluster()
                        .map(view -> view.self().healthy())
                        .orElse(true))
                .map(ServiceMember.class::cast)
                .toList();
        return new MembersOnHost(
                serving,
                serving.size() < members.size()
                        || (members.isEmpty() && !processes.down().isEmpty()));
    }

    private List<FileMember> members(
            HostAccess host,
            List<Disruption.Target> targets,
            GuardSettings settings,
            ServerProcesses processes,
            boolean waits)
            throws Failure, InterruptedException {
        List<FileMember> members = new ArrayList<>();
        for (String unit : processes.affectedAmong(processes.running(), targets)) {
            MemberQuery query = new MemberQuery(new ServerQuery(file, settings, host), unit);
            Sighting found = query.retry(query.member(processes), waits);
            // A rollback looks for its members as part of each guard check.
            host.extendVerdict(query.server().time().take());
            if (found instanceof Sighting.Clustered || found instanceof Sighting.Unknown) {
                members.add(new FileMember(
                        file, settings, unit, found.cluster().map(ClusterView::id), found, new Basis.Named()));
            }
        }
        return members;
    }

    @Override
    public Optional<ServiceMember> findMember(
            HostAccess host, String unit, Optional<String> clusterId, GuardSettings settings) {
        // Nothing is known to start a server that has no unit.
        return ServerProcesses.isUnit(unit)
                ? Optional.of(new FileMember(file, settings, unit, clusterId, new Sighting.Absent(), new Basis.Named()))
                : Optional.empty();
    }

    @Override
    public List<GuardReport> inspect(HostAccess host, GuardSettings settings) throws Failure, InterruptedException {
        return new GuardInspection(new ServerQuery(file, settings, host)).reports();
    }
}
