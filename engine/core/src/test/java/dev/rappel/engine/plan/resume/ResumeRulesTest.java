package dev.rappel.engine.plan.resume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Entry.Mark;
import dev.rappel.engine.ledger.Entry.State;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Outline;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.resolve.CallHistory;
import dev.rappel.engine.plan.resolve.CallHistory.Fact;
import dev.rappel.engine.plan.resolve.CallIdentity;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resume.ResumeDecision.Confirm;
import dev.rappel.engine.plan.resume.ResumeDecision.Reason;
import dev.rappel.engine.plan.resume.ResumeDecision.Repeat;
import dev.rappel.engine.plan.resume.ResumeDecision.Replay;
import dev.rappel.engine.plan.resume.ResumeDecision.Run;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The table of {@code docs/architecture.md}: the call writes a file, or only reads. */
final class ResumeRulesTest {
    private static final Place PLACE = new Place(0, 1, 0, "h1", "Write");
    private static final Act WRITE =
            Act.quiet(Act.Kind.CHANGE, "/etc/a", "content", new Step.Run(Script.of(":", Duration.ofSeconds(1))));
    private static final Change<String> NOTHING = new Change.None<>();
    private static final Change<String> NEEDS_WRITE = new Change.Some<>(List.of(WRITE), "", Set.of());

    private static final Entry STARTED = change(PLACE, "arguments");
    private static final Entry DONE = STARTED.withDone(ModuleCall.nothing());
    private static final Entry LATER_WRITE =
            change(new Place(0, 2, 0, "h1", "Overwrite"), "other").withDone(ModuleCall.nothing());
    private static final TaskOutcome SUCCESS = outcome(Optional.empty());
    private static final TaskOutcome FAILURE =
            outcome(Optional.of(new TaskOutcome.Failed(Failure.of(Failure.Kind.FAILED, "no"), true)));

    record Row(Class<?> expected, Reason reason, ResumeDecision<?> decision) {
        @Override
        public String toString() {
            return expected.getSimpleName() + " " + reason;
        }
    }

    private static List<Row> table() {
        return List.of(
                new Row(Run.class, Reason.NOT_FINISHED, new Call().decide()),
                new Row(
                        Run.class,
                        Reason.NOTHING_CHANGED,
                        new Call().ended(SUCCESS).decide()),
                new Row(
                        Run.class,
                        Reason.NOTHING_CHANGED,
                        new Call().readOnly().ended(SUCCESS).decide()),
                new Row(
                        Repeat.class,
                        Reason.END_NOT_RECORDED,
                        new Call().attempted(STARTED).decide()),
                new Row(
                        Repeat.class,
                        Reason.FAILED,
                        new Call().attempted(STARTED.with(State.FAILED)).decide()),
                new Row(
                        Repeat.class,
                        Reason.OUTDATED,
                        new Call().attempted(DONE.with(Mark.OUTDATED)).decide()),
                new Row(
                        Repeat.class,
                        Reason.ARGUMENTS_CHANGED,
                        new Call()
                                .attempted(change(PLACE, "edited").withDone(ModuleCall.nothing()))
                                .decide()),
                new Row(
                        Repeat.class,
                        Reason.FOLLOWS_NEW_CHANGE,
                        new Call().finished().afterWrite().decide()),
                new Row(Repeat.class, Reason.DRIFTED, new Call().finished().decide(NEEDS_WRITE)),
                new Row(
                        Repeat.class,
                        Reason.RESULT_NEEDED,
                        new Call()
                                .attempted(DONE)
                                .with(Fact.RESULT_LOST, Fact.RESULT_NEEDED)
                                .decide()),
                new Row(
                        Replay.class,
                        Reason.DECLARED_DONE,
                        new Call().attempted(STARTED.with(Mark.DECLARED_DONE)).decide()),
                new Row(Confirm.class, Reason.IN_PLACE, new Call().finished().decide(NOTHING)),
                new Row(
                        Confirm.class,
                        Reason.SUPERSEDED,
                        new Call().finished().beforeWrite().decide(NEEDS_WRITE)),
                new Row(
                        Replay.class,
                        Reason.SUPERSEDED,
                        new Call().finished().ended(SUCCESS).beforeWrite().decide(NEEDS_WRITE)),
                new Row(
                        Replay.class,
                        Reason.SUPERSEDED,
                        new Call().readOnly().ended(SUCCESS).beforeWrite().decide()),
                new Row(
                        Replay.class,
                        Reason.FAILED,
                        new Call()
                                .attempted(STARTED.with(State.FAILED))
                                .ended(FAILURE)
                                .decide()),
                new Row(
                        Replay.class,
                        Reason.TOLERATED,
                        new Call()
                                .attempted(STARTED.with(State.FAILED).with(Mark.TOLERATED))
                                .ended(SUCCESS)
                                .decide()),
                new Row(
                        Replay.class,
                        Reason.RESULT_LOST,
                        new Call()
                                .finished()
                                .ended(SUCCESS)
                                .with(Fact.RESULT_LOST)
                                .decide()),
                new Row(
                        Replay.class,
                        Reason.LOOKUP_LOST,
                        withLostLookup(List.of()).orElseThrow()));
    }

