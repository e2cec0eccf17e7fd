package dev.rappel.modules.patroni;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DisruptingModule;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.net.HttpReply;
import dev.rappel.modules.patroni.cluster.ClusterView;
import dev.rappel.modules.patroni.cluster.LimitChange;
import dev.rappel.modules.patroni.cluster.PatroniQuery;
import dev.rappel.modules.patroni.host.HostInstances;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Restarts PostgreSQL through Patroni. The service guard orders the members and switches over. */
public final class PostgresRestartModule
        implements ResultlessModule<PostgresRestartArguments, List<LocalMember>>,
                DisruptingModule<PostgresRestartArguments, List<LocalMember>> {
    private static final String CLUSTER = "cluster";

    /** Does nothing, but the engine lets the host refuse an act's first script if the guard's verdict has expired. */
    private static final Step CHECK_VERDICT = ScriptFactory.step(":");

    public static final ModuleSpec<PostgresRestartArguments> SPEC =
            ModuleSpec.of("patroni.restart", PostgresRestartArguments.class, """
        Restarts PostgreSQL through Patroni if a parameter is pending or its binary was replaced. Replicas go first, \
        and the primary switches over. For a lowered limit, such as `max_connections`, the primary restarts in place \
        instead, and the replicas are left to a later task with `lowered`.\
        """, """
        - name: Restart PostgreSQL
          patroni.restart:
          become: true
        """);

    @Override
    public ModuleSpec<PostgresRestartArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<List<LocalMember>> observe(ModuleCall<PostgresRestartArguments> call) {
        return new ObservationMethod.Direct<>(
                host -> LocalMember.on(host, call.args().scope(), call.args().settings()));
    }

    @Override
    public Change<List<LocalMember>> diff(List<LocalMember> members, ModuleCall<PostgresRestartArguments> call) {
        List<Act> acts = new ArrayList<>();
        for (LocalMember member : members) {
            List<String> reasons = reasons(member, call.args());
            if (reasons.isEmpty() && !(call.args().always() && call.done().isEmpty())) {
                continue;
            }
            if (member.unit().isEmpty()) {
                return new Change.Blocked<>(
                        "Patroni does not run in a systemd unit", "restart this member with patronictl");
            }
            String description = (member.restartsInPlace() ? "restart in place" : "restart")
                    + (reasons.isEmpty() ? "" : ": " + String.join(", ", reasons));
            acts.add(Act.quiet(Act.Kind.INTERRUPT, "PostgreSQL of " + member.cluster(), description, CHECK_VERDICT)
                    .withDetails(
                            Map.of(CLUSTER, member.cluster(), "in_place", Boolean.toString(member.restartsInPlace())))
                    .withAddedEffects(List.of(
                            new Disruption(new Disruption.Unit(member.unit().get()), Disruption.Extent.TEMPORARY))));
        }
        return acts.isEmpty() ? new Change.None<>() : new Change.Some<>(acts, members, Set.of());
    }

    /** Returns what a restart would apply now. A replica keeps a higher limit for as long as its primary does. */
    static List<String> reasons(LocalMember member, PostgresRestartArguments args) {
        if (!args.lowered()) {
            return member.restartReasons(member.restartsInPlace());
        }
        return member.restartsInPlace()
                ? List.of()
                : member.limits().stream()
                        .filter(LimitChange::isLowered)
                        .map(LimitChange::toString)
                        .toList();
    }

    @Override
    public GuardVerdict guard(HostAccess host, ModuleCall<PostgresRestartArguments> call, Act act)
            throws Failure, InterruptedException {
        if (!call.args().lowered()) {
            return GuardVerdict.UNCONDITIONAL;
        }
        ClusterView view = query(host, call, act).now();
        return view.leader()
                .filter(leader -> leader.isRestartPending() && !view.isStandbyCluster())
                .<GuardVerdict>map(leader -> new GuardVerdict.Denied(
                        "the primary " + leader.name() + " has not restarted with the lowered limit",
                        "include the primary in the play",
                        ModuleCall.nothing()))
                .orElse(GuardVerdict.UNCONDITIONAL);
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<PostgresRestartArguments> call, Act act)
            throws Failure, InterruptedException {
        PatroniQuery query = query(host, call, act);
        ClusterView view = query.now();
        boolean mayLead = Boolean.parseBoolean(act.details().get("in_place"))
                || view.others().isEmpty();
        StepRunner.run(host, act.subject() + " was not restarted", act.steps());
        // The filter protects a member that has been promoted since the guard's check.
        HttpReply reply = query.api().post("/restart", mayLead ? Map.of() : Map.of("role", "replica"));
        if (reply.status() != 200 && !query.api().status().state().equals("starting")) {
            throw Failure.of(Failure.Kind.FAILED, act.subject() + " was not restarted")
                    .why("Patroni answered " + reply.status() + ": "
                            + reply.text().strip())
                    .help("see the logs of Patroni and PostgreSQL on " + host.name());
        }
        return ModuleCall.nothing();
    }

    private static PatroniQuery query(HostAccess host, ModuleCall<PostgresRestartArguments> call, Act act)
            throws Failure, InterruptedException {
        return HostInstances.query(host).processes().stream()
                .filter(process ->
                        process.config().cluster().equals(act.details().get(CLUSTER)))
                .filter(process -> act.effects(Disruption.class)
                        .anyMatch(disruption -> disruption
                                .target()
                                .equals(new Disruption.Unit(process.unit().orElse("")))))
                .map(process -> new PatroniQuery(host, process, call.args().settings()))
                .findFirst()
                .orElseThrow(() -> Failure.of(Failure.Kind.FAILED, "Patroni is no longer running on " + host.name()));
    }

    @Override
    public Undo undo(
            List<LocalMember> before,
            ModuleCall<PostgresRestartArguments> call,
            Change.Some<List<LocalMember>> change) {
        return new Undo.Nothing();
    }
}
