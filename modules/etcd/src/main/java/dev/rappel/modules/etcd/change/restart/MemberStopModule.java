package dev.rappel.modules.etcd.change.restart;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DisruptingModule;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.probe.Activity;
import dev.rappel.modules.etcd.access.probe.OtherEtcdInstances;
import dev.rappel.modules.etcd.access.survey.JournalExplainer;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.discovery.MemberTimeouts;
import dev.rappel.modules.etcd.member.discovery.VersionChangeCheck;
import dev.rappel.modules.systemd.PlannedUnitState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Stops a member. The service guard checks the quorum and transfers leadership. */
public final class MemberStopModule implements DisruptingModule<MemberStopArguments, MemberStopModule.State> {
    /**
     * The member on its host.
     *
     * @param running whether its unit is up, starting or still stopping, now or after earlier tasks
     */
    public record State(Member member, boolean running) {}

    public static final ModuleSpec<MemberStopArguments> SPEC = ModuleSpec.of(
                    "etcd.stop", MemberStopArguments.class, """
                    Stops the member. Before the stop, the guard checks that the cluster keeps its \
                    quorum and transfers leadership. The interruption lasts until `etcd.start` or \
                    `systemd` starts the member, along with its dependent services. A \
                    rollback starts the previous binary, unless it can no longer read the data. \
                    A static pod is stopped by parking its manifest, until `etcd.start` or the next boot.\
                    """, """
                    - name: Stop the member
                      etcd.stop:
                        deadline: 5m
                      become: true
                    """)
            .results(Outputs.text("unit", "The full name of the member's unit."));

    private final MemberDiscovery discovery;

    public MemberStopModule(BinaryVersionCache digests) {
        this.discovery = new MemberDiscovery(digests);
    }

    @Override
    public ModuleSpec<MemberStopArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<MemberStopArguments> call) {
        String unit = call.args().access().unit();
        return new ObservationMethod.Scripted<>(discovery.query(unit), reply -> state(discovery.answer(unit, reply)));
    }

    static State state(Member member) {
        return new State(member, member.isStarting() || !member.activity().isDown());
    }

    @Override
    public State predict(State observed, ModuleCall<MemberStopArguments> call, List<Act> earlier) {
        Member member = observed.member();
        return PlannedUnitState.runsAfter(earlier, member.unit())
                .map(running -> new State(member, running))
                .orElse(observed);
    }

    @Override
    public Change<State> diff(State state, ModuleCall<MemberStopArguments> call) {
        Member member = state.member();
        if (!member.isDeployed()) {
            return VersionChangeCheck.noUnit(member).blocked();
        }
        if (!state.running()) {
            return new Change.None<>();
        }
        Optional<HostProblem> refusal = member.supervisor().refusal(member);
        if (member.isContained() && refusal.isPresent()) {
            return refusal.get().blocked();
        }
        if (member.process().isEmpty() && member.activity().isActive()) {
            OtherEtcdInstances other = member.host().otherInstances();
            return new Change.Blocked<>(other.why(member.unit(), true), other.help());
        }
        return new Change.Some<>(
                List.of(stop(member, call.args().deadline())), new State(member.stopped(), false), Set.of());
    }

    /** Returns the act that stops a running member until something starts it. */
    static Act stop(Member member, Optional<Duration> deadline) {
        Step stop = member.supervisor().stop(member, MemberTimeouts.of(member, deadline));
        return Act.quiet(
                        Act.Kind.INTERRUPT, member.displayName(), "stop" + MemberRestartModule.dependents(member), stop)
                // The script's parameters describe the process, which may not run yet in the plan.
                .withDetails(Map.of("action", "stop"))
                .withAddedEffects(List.of(
                        new Disruption(member.supervisor().target(member), Disruption.Extent.LASTING),
                        new PlannedUnitState(member.unit(), false)));
    }

    private static MemberTimeouts timeouts(Member member, ModuleCall<MemberStopArguments> call) {
        return MemberTimeouts.of(member, call.args().deadline());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<MemberStopArguments> call, Act act)
            throws Failure, InterruptedException {
        MemberScripts.all(host, act.subject() + " was not stopped", act.steps());
        host.reportOutcome(act.subject() + " stopped");
        return ModuleCall.nothing();
    }

    @Override
    public Duration settlingTime(State state, ModuleCall<MemberStopArguments> call) {
        Member member = state.member();
        return member.activity() == Activity.STOPPING ? timeouts(member, call).stop() : Duration.ZERO;
    }

    /** Stops whatever a later task started, then starts the member from the restored files. */
    @Override
    public Undo undo(State before, ModuleCall<MemberStopArguments> call, Change.Some<State> change) {
        Member member = before.member();
        return member.supervisor().undoStart(member, timeouts(member, call));
    }

    @Override
    public String undoFailure(ScriptResult reply) {
        return JournalExplainer.why(reply);
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<MemberStopArguments> call) {
        return new ResultBuilder().put("unit", state.member().unit()).fields();
    }
}
