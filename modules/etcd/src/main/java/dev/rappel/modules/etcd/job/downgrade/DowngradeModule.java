package dev.rappel.modules.etcd.job.downgrade;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.AwaitsHosts;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.RevertedByPlaybook;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.MembersOutsidePlay;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.cluster.impact.NoticeableStep;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.passwords.RaftSnapshotTimeout;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Enables, finishes or cancels a cluster downgrade. Success is judged from the state of every
 * member, because etcd's responses to these requests are unreliable.
 */
public final class DowngradeModule implements Module<DowngradeArguments, DowngradeModule.State> {
    /** @param shortening the act of {@link WalShortening}, if enabling the downgrade needs it */
    public record State(ClusterState cluster, Optional<Act> shortening) {}

    /** Marks the act that enables a downgrade. */
    public enum Enabling implements Effect {
        INSTANCE
    }

    public static final ModuleSpec<DowngradeArguments> SPEC = ModuleSpec.of(
                    "etcd.downgrade", DowngradeArguments.class, """
                    Manages the cluster downgrade that etcd 3.6 and later require before \
                    an older binary can start. Enabled: etcd has validated the \
                    downgrade, and every member has migrated its storage to the target \
                    and written a raft snapshot since. Finished: all members run the \
                    target version and the downgrade has ended. Cancelled: no downgrade \
                    is in progress; this needs only a quorum. A downgrade from 3.5 to \
                    3.4 must not use this module. Where enabling would stall a member for \
                    longer than `etcd_max_stall`, the members first write a raft snapshot.\
                    """, """
                    - name: Enable the downgrade
                      etcd.downgrade:
                        target: "3.6"
                        state: enabled
                      become: true
                      run_once: true
                    """)
            .results(
                    Outputs.bool("enabled", "Whether a downgrade is in progress."),
                    Outputs.text("target", "The target version; empty if no downgrade is in progress."));

