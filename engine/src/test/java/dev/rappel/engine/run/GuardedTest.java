package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.JournalReader;
import dev.rappel.engine.event.RecordedRun;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts that are interrupted side by side, and must not all be away at once. */
final class GuardedTest {
    private final Trial trial;

    GuardedTest(@TempDir Path folder) {
        this.trial = new Trial(folder);
    }

    private static String all(String mode) {
        return """
        - hosts: all
          tasks:
            - keep: {key: a, value: one, mode: %s}
        """
                .formatted(mode);
    }

    @Test
    void what_a_guard_allowed_has_ended_before_it_is_asked_for_the_next_host() throws Exception {
        assertThat(trial.run(all("away")).failure()).isEmpty();
        List<String> done = trial.hosts.done();
        assertThat(done).hasSize(9);
        for (int i = 0; i < done.size(); i += 3) {
            String host = done.get(i).substring(0, 2);
            assertThat(done.subList(i, i + 3))
                    .containsExactly(
                            host + " put down=yes", host + " drop down", host + " put a=one");
        }
    }

    @Test
    void a_yes_that_has_grown_old_on_the_way_is_asked_for_again() throws Exception {
        trial.hosts.asleep.addAll(List.of(4, 0));
        assertThat(trial.run(all("away").replace("hosts: all", "hosts: h1")).failure()).isEmpty();
        assertThat(trial.all(Event.GuardAsked.class)).hasSize(2);
        assertThat(trial.hosts.done()).hasSize(3);
    }

    @Test
    void nothing_is_interrupted_where_another_member_went_away_meanwhile() throws Exception {
        trial.hosts.asleep.add(60);
        trial.hosts.whileAsleep = () -> trial.hosts.of("h2").put("down", "yes");
        Event.RunEnded end = trial.run(all("away").replace("all", "h1:h2"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.REFUSED);
        assertThat(trial.hosts.done()).isEmpty();
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.UNTOUCHED);
        assertThat(RecordedRun.read(trial.journal).orElseThrow().unfinished()).isEmpty();
    }

    @Test
    void what_is_taken_back_waits_for_a_fresh_yes_too() throws Exception {
        trial.hosts.asleep.addAll(List.of(0, 60, 0));
        Event.RunEnded end =
                trial.run(
                        all("away").replace("hosts: all", "hosts: h1")
                                + "    - keep: {key: b, value: one, mode: fails}\n");
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(trial.hosts.asleep).isEmpty();
        assertThat(trial.hosts.of("h1")).isEmpty();
    }

    private static final String OUSTS =
            """
            - hosts: h1
              tasks:
                - keep: {key: a, value: one, mode: ousts}
            """;

    @Test
    void what_a_guard_can_be_satisfied_with_is_done_first_and_journalled() throws Exception {
        trial.hosts.of("h1").put("guest", "yes");
        assertThat(trial.run(OUSTS).failure()).isEmpty();
        assertThat(trial.hosts.done()).containsExactly("h1 drop guest", "h1 put a=one");
        assertThat(trial.all(Event.Progress.class))
                .extracting(Event.Progress::text)
                .containsExactly("there is a guest");
        assertThat(JournalReader.read(trial.journal))
                .filteredOn(event ->
                        (event instanceof Event.ActStarted started && started.remedy())
                                || (event instanceof Event.ActEnded ended && ended.remedy()))
                .hasSize(2);
        assertThat(RecordedRun.read(trial.journal).orElseThrow().unfinished()).isEmpty();
    }

    @Test
    void where_it_does_not_help_three_times_the_guard_has_the_last_word() throws Exception {
        trial.hosts.of("h1").put("guest", "yes");
        trial.hosts.onDrop = () -> trial.hosts.of("h1").put("guest", "again");
        Failure failure = trial.run(OUSTS).failure().orElseThrow();
        assertThat(failure.kind()).isEqualTo(Failure.Kind.REFUSED);
        assertThat(failure.why()).isEqualTo("there is a guest");
        assertThat(trial.hosts.done())
                .containsExactly("h1 drop guest", "h1 drop guest", "h1 drop guest");
    }

    @Test
    void what_no_other_host_matters_for_is_interrupted_side_by_side() throws Exception {
        trial.hosts.meeting = new CyclicBarrier(3);
        assertThat(trial.run(all("meets")).failure()).isEmpty();
    }

