package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.JournalReader;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.run.guard.DisruptionMutex;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Concurrent interruptions of hosts that must not be down together. */
final class GuardedTest {
    private final Trial trial;

    GuardedTest(@TempDir Path directory) {
        this.trial = new Trial(directory);
    }

    private static String all(String mode) {
        return """
            - hosts: all
              tasks:
                - keep: {key: a, value: one, mode: %s}
            """.formatted(mode);
    }

    @Test
    void a_guarded_act_ends_before_the_next_host_is_checked() throws Exception {
        assertThat(trial.run(all("away")).failure()).isEmpty();
        List<String> done = trial.hosts.done();
        assertThat(done).hasSize(9);
        for (int i = 0; i < done.size(); i += 3) {
            String host = done.get(i).substring(0, 2);
            assertThat(done.subList(i, i + 3))
                    .containsExactly(host + " put down=yes", host + " drop down", host + " put a=one");
        }
    }

    @Test
    void an_expired_verdict_is_checked_again() throws Exception {
        trial.hosts.asleep.addAll(List.of(4, 0));
        assertThat(trial.run(all("away").replace("hosts: all", "hosts: h1")).failure())
                .isEmpty();
        assertThat(trial.all(Event.GuardAsked.class)).hasSize(2);
        assertThat(trial.hosts.done()).hasSize(3);
    }

    @Test
    void nothing_is_interrupted_if_another_member_went_down_meanwhile() throws Exception {
        trial.hosts.asleep.add(60);
        trial.hosts.whileAsleep = () -> trial.hosts.of("h2").put("down", "yes");
        Event.RunEnded end = trial.run(all("away").replace("all", "h1:h2"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.REFUSED);
        assertThat(trial.hosts.done()).isEmpty();
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.UNTOUCHED);
        assertThat(RecordedRun.read(trial.journal).orElseThrow().unfinished()).isEmpty();
    }

    @Test
    void a_rollback_also_needs_a_fresh_verdict() throws Exception {
        trial.hosts.asleep.addAll(List.of(0, 60, 0));
        Event.RunEnded end = trial.run(
                all("away").replace("hosts: all", "hosts: h1") + "    - keep: {key: b, value: one, mode: fails}\n");
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(trial.hosts.asleep).isEmpty();
        assertThat(trial.hosts.of("h1")).isEmpty();
    }

    private static final String OUSTS = """
        - hosts: h1
          tasks:
            - keep: {key: a, value: one, mode: ousts}
        """;

    @Test
    void a_remedy_runs_first_and_is_journaled() throws Exception {
        trial.hosts.of("h1").put("guest", "yes");
        assertThat(trial.run(OUSTS).failure()).isEmpty();
        assertThat(trial.hosts.done()).containsExactly("h1 drop guest", "h1 put a=one");
        assertThat(trial.all(Event.Progress.class))
                .extracting(Event.Progress::text)
                .containsExactly("there is a guest");
        assertThat(JournalReader.read(trial.journal))
                .filteredOn(event -> (event instanceof Event.ActStarted started && started.remedy())
                        || (event instanceof Event.ActEnded ended && ended.remedy()))
                .hasSize(2);
        assertThat(RecordedRun.read(trial.journal).orElseThrow().unfinished()).isEmpty();
    }

    @Test
    void the_denial_stands_after_three_remedies() throws Exception {
        trial.hosts.of("h1").put("guest", "yes");
        trial.hosts.onDrop = () -> trial.hosts.of("h1").put("guest", "again");
        Failure failure = trial.run(OUSTS).failure().orElseThrow();
        assertThat(failure.kind()).isEqualTo(Failure.Kind.REFUSED);
        assertThat(failure.why()).isEqualTo("there is a guest");
        assertThat(trial.hosts.done()).containsExactly("h1 drop guest", "h1 drop guest", "h1 drop guest");
    }

    @Test
    void non_exclusive_interruptions_run_in_parallel() throws Exception {
        trial.hosts.meeting = new CyclicBarrier(3);
        assertThat(trial.run(all("meets")).failure()).isEmpty();
    }

    @Test
    void a_guarded_change_is_not_rolled_back_while_another_host_is_down() throws Exception {
        trial.hosts.onPut = (_, key) -> {
            if (key.equals("b")) {
                trial.hosts.of("h3").put("down", "yes");
            }
        };
        Event.RunEnded end = trial.run("""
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
        Runnable stop = trial.stopper();
        trial.hosts.onPut = (_, _) -> stop.run();
        assertThat(trial.kindOf(all("away"))).isEqualTo(Failure.Kind.INTERRUPTED);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(trial.hosts.done()).hasSize(3);
    }

    @Test
    void a_waiting_host_reports_the_lock_holder() throws Exception {
        DisruptionMutex locks = new DisruptionMutex(() -> {});
        CountDownLatch said = new CountDownLatch(1);
        DisruptionMutex.Locks first = locks.locks(_ -> {});
        first.lock(List.of("h1", "h2"), "h1");
        Thread other = Thread.ofPlatform().daemon().start(() -> {
            try (DisruptionMutex.Locks second = locks.locks(what -> {
                assertThat(what).startsWith("waiting for h1");
                said.countDown();
            })) {
                second.lock(List.of("h1", "h2"), "h2");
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
    void a_failed_rollback_prevents_other_rollbacks_in_the_partition() throws Exception {
        Event.RunEnded end = trial.run(all("away") + "    - keep: {key: b, value: one, mode: fails_stuck}\n");
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.STUCK);
        assertThat(trial.all(Event.UndoEnded.class))
                .extracting(e -> e.stuck().orElseThrow().what())
                .filteredOn(what -> what.endsWith("was not rolled back"))
                .hasSize(2);
    }

    @Test
    void the_play_guard_runs_before_each_interruption() throws Exception {
        trial.hosts.of("h1").put("quorum", "whole");
        trial.hosts.of("h2").put("quorum", "lost");
        Event.RunEnded end = trial.run("""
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
                .isEqualTo("the play's guard \"The others are there\" fails: expected: quorum  →" + " whole");
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one");
    }

    @Test
    void an_unreachable_delegate_fails_the_guard_and_not_the_host() throws Exception {
        trial.hosts.onPut = (_, _) -> trial.hosts.isGone("h3");
        Event.RunEnded end = trial.run("""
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

    @Test
    void a_looped_guard_task_registers_every_iteration() throws Exception {
        trial.hosts.of("h1").putAll(Map.of("x", "first", "y", "second"));
        Event.RunEnded end = trial.run("""
            - hosts: h1
              strategy:
                serial: 1
                guard:
                  - keep: {key: "{{item}}"}
                    loop: [x, y]
                    register: seen
                  - keep: {key: quorum, value: whole, mode: proves}
                    when: seen.results[0].text != 'first'
              tasks:
                - keep: {key: a, value: one, mode: guarded}
            """);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one");
    }
}
