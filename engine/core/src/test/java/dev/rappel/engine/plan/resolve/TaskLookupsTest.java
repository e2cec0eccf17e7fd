package dev.rappel.engine.plan.resolve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.DeferredLookups;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class TaskLookupsTest {
    private static final Place PLACE = new Place(0, 0, 0, "h1", "task");

    private final List<Ledger.Lookup> recorded = new ArrayList<>();
    private KnownSecrets secrets = new KnownSecrets();
    private int calls;

    private TaskLookups lookups(boolean mayRun) {
        return new TaskLookups(
                "h1", recorded, () -> mayRun, word -> recorded.add(new Ledger.Lookup(PLACE, word)), secrets);
    }

    /** Uses a lookup that returns how often any has run. */
    private Optional<EvaluationResult> count(TaskLookups lookups, String site, String call) {
        return lookups.once(
                new DeferredLookups.Use(site, call),
                () -> new DeferredLookups.Returned(new EvaluationResult.Known(new Value.Int(++calls)), true));
    }

    private static Optional<EvaluationResult> known(long number) {
        return Optional.of(new EvaluationResult.Known(new Value.Int(number)));
    }

    private void returning(Value value, boolean storable) {
        var _ = lookups(true)
                .once(
                        new DeferredLookups.Use("a", "call"),
                        () -> new DeferredLookups.Returned(new EvaluationResult.Known(value), storable));
    }

    @Test
    void each_use_runs_once_and_each_attempt_again() {
        TaskLookups lookups = lookups(true);

        assertThat(count(lookups, "a", "date")).isEqualTo(known(1));
        assertThat(count(lookups, "b", "date")).isEqualTo(known(2));
        assertThat(count(lookups, "a", "date")).isEqualTo(known(1));
        assertThat(count(lookups.forAttempt(), "a", "date")).isEqualTo(known(3));
        assertThat(recorded).hasSize(2);
    }

    @Test
    void without_permission_only_recorded_results_are_known() {
        TaskLookups first = lookups(true);
        var _ = count(first, "a", "date");
        var _ = count(first, "b", "date");
        TaskLookups resumed = lookups(false);

        assertThat(count(resumed, "moved a", "date")).isEqualTo(known(1));
        assertThat(count(resumed, "moved b", "date")).isEqualTo(known(2));
        assertThat(count(resumed, "moved a", "date -u")).isEmpty();
        assertThat(count(resumed.forAttempt(), "a", "date")).isEmpty();
        assertThat(calls).isEqualTo(2);
    }

    @Test
    void a_generated_secret_is_masked_and_stays_secret_in_a_resumed_run() {
        Value password = new Value.Secret(new Value.Text("hunter2"));
        returning(password, true);
        assertThat(secrets.mask("hunter2 " + recorded.getFirst().result())).isEqualTo("•••••• ••••••");

        secrets = new KnownSecrets();

        assertThat(count(lookups(false), "a", "call")).contains(new EvaluationResult.Known(password));
        assertThat(secrets.occurIn("hunter2")).isTrue();
    }

    @Test
    void a_marked_secret_is_never_recorded() {
        secrets.add("hunter2");

        returning(new Value.Text("user:hunter2"), true);
        returning(new Value.Text("derived"), false);

        assertThat(recorded).hasSize(2).allMatch(lookup -> lookup.result().matches("digest \\w{24} \\w{24} not kept"));
        assertThat(lookups(false).hasLostResult()).isTrue();
    }

    @Test
    void a_generated_secret_that_was_not_kept_must_be_the_same_in_a_resumed_run() {
        Diagnostic replaced = Diagnostic.error(PlaybookErrorCode.NO_SUCH_FILE, "replaced");
        Function<String, EvaluationResult> generate = text -> lookups(true)
                .once(
                        new DeferredLookups.Use("a", "call"),
                        () -> new DeferredLookups.Returned(
                                new EvaluationResult.Known(new Value.Secret(new Value.Text(text))),
                                false,
                                Optional.of(replaced)))
                .orElseThrow();

        assertThat(generate.apply("hunter2")).isInstanceOf(EvaluationResult.Known.class);
        assertThat(generate.apply("hunter3")).isEqualTo(new EvaluationResult.Failed(replaced));
        assertThat(generate.apply("hunter2")).isInstanceOf(EvaluationResult.Known.class);
    }
}
