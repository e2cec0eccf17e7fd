package dev.rappel.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.SummaryTable;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.TerminalCapabilities;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** In what order lines of hosts are written that are worked on side by side. */
final class PlainRunViewTest {
    private static final List<String> BATCH = List.of("h1", "h2", "h3");

    private final StringWriter out = new StringWriter();
    private final PlainRunView view =
            new PlainRunView(Samples.plain(), new EventText(Samples.plain(), false), new PrintWriter(out, true));

    private void begins() {
        view.on(new Event.BatchStarted(Instant.EPOCH, 0, Optional.empty(), 0, BATCH));
    }

    private static Place place(int task, String host) {
        return new Place(0, task, 0, host, "task " + task);
    }

    private void starts(int task) {
        BATCH.forEach(h -> view.on(new Event.TaskStarted(Instant.EPOCH, place(task, h), Optional.empty())));
    }

    private void end(int task, String host) {
        view.on(new Event.TaskEnded(Instant.EPOCH, place(task, host), Event.TaskEnd.CHANGED, "", Duration.ZERO));
    }

    private List<String> written() {
        return out.toString().lines().map(l -> l.replaceAll(" +", " ").strip()).toList();
    }

    @Test
    void hosts_are_printed_in_batch_order() {
        begins();
        starts(0);
        end(0, "h3");
        end(0, "h2");
        assertThat(written()).isEmpty();
        end(0, "h1");
        assertThat(written()).containsExactly("✓ h1 task 0 0.0s");
        starts(1);
        assertThat(written()).containsExactly("✓ h1 task 0 0.0s", "✓ h2 task 0 0.0s", "✓ h3 task 0 0.0s");
        end(1, "h2");
        view.on(new Event.BatchEnded(Instant.EPOCH, 0, 0, BATCH, Duration.ZERO, true));
        assertThat(written()).last().isEqualTo("✓ h2 task 1 0.0s");
    }

    @Test
    void consecutive_acts_with_the_same_description_share_it() {
        assertThat(performed("/bin/etcd=1 → 2", "/bin/etcdctl=1 → 2", "/bin/etcdutl=1 → 2"))
                .isEqualTo("/bin/{etcd,etcdctl,etcdutl} 1 → 2");
        assertThat(performed("/bin/etcd=1 → 2", "/bin/etcdctl=0 → 2")).isEqualTo("/bin/etcd 1 → 2; /bin/etcdctl 0 → 2");
        assertThat(performed("/bin/etcd=0755", "/opt/etcd=0755")).isEqualTo("/bin/etcd, /opt/etcd 0755");
        assertThat(performed("/srv/a=0755", "/srv/b,c=0755")).isEqualTo("/srv/a, /srv/b,c 0755");
        assertThat(performed("/srv/a=0755", "/srv/a=0755")).isEqualTo("/srv/a 0755");
    }

    /** Returns what a task prints for its acts, each given as {@code SUBJECT=DESCRIPTION}. */
    private String performed(String... acts) {
        for (String text : acts) {
            String[] parts = text.split("=", 2);
            Act act = Act.quiet(Act.Kind.CHANGE, parts[0], parts[1]);
            view.on(new Event.ActEnded(Instant.EPOCH, place(0, "h1"), 0, act, false, Duration.ZERO));
        }
        end(0, "h1");
        return written().getLast().replace("✓ h1 task 0: ", "").replace(" 0.0s", "");
    }

    @Test
    void the_order_is_printed_again_only_if_it_changes() {
        for (String hosts : List.of("a b c d", "b c d", "d c")) {
            view.on(new Event.OrderDecided(Instant.EPOCH, 0, Optional.empty(), List.of(hosts.split(" ")), List.of()));
        }
        assertThat(written()).containsExactly("order: a b c d", "order: d c");
    }

    @Test
    void a_host_that_goes_first_is_not_called_the_last() {
        view.on(new Event.OrderDecided(Instant.EPOCH, 0, Optional.empty(), List.of("b", "a"), List.of("b")));
        assertThat(written()).containsExactly("order: b a");
    }

    @Test
    void a_terminal_wraps_between_fields_before_it_splits_one() {
        OutputSanitizer narrow = new OutputSanitizer(
                new TerminalCapabilities(false, StandardCharsets.UTF_8, 40, true), new KnownSecrets());

        assertThat(narrow.wrap(0, "> ", "/usr/local/bin/{etcd,etcdctl}  3.7.1 → 3.6.14  0.1s"))
                .containsExactly("> /usr/local/bin/{etcd,etcdctl}", "  3.7.1 → 3.6.14  0.1s");
    }

