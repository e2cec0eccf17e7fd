package dev.rappel.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretMasker;
import dev.rappel.engine.text.Failure;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class NextCommandsTest {
    private static final Instant AT = Instant.EPOCH;
    private static final RollbackRecipe BACK =
            new RollbackRecipe(Optional.of("back.yml"), List.of(), List.of(), List.of("archive"), Optional.empty());
    private static final RollbackRecipe REMOVE =
            new RollbackRecipe(Optional.empty(), List.of(), List.of(), List.of(), Optional.of("remove"));

    private final KnownSecrets secrets = new KnownSecrets();

    private List<String> lines(List<String> extra, Event... events) {
        PlanRequest request = new PlanRequest(
                List.of("roll.yml"), List.of("prod"), Optional.of("db:!h3"), extra, List.of(), List.of(), false);
        Plan plan = new Plan("7K3", AT, request, List.of(new Plan.FileHash("/site/prod/hosts.yml", "0")), List.of());
        return new WaysOn(plan, RunState.after(List.of(events)), Failure.Kind.INTERRUPTED, secrets)
                .of("R").stream().map(NextCommand::line).toList();
    }

    private static Place on(String host) {
        return new Place(0, 0, 0, host, "task");
    }

    private static Event act(String host) {
        return new Event.ActStarted(AT, on(host), 0, Act.quiet(Act.Kind.REMOVE, "file", ""), false);
    }

    private static Event change(String host) {
        return new Event.ChangeStarted(
                AT,
                on(host),
                host,
                "file",
                Optional.empty(),
                List.of(Act.quiet(Act.Kind.REMOVE, "file", "")),
                new Undo.Impossible(""));
    }

    private static Event rollback(RollbackRecipe rollback) {
        return new Event.RollbackChanged(AT, Optional.of(rollback));
    }

    @Test
    void commands_keep_the_limit_and_name_the_inventory_that_was_read() {
        assertThat(lines(List.of("archive=a.tgz", "unit=db"), rollback(BACK), act("h1")))
                .containsExactly(
                        "rappel resume R",
                        "rappel run roll.yml -i /site/prod -l 'db:!h3' -e archive=a.tgz -e unit=db",
                        "rappel run back.yml -i /site/prod -l 'db:!h3' -e unit=db");
    }

    @Test
    void a_run_that_changed_nothing_has_no_rollback() {
        assertThat(lines(List.of(), rollback(BACK))).noneMatch(line -> line.contains("back.yml"));
    }

    @Test
    void a_rollback_playbook_is_offered_only_in_a_play_that_names_it() {
        Event next = new Event.PlayStarted(AT, 1, "Roll", List.of("h1"), true);
        Event none = new Event.RollbackChanged(AT, Optional.empty());
        Event other = rollback(
                new RollbackRecipe(Optional.of("other.yml"), List.of(), List.of(), List.of(), Optional.empty()));

        assertThat(lines(List.of(), rollback(BACK), act("h1"), next).getLast()).contains("back.yml");
        assertThat(lines(List.of(), rollback(BACK), act("h1"), other, next).getLast())
                .contains("other.yml");
        assertThat(lines(List.of(), rollback(BACK), act("h1"), none, next)).hasSize(2);
    }

    @Test
    void an_input_that_came_from_a_pipe_has_to_be_given_again() {
        assertThat(lines(List.of("@/dev/fd/63")))
                .hasSize(2)
                .allSatisfy(line -> assertThat(line).contains("-e @PIPED_FILE").doesNotContain("/dev/fd"));
    }

    @Test
    void secrets_are_masked_and_have_to_be_given_again() {
        secrets.add("hunter2");
        assertThat(lines(List.of("password=hunter2")))
                .hasSize(2)
                .allSatisfy(line -> assertThat(line)
                        .contains("password=" + SecretMasker.MASK)
                        .doesNotContain("hunter2"));
    }

    @Test
    void only_hosts_with_an_unfinished_change_in_this_play_are_named() {
        Event play = new Event.PlayStarted(AT, 1, "Join", List.of("h1", "h2", "h4"), true);
        assertThat(lines(List.of(), change("h1"), act("h1"), rollback(REMOVE), play))
                .hasSize(2);
        assertThat(lines(
                                List.of(),
                                change("h1"),
                                act("h1"),
                                rollback(REMOVE),
                                play,
                                change("h2"),
                                new Event.HostDone(AT, 1, "h2"),
                                change("h4"),
                                act("h4"))
                        .getLast())
                .endsWith(" -e remove=h4");
    }
}