    @Test
    void what_a_guard_allowed_is_not_taken_back_once_another_host_is_away() throws Exception {
        trial.hosts.onPut =
                (_, key) -> {
                    if (key.equals("b")) {
                        trial.hosts.of("h3").put("down", "yes");
                    }
                };
        Event.RunEnded end =
                trial.run(
                        """
                        - hosts: all
                          strategy: {serial: 1}
                          tasks:
                            - keep: {key: a, value: one, mode: away}
                            - keep: {key: b, value: one, mode: fails}
                        """);
        Failure failure = end.failure().orElseThrow();
        assertThat(failure.kind()).isEqualTo(Failure.Kind.STUCK);
        assertThat(failure.getMessage()).contains("h1 was left in its current state", "h3 is down");
        assertThat(trial.hosts.of("h1")).containsEntry("a", "one");
    }

    @Test
    void a_host_that_waits_for_another_can_be_stopped() throws Exception {
        Thread runs = Thread.currentThread();
        trial.hosts.onPut = (_, _) -> runs.interrupt();
        assertThat(trial.kindOf(all("away"))).isEqualTo(Failure.Kind.INTERRUPTED);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(trial.hosts.done()).hasSize(3);
    }

    @Test
    void a_host_says_for_which_other_one_it_waits() throws Exception {
        DisruptionMutex locks = new DisruptionMutex();
        CountDownLatch said = new CountDownLatch(1);
        DisruptionMutex.Held first = locks.take(List.of("h1", "h2"), "h1", _ -> {});
        Thread other =
                Thread.ofVirtual()
                        .start(() -> {
                            try (DisruptionMutex.Held _ =
                                    locks.take(
                                            List.of("h1", "h2"),
                                            "h2",
                                            what -> {
                                                assertThat(what).startsWith("waiting for h1");
                                                said.countDown();
                                            })) {
                                assertThat(said.getCount()).isZero();
                            } catch (InterruptedException e) {
                                throw new IllegalStateException(e);
                            }
                        });
        said.await();
        first.close();
        other.join();
    }

    @Test
    void when_one_cannot_be_put_back_the_others_of_its_part_are_not_interrupted_for_theirs()
            throws Exception {
        Event.RunEnded end =
                trial.run(all("away") + "    - keep: {key: b, value: one, mode: fails_stuck}\n");
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.STUCK);
        assertThat(trial.all(Event.UndoEnded.class))
                .extracting(e -> e.stuck().orElseThrow().what())
                .filteredOn(what -> what.endsWith("was not rolled back"))
                .hasSize(2);
    }

    @Test
    void a_play_has_a_guard_of_its_own_that_is_asked_before_each_interruption() throws Exception {
        trial.hosts.of("h1").put("quorum", "whole");
        trial.hosts.of("h2").put("quorum", "lost");
        Event.RunEnded end =
                trial.run(
                        """
                        - hosts: h1, h2
                          strategy:
                            serial: 1
                            guard:
                              - name: The others are there
                                keep: {key: quorum, value: whole, mode: proves}
                          tasks:
                            - keep: {key: a, value: one, mode: guarded}
                        """);
        assertThat(end.failure().orElseThrow().why())
                .isEqualTo(
                        "the play's guard \"The others are there\" fails: expected: quorum  →"
                                + " whole");
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one");
    }

    @Test
    void another_host_that_is_away_is_a_no_and_not_the_loss_of_the_one_that_asks()
            throws Exception {
        trial.hosts.onPut = (_, _) -> trial.hosts.isGone("h3");
        Event.RunEnded end =
                trial.run(
                        """
                        - hosts: h1, h2
                          strategy:
                            serial: 1
                            guard:
                              - name: The third answers
                                keep: {key: quorum}
                                delegate_to: h3
                          tasks:
                            - keep: {key: a, value: one, mode: guarded}
                        """);
        assertThat(end.failure().orElseThrow().why())
                .isEqualTo("the play's guard \"The third answers\" fails: h3 does not answer");
        assertThat(trial.standing(end, "h2")).isEqualTo(Event.HostStatus.UNTOUCHED);
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one");
    }
}