    @Test
    void a_long_description_is_not_repeated_for_the_next_host() {
        String reasons = "+ logger=zap (the default of before)".repeat(5);
        Act act = Act.quiet(Act.Kind.CHANGE, "/etc/one.conf", reasons);
        for (String host : BATCH.subList(0, 2)) {
            view.on(new Event.BatchStarted(Instant.EPOCH, 0, Optional.empty(), 0, List.of(host)));
            view.on(new Event.TaskStarted(Instant.EPOCH, place(0, host), Optional.empty()));
            view.on(new Event.ActEnded(Instant.EPOCH, place(0, host), 0, act, false, Duration.ZERO));
            end(0, host);
            view.on(new Event.BatchEnded(Instant.EPOCH, 0, 0, List.of(host), Duration.ZERO, true));
        }
        assertThat(written())
                .containsExactly("✓ h1 task 0: /etc/one.conf " + reasons + " 0.0s", "✓ h2 task 0: same as h1 0.0s");
    }

    @Test
    void guarded_hosts_are_printed_in_the_order_of_their_turns() {
        begins();
        starts(0);
        for (String host : List.of("h3", "h2", "h1")) {
            view.on(new Event.GuardAsked(
                    Instant.EPOCH, place(0, host), Samples.restart(), new GuardVerdict.Allowed(ModuleCall.nothing())));
            end(0, host);
        }

        assertThat(written()).containsExactly("✓ h3 task 0 0.0s", "✓ h2 task 0 0.0s", "✓ h1 task 0 0.0s");
    }

    @Test
    void an_outcome_replaces_the_planned_description() {
        Act act = Act.quiet(Act.Kind.CHANGE, "leadership", "transfer to another voter");
        view.on(new Event.ActEnded(
                Instant.EPOCH,
                place(0, "h1"),
                0,
                act,
                true,
                Duration.ZERO,
                Optional.empty(),
                Optional.of("leadership h1 → h2")));
        end(0, "h1");
        view.on(new Event.TaskEnded(Instant.EPOCH, place(1, "h1"), Event.TaskEnd.SAME, "all healthy", Duration.ZERO));

        assertThat(written()).containsExactly("✓ h1 task 0: leadership h1 → h2 0.0s", "✓ h1 task 1: all healthy 0.0s");
    }

    @Test
    void one_cause_is_printed_once() {
        for (String host : BATCH) {
            Failure failure = Failure.of(Failure.Kind.FAILED, "it broke").why("no space left on " + host);
            view.on(new Event.TaskFailed(Instant.EPOCH, place(0, host), failure));
        }
        Failure last = Failure.of(Failure.Kind.FAILED, "h1: it broke").why("no space left on h1");
        view.on(new Event.RunEnded(Instant.EPOCH, "run", List.of(), Optional.of(last), List.of(), Duration.ZERO));

        assertThat(out.toString()).containsOnlyOnce("no space left");
        assertThat(written()).containsSubsequence("✗ h3 task 0", "the same failure as on h1", "h1: it broke");
    }

    @Test
    void a_table_fits_a_narrow_terminal() {
        OutputSanitizer narrow = new OutputSanitizer(
                new TerminalCapabilities(false, StandardCharsets.UTF_8, 40, true), Samples.secrets());
        SummaryTable table = new SummaryTable(
                List.of(new SummaryTable.Column("phase", false), new SummaryTable.Column("errors", true)),
                List.of(List.of("Translate the configuration of units sharing the binary", "12")),
                "");

        assertThat(new EventText(narrow, false)
                        .lines(new Event.BackgroundEnded(
                                Instant.EPOCH, "reads", ModuleCall.nothing(), List.of(), Optional.of(table))))
                .contains(" Translate the configuration of…      12");
    }

    @Test
    void a_failure_is_never_held_back() {
        begins();
        starts(0);
        view.on(new Event.TaskFailed(Instant.EPOCH, place(0, "h3"), Failure.of(Failure.Kind.FAILED, "it broke")));
        assertThat(written()).first().isEqualTo("✗ h3 task 0");
    }

    @Test
    void a_failed_unnamed_task_is_identified_by_its_location() {
        TaskPlan task = new TaskPlan(0, "copy", "copy", "roll.yml:7:7", List.of());
        PlayPlan play = new PlayPlan(0, "web", "", false, BATCH, List.of(task));
        PlanRequest asked =
                new PlanRequest(List.of(), List.of(), Optional.empty(), List.of(), List.of(), List.of(), false);
        Plan plan = new Plan("7K3", Instant.EPOCH, asked, List.of(), List.of(play));
        view.on(new Event.RunStarted(Instant.EPOCH, "run", plan, "journal", "ops", 1));
        view.on(new Event.TaskFailed(
                Instant.EPOCH, new Place(0, 0, 0, "h1", "copy"), Failure.of(Failure.Kind.FAILED, "it broke")));
        assertThat(written()).contains("✗ h1 copy (roll.yml:7:7)");
    }
}
