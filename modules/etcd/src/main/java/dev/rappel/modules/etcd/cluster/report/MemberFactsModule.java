package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import java.time.Duration;
import java.util.Optional;

/** Gathers the status of a member and publishes it as host facts. */
public final class MemberFactsModule implements ResultlessModule<MemberFactsArguments, MemberFactsModule.State> {
    /**
     * The observed state of the member.
     *
     * @param status empty if the member does not answer
     * @param clusterVersion the cluster version that the members have agreed on
     */
    public record State(Optional<MemberStatus> status, String clusterVersion) {}

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Override
    public ModuleSpec<MemberFactsArguments> spec() {
        return HealthSpecs.MEMBER;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<MemberFactsArguments> call) {
        return new ObservationMethod.Direct<>(host -> observe(host, call.args()));
    }

    private static State observe(HostAccess host, MemberFactsArguments args) throws Failure, InterruptedException {
        Countdown countdown = new Countdown(host, args.timeout());
        while (true) {
            try (Parallel.Pending<String> version =
                    Parallel.start(() -> ClusterQuery.clusterVersion(new Etcd(host, args.access())))) {
                return new State(Optional.of(new Etcd(host, args.access()).status()), version.get());
            } catch (Failure unavailable) {
                if (!args.mustAnswer() && unavailable.kind() == Failure.Kind.FAILED) {
                    return new State(Optional.empty(), "");
                }
                // A plan reports a stall at once. In a roll, giving up would leave the cluster half changed.
                if (host.isPlanning() || MemberReason.of(unavailable) != MemberReason.TIMEOUT || countdown.isOver()) {
                    throw unavailable;
                }
            }
            host.reportProgress("waiting for the member to answer " + countdown);
            host.pause(POLL_INTERVAL);
            ClusterQuery.anew(host);
        }
    }

    @Override
    public Change<State> diff(State state, ModuleCall<MemberFactsArguments> call) {
        return new Change.None<>();
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<MemberFactsArguments> call, Act act) {
        return ModuleCall.nothing();
    }

    @Override
    public Undo undo(State before, ModuleCall<MemberFactsArguments> call, Change.Some<State> change) {
        return new Undo.Nothing();
    }

    @Override
    public Value.MapValue facts(State state) {
        ResultBuilder facts = new ResultBuilder()
                .put("etcd.answers", state.status.isPresent())
                .put(
                        "etcd.is_leader",
                        state.status.filter(MemberStatus::isLeader).isPresent());
        state.status.ifPresent(status -> addFacts(status, state.clusterVersion, facts));
        return facts.fields();
    }

    private static void addFacts(MemberStatus status, String clusterVersion, ResultBuilder facts) {
        facts.put("etcd.member_id", MemberStatus.hex(status.id()))
                .put("etcd.cluster_id", MemberStatus.hex(status.cluster()))
                .put("etcd.is_learner", status.learner());
        VersionNumber.parse(status.version()).ifPresent(v -> facts.put("etcd.version", v));
        VersionNumber.parse(clusterVersion).ifPresent(v -> facts.put("etcd.cluster_version", v));
        status.storage().flatMap(VersionNumber::parse).ifPresent(v -> facts.put("etcd.storage_version", v));
        facts.put("etcd.revision", status.revision()).put("etcd.db_size", status.dbSize());
    }
}
