package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.SlowCheck;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ClusterSurvey;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.schmizz.sshj.common.Message;

/** Checks that the voters hold the same data, before a roll moves clients and leadership between them. */
public final class CompareModule implements ReadOnlyModule<CompareArguments, CompareModule.State> {
    private static final String WARNING = "warning";

    /** Smaller databases are hashed too quickly to repay the extra steps of an early upload. */
    private static final long SLOW_DATABASE_BYTES = 256 << 20;

    /** How far the comparison has got. */
    public sealed interface State {
        /** The revisions have been compared. */
        record Unhashed(DataComparison revisions) implements State {}

        /** @param warning why no comparison was possible, if so */
        record Finished(Optional<String> warning) implements State {}
    }

    public static final ModuleSpec<CompareArguments> SPEC =
            ModuleSpec.of("etcd.compare", CompareArguments.class, """
        Checks that the voters that answer hold the same data. The plan compares their revisions. \
        The run also compares their hashes, once: later tasks reuse the result, so the task can stand \
        before each restart of a roll. A difference blocks, and names the members that a majority contradicts.\
        """, """
        - name: Compare the members' data
          etcd.compare:
          become: true
          run_once: true
        """);

    @Override
    public ModuleSpec<CompareArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<CompareArguments> call) {
        if (call.done().isPresent()) {
            return new ObservationMethod.Known<>(new State.Finished(
                    call.done().get().fields().get(WARNING) instanceof Value.Text(String warning)
                            ? Optional.of(warning)
                            : Optional.empty()));
        }
        MemberAccessByHost connections = MemberAccessByHost.of(call, CompareArguments::access);
        return new ObservationMethod.Direct<>(host -> new State.Unhashed(
                new DataComparator(host, connections).revisions(ClusterSurvey.ofAllMembers(host, connections))));
    }

    @Override
    public Change<State> diff(State state, ModuleCall<CompareArguments> call) {
        if (!(state instanceof State.Unhashed(DataComparison revisions))
                || (!revisions.isDiverged() && revisions.cluster().voters().size() == 1)) {
            return new Change.None<>();
        }
        List<ClusterProblem> differences = revisions.differences();
        return differences.isEmpty()
                ? new Change.Some<>(
                        List.of(check(largestDatabase(revisions.cluster()))),
                        new State.Finished(Optional.empty()),
                        Set.of())
                : new Change.Blocked<>(ClusterProblem.seen(differences), ClusterProblem.help(differences));
    }

    private static long largestDatabase(ClusterState cluster) {
        return cluster.answered().stream()
                .mapToLong(member -> member.status().dbSize())
                .max()
                .orElse(0);
    }

    static Act check(long databaseBytes) {
        Act check = DataComparator.check("identical on the voters that answer; compared once per run");
        return databaseBytes >= SLOW_DATABASE_BYTES ? check.withAddedEffects(List.of(new SlowCheck())) : check;
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<CompareArguments> call, Act act)
            throws Failure, InterruptedException {
        DataComparison comparison = new DataComparator(host, MemberAccessByHost.of(call, CompareArguments::access))
                .hashesOncePerRun(
                        HashSettings.of(call, call.args().hash().hashTimeout()),
                        DataComparator.Coverage.UP_TO_COMPACTION);
        Optional<String> warning = judge(comparison, call.args().optional());
        if (warning.isPresent()) {
            return new ResultBuilder().put(WARNING, warning.get()).fields();
        }
        host.reportOutcome(comparison.summary());
        return ModuleCall.nothing();
    }

    /** Returns a warning if the roll may go on without a comparison, and fails if it must not go on. */
    static Optional<String> judge(DataComparison comparison, boolean optional) throws Failure {
        comparison.requireNoDifference(Failure.Kind.REFUSED);
        List<ClusterProblem> why = comparison.whyInconclusive();
        if (why.isEmpty()) {
            return Optional.empty();
        } else if (optional || !comparison.cluster().alarms().isEmpty()) {
            return Optional.of("warning: the data of the members was not compared: " + ClusterProblem.seen(why));
        }
        throw ClusterProblem.failure(Failure.Kind.REFUSED, "the data of the members cannot be compared", why)
                .help(Stream.of(ClusterProblem.help(why), "to go on without: -e etcd_comparison_optional=true")
                        .filter(help -> !help.isEmpty())
                        .collect(Collectors.joining("; ")));
    }

    @Override
    public Optional<Message> message(State state, ModuleCall<CompareArguments> call) {
        return state instanceof State.Finished(Optional<String> warning)
                ? warning.map(text -> new Message(new Value.Text(text), 0))
                : Optional.empty();
    }
}
