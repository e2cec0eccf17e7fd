package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.SlowCheck;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.cluster.impact.ComparisonPurpose;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.start.ChangeHazards;
import java.util.List;
import java.util.Set;

/** Checks that the voters hold the same data, before a roll moves clients and leadership between them. */
public final class CompareModule implements ReadOnlyModule<CompareArguments, CompareModule.State> {
    private static final NoteKind SKIPPED = new NoteKind("etcd-comparison-skipped");

    /** Smaller databases are hashed too quickly to repay the extra steps of an early upload. */
    private static final long SLOW_DATABASE_BYTES = 256 << 20;

    /** Tells the operator's choice from the playbook's, since the argument {@code optional} defaults to this variable. */
    public record Waiver(
            @DefaultFromVariable("etcd_comparison_optional") @DefaultValue("false")
            boolean comparisonOptional) {}

    /** How far the comparison has got. */
    public sealed interface State {
        /** The revisions have been compared. */
        record Unhashed(DataComparison revisions) implements State {}

        record Finished() implements State {}
    }

    public static final ModuleSpec<CompareArguments> SPEC =
            ModuleSpec.of("etcd.compare", CompareArguments.class, """
        Checks that the voters that answer hold the same data. The plan compares their revisions. \
        The run also compares their keys, and their values where that stalls nothing. It does so once: later tasks reuse the result, so the task can stand \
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
            return new ObservationMethod.Known<>(new State.Finished());
        }
        return new ObservationMethod.Direct<>(host -> {
            Etcd etcd = Etcd.of(host, call);
            return new State.Unhashed(new DataComparator(etcd).revisions(etcd.survey(Scope.BEYOND_PLAY, Wait.FULL)));
        });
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
                        List.of(check(largestDatabase(revisions.cluster()))), new State.Finished(), Set.of())
                : new Change.Blocked<>(ClusterProblem.seen(differences), ClusterProblem.help(differences));
    }

    private static long largestDatabase(ClusterState cluster) {
        return cluster.answered().stream()
                .mapToLong(member -> member.status().dbSize())
                .max()
                .orElse(0);
    }

    static Act check(long databaseBytes) {
        Act check = DataComparator.check("to be compared on the voters that answer, once per run");
        return databaseBytes >= SLOW_DATABASE_BYTES ? check.withAddedEffects(List.of(new SlowCheck())) : check;
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<CompareArguments> call, Act act)
            throws Failure, InterruptedException {
        DataComparison comparison = new DataComparator(Etcd.of(host, call))
                .compareOncePerRun(new ComparisonRequest(
                        call.args().values() ? ComparisonPurpose.BEFORE_CHANGE : ComparisonPurpose.ROLLBACK,
                        HashSettings.of(call, call.args().hash().hashTimeout())));
        judge(
                host,
                comparison,
                call.args().optional(),
                call.variables().read(Waiver.class).comparisonOptional());
        return ModuleCall.nothing();
    }

    /**
     * Fails if the roll must not go on.
     *
     * @param optional the task's argument, which a rollback sets
     * @param waived whether the operator's variable is set
     */
    static void judge(HostAccess host, DataComparison comparison, boolean optional, boolean waived) throws Failure {
        comparison.requireNoDifference(Failure.Kind.REFUSED);
        List<ClusterProblem> why = comparison.whyInconclusive();
        if (why.isEmpty()) {
            host.reportOutcome(comparison.summary());
            return;
        }
        String evidence = "the data of the members was not compared: " + ClusterProblem.seen(why);
        // A cluster with an alarm must be able to recover.
        if ((optional && !waived) || !comparison.cluster().alarms().isEmpty()) {
            host.reportNote(SKIPPED.of(evidence));
            return;
        }
        Hazard hazard =
                new HostProblem(evidence, ClusterProblem.help(why)).toHazard(ChangeHazards.NOT_COMPARED, optional);
        // The engine would let a run that changes nothing pass, but a check that was not made has not passed.
        if (!host.proceedsDespite(hazard)) {
            throw ClusterProblem.failure(Failure.Kind.REFUSED, "the data of the members cannot be compared", why)
                    .help(hazard.help());
        }
    }
}