    @Override
    public ModuleSpec<DowngradeArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<DowngradeArguments> call) {
        MemberAccessByHost connections = MemberAccessByHost.of(call);
        return new ObservationMethod.Direct<>(host -> {
            ClusterState cluster = DowngradeStateQuery.at(new Etcd(host, connections));
            boolean enables = call.args().state() == DowngradeArguments.State.ENABLED
                    && !DowngradeProgress.isOn(cluster)
                    && !DowngradeProgress.anyRuns(cluster, target(call.args()));
            return new State(
                    cluster,
                    enables
                            ? new WalShortening(host, connections, ImpactSettings.of(call)).plan(cluster)
                            : Optional.empty());
        });
    }

    private static MinorVersion target(DowngradeArguments args) {
        return MinorVersion.of(args.target().orElseThrow());
    }

    @Override
    public Change<State> diff(State state, ModuleCall<DowngradeArguments> call) {
        return switch (diff(state.cluster(), call)) {
            case Change.None<ClusterState>() -> new Change.None<>();
            case Change.Blocked<ClusterState>(String why, String help, Change.Lifted lifted) ->
                new Change.Blocked<>(why, help, lifted);
            case Change.Some<ClusterState> some ->
                new Change.Some<>(
                        Stream.concat(state.shortening().stream(), some.acts().stream())
                                .toList(),
                        state,
                        some.unknown());
        };
    }

    /** Returns what the cluster needs, apart from precautions. */
    Change<ClusterState> diff(ClusterState state, ModuleCall<DowngradeArguments> call) {
        DowngradeArguments args = call.args();
        return switch (args.state()) {
            case ENABLED -> enabled(state, target(args));
            case FINISHED -> finished(state, target(args));
            case CANCELLED -> cancelled(state, call);
        };
    }

    private static Change<ClusterState> enabled(ClusterState state, MinorVersion target) {
        if (!EtcdVersions.DOWNGRADE_API_TARGET.includes(target)) {
            return new Change.Blocked<>(
                    "a downgrade to " + target + " cannot be enabled, and would stop its members",
                    "remove this task: a downgrade to 3.4 does not need it");
        }
        if (DowngradeProgress.allRun(state, target)) {
            return new Change.None<>(); // the downgrade is already complete
        }
        List<ClusterProblem> unresponsive = DowngradeProgress.unresponsive(state);
        if (!unresponsive.isEmpty()) {
            return new Change.Blocked<>(
                    ClusterProblem.seen(unresponsive), ClusterProblem.help(unresponsive), Change.Lifted.BY_ACTS);
        }
        Optional<String> other = DowngradeProgress.target(state).filter(t -> !DowngradeProgress.is(t, target));
        if (other.isPresent()) {
            return new Change.Blocked<>(
                    "a downgrade to " + other.get() + " is in progress", "finish or cancel that downgrade first");
        }
        if (DowngradeProgress.untilEnabled(state, target).isEmpty()) {
            return new Change.None<>();
        }
        boolean on = DowngradeProgress.isOn(state);
        if (!on && DowngradeProgress.anyRuns(state, target)) {
            if (DowngradeProgress.isAt(state, target)) {
                return new Change.None<>(); // a partial upgrade that has not raised the cluster version yet
            }
            return new Change.Blocked<>(
                    "the downgrade was cancelled while some members run "
                            + target
                            + " already; etcd can enable it again only when all members run "
                            + target.next(),
                    "roll those members back first: " + target.next().rollbackPlaybook());
        }
        return new Change.Some<>(
                List.of(
                        on
                                ? Act.quiet(
                                        Act.Kind.CHECK,
                                        "storage",
                                        "wait until the storage version is " + target + " on every member")
                                : NoticeableStep.ENABLE_DOWNGRADE.mark(
                                        Act.quiet(Act.Kind.CHANGE, "downgrade", "off → enabled, target " + target)
                                                .withEffects(List.of(
                                                        Enabling.INSTANCE,
                                                        new RevertedByPlaybook(
                                                                target.next().rollbackPlaybook()))))),
                state,
                Set.of("enabled", "target"));
    }

    private static Change<ClusterState> finished(ClusterState state, MinorVersion target) {
        if (DowngradeProgress.untilFinished(state, target).isEmpty()) {
            return new Change.None<>();
        }
        Act act = DowngradeProgress.hasProtocol(target)
                ? Act.quiet(Act.Kind.CHANGE, "downgrade", "enabled → off, cluster and storage stay at " + target)
                : Act.quiet(Act.Kind.CHECK, "downgrade", "wait until the leader ends the downgrade");
        List<String> outdated = state.answered().stream()
                .filter(member -> !DowngradeProgress.is(member.status().version(), target))
                .map(MemberReport.Answered::host)
                .toList();
        return new Change.Some<>(
                List.of(act.withEffects(List.of(new AwaitsHosts(outdated)))), state, Set.of("enabled", "target"));
    }

    private static Change<ClusterState> cancelled(ClusterState state, ModuleCall<DowngradeArguments> call) {
        // Unresponsive members do not block: they may be the reason for cancelling, and will catch
        // up from the
        // log.
        if (!state.hasQuorum()) {
            List<ClusterProblem> findings = ClusterHealthCheck.findings(
                    state,
                    MembersOutsidePlay.excluding(call.excludedHosts().get().keySet()));
            return new Change.Blocked<>(
                    "cannot cancel the downgrade without a quorum: " + ClusterProblem.seen(findings),
                    ClusterProblem.help(findings),
                    Change.Lifted.BY_ACTS);
        }
        return DowngradeProgress.isOn(state)
                ? new Change.Some<>(
                        List.of(Act.quiet(Act.Kind.CHANGE, "downgrade", "enabled → off")),
                        state,
                        Set.of("enabled", "target"))
                : new Change.None<>();
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<DowngradeArguments> call, Act act)
            throws Failure, InterruptedException {
        DowngradeArguments args = call.args();
        Etcd etcd = Etcd.of(host, call);
        if (act.isPrecaution()) {
            new WalShortening(host, etcd.connections(), ImpactSettings.of(call))
                    .run(call.variables().read(RaftSnapshotTimeout.class).raftSnapshotTimeout(), false);
            return ModuleCall.nothing();
        }
        DowngradeSwitch switching = new DowngradeSwitch(etcd, args.timeout());
        switch (args.state()) {
            case ENABLED -> switching.enable(target(args));
            case FINISHED -> switching.finish(target(args));
            case CANCELLED -> switching.cancel();
        }
        return ModuleCall.nothing();
    }

    /**
     * Offers no automatic undo, because members that are already downgraded need the downgrade to stay enabled. To
     * cancel a downgrade, run a task with the state {@code cancelled}.
     */
    @Override
    public Undo undo(State before, ModuleCall<DowngradeArguments> call, Change.Some<State> change) {
        return new Undo.Nothing();
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<DowngradeArguments> call) {
        return new ResultBuilder()
                .put("enabled", DowngradeProgress.isOn(state.cluster()))
                .put("target", DowngradeProgress.target(state.cluster()).orElse(""))
                .fields();
    }
}