    @ParameterizedTest
    @MethodSource("table")
    void the_history_and_the_host_decide(Row row) {
        assertThat(row.decision()).isInstanceOf(row.expected());
        assertThat(row.decision().reason()).isEqualTo(row.reason());
    }

    @Test
    void every_reason_has_a_row() {
        assertThat(table()).extracting(Row::reason).contains(Reason.values());
    }

    @Test
    void a_superseded_call_names_the_later_change() {
        assertThat(new Call().finished().beforeWrite().decide(NEEDS_WRITE).supersededBy())
                .contains(LATER_WRITE);
    }

    @Test
    void a_call_with_a_lost_lookup_is_evaluated_again_once_this_run_has_changed_its_machine() {
        assertThat(withLostLookup(List.of(LATER_WRITE))).isEmpty();
    }

    private static Optional<Replay<?>> withLostLookup(List<Entry> changes) {
        Ledger ledger =
                new Ledger("run", Outline.NONE, List.of(DONE), List.of(SUCCESS), List.of(), List.of(), List.of());
        return ResumeRules.beforeEvaluation(ledger, PLACE, "", changes);
    }

    private static Entry change(Place place, String arguments) {
        Invocation call = new Invocation(Optional.of(""), Optional.of(arguments), "h1", "h1", RunAs.LOGIN, Set.of());
        Entry.Intent intent = new Entry.Intent(List.of(WRITE), new Undo.Nothing(), false, Optional.empty());
        return new Entry(place.task(), place, call, 0, intent, Entry.Progress.NONE).withStarted(1, List.of());
    }

    private static TaskOutcome outcome(Optional<TaskOutcome.Failed> failed) {
        return new TaskOutcome(PLACE, STARTED.invocation(), ModuleCall.nothing(), ModuleCall.nothing(), failed);
    }

    /** Builds a call and its history. A decision that needs an observation throws without one. */
    private static final class Call {
        private final List<Entry> attempts = new ArrayList<>();
        private final List<Entry> later = new ArrayList<>();
        private final List<PrecedingAct> preceding = new ArrayList<>();
        private Optional<Entry> finished = Optional.empty();
        private Optional<TaskOutcome> outcome = Optional.empty();
        private Set<Fact> facts = Set.of();
        private boolean readOnly;

        Call attempted(Entry attempt) {
            attempts.add(attempt);
            return this;
        }

        Call finished() {
            finished = Optional.of(DONE);
            return attempted(DONE);
        }

        Call ended(TaskOutcome recorded) {
            outcome = Optional.of(recorded);
            return this;
        }

        Call readOnly() {
            readOnly = true;
            return this;
        }

        /** The resumed run writes to the host first. */
        Call afterWrite() {
            preceding.add(new PrecedingAct(new Place(0, 0, 0, "h1", ""), WRITE));
            return this;
        }

        /** A later task of the killed run has written the same file. */
        Call beforeWrite() {
            later.add(LATER_WRITE);
            return this;
        }

        Call with(Fact... known) {
            facts = Set.of(known);
            return this;
        }

        ResumeDecision<String> decide() {
            return ResumeRules.decide(ready(), preceding, Optional.empty());
        }

        ResumeDecision<String> decide(Change<String> remaining) {
            assertThat(ResumeRules.needsObservation(ready(), preceding)).isTrue();
            return ResumeRules.decide(
                    ready(), preceding, Optional.of(new ResumeRules.Observation<>("", remaining, List.of())));
        }

        private CallResolution.Ready<Arguments, String> ready() {
            return new CallResolution.Ready<>(
                    new FileModule(readOnly),
                    ModuleCall.of(new Arguments()),
                    PLACE.title(),
                    "h1",
                    RunAs.LOGIN,
                    HiddenContent.Request.NONE,
                    new CallIdentity(0, "", () -> "arguments", () -> "in format 2"),
                    new CallHistory(attempts, finished, outcome, later, List.of(), List.of(), facts));
        }
    }

    record Arguments() {}

    private record FileModule(boolean isReadOnly) implements Module<Arguments, String> {
        @Override
        public ModuleSpec<Arguments> spec() {
            return ModuleSpec.of("file", Arguments.class, "A file.", "");
        }

        @Override
        public ObservationMethod<String> observe(ModuleCall<Arguments> call) {
            return new ObservationMethod.Direct<>(_ -> {
                throw new AssertionError("the rules must not contact a host");
            });
        }

        @Override
        public Change<String> diff(String state, ModuleCall<Arguments> call) {
            return NOTHING;
        }

        @Override
        public Undo undo(String before, ModuleCall<Arguments> call, Change.Some<String> change) {
            return new Undo.Nothing();
        }

        @Override
        public Value.MapValue result(String state, ModuleCall<Arguments> call) {
            return ModuleCall.nothing();
        }
    }
}
