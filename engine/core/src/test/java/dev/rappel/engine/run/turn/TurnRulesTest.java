package dev.rappel.engine.run.turn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.journal.LedgerFold;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.run.TrialPlans;
import dev.rappel.engine.run.control.Pace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TurnRulesTest {
    private static final List<String> HOSTS = List.of("h1", "h2", "h3");
    private static final List<String> H2 = List.of("h2");
    private static final Strategy ONE_BY_ONE = new Strategy(
            List.of(new Strategy.Batch.Count(1)),
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty(),
            1,
            Duration.ZERO,
            true,
            List.of());

    @TempDir
    private Path directory;

    private TurnRules rules(String strategy) throws Exception {
        return new TurnRules(TrialPlans.of(directory, strategy), Pace.NONE, new LedgerFold());
    }

    private static Group batch(boolean isFirst) {
        return new Group(Group.Kind.BATCH, 0, H2, HOSTS, isFirst);
    }

    @Test
    void a_roll_pauses_only_before_a_batch_that_changes() throws Exception {
        TurnRules rules = rules("  serial: 1\n");

        assertThat(rules.due(batch(true), ONE_BY_ONE, H2)).contains(Stage.PAUSE, Stage.SOAK);
        assertThat(rules.due(batch(true), ONE_BY_ONE, List.of())).doesNotContain(Stage.PAUSE, Stage.CONFIRM);
        assertThat(rules.due(Group.wave(0, H2), ONE_BY_ONE, H2)).doesNotContain(Stage.PAUSE);
    }

    @Test
    void a_play_that_does_not_roll_pauses_between_its_interruptions() throws Exception {
        TurnRules rules = rules("");

        assertThat(rules.due(Group.wave(0, H2), Strategy.ALL_AT_ONCE, H2)).contains(Stage.PAUSE);
        assertThat(rules.due(batch(true), Strategy.ALL_AT_ONCE, H2)).doesNotContain(Stage.PAUSE, Stage.SOAK);
    }

    @Test
    void the_approval_of_the_plan_confirms_the_first_batch() throws Exception {
        TurnRules rules = rules("  serial: 1\n");

        assertThat(rules.due(batch(true), ONE_BY_ONE, H2)).doesNotContain(Stage.CONFIRM_BATCH);
        assertThat(rules.due(batch(false), ONE_BY_ONE, H2)).contains(Stage.CONFIRM_BATCH);
    }

    @Test
    void a_host_with_nothing_to_do_is_settled_and_not_watched() throws Exception {
        TurnRules rules = rules("  serial: 1\n");

        assertThat(rules.isSettled(0, "h1")).isTrue();
        assertThat(rules.isSettled(0, "h2")).isFalse();
        assertThat(rules.needsSoak(new Group(Group.Kind.BATCH, 0, List.of("h1"), HOSTS, true), Set.of()))
                .isFalse();
    }
}
