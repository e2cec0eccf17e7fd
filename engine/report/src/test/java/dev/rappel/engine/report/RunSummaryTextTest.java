package dev.rappel.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ControlMachineWrite;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RunSummaryTextTest {
    private static Event change(String host, Act act) {
        return change(host, host, act);
    }

    private static Event change(String host, String on, Act act) {
        return new Event.ChangeStarted(
                Instant.EPOCH,
                new Place(0, 0, 0, host, "task"),
                on,
                "module",
                Optional.empty(),
                List.of(act),
                new Undo.Nothing());
    }

    @Test
    void a_host_whose_tasks_wrote_only_on_the_control_machine_is_not_changed() {
        Act edit = Act.quiet(Act.Kind.CREATE, "file", "");
        Act save = edit.withAddedEffects(List.of(new ControlMachineWrite()));
        LocalWriters writers = LocalWriters.of(List.of(change("h1", save), change("h2", edit), change("h2", save)));
        Event.RunEnded ended = new Event.RunEnded(
                Instant.EPOCH,
                "run",
                List.of(
                        new Event.HostSummary("h1", Event.HostStatus.DONE, 1, 0, 0),
                        new Event.HostSummary("h2", Event.HostStatus.DONE, 2, 0, 0)),
                Optional.empty(),
                List.of(),
                Duration.ZERO);

        assertThat(String.join(
                        "\n",
                        new RunSummaryText(Samples.plain(), false, writers, new HostLabels(), false).lines(ended)))
                .contains("h1  done   1 saved locally", "h2  done   2 changed", "2 hosts, 1 changed");
    }

    @Test
    void only_a_host_that_was_changed_for_another_is_called_a_delegate() {
        List<Event> events = List.of(change("h1", "lb", Act.quiet(Act.Kind.CHANGE, "file", "")));
        List<EndState.Service> services = List.of(
                new EndState.Service("h2", "app", EndState.Condition.UNKNOWN),
                new EndState.Service("lb", "app", EndState.Condition.UNKNOWN));
        Event.RunEnded ended = new Event.RunEnded(
                Instant.EPOCH,
                "run",
                List.of(new Event.HostSummary("h1", Event.HostStatus.DONE, 1, 0, 0)),
                Optional.empty(),
                List.of(),
                Duration.ZERO,
                new EndState(services, List.of(), List.of()));

        assertThat(String.join(
                        "\n",
                        RunSummaryText.of(Samples.plain(), false, events, false).lines(ended)))
                .contains("h2  not in this run", "lb  delegate");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        REFUSED | Refused. 2 hosts, 1 changed earlier,
        FAILED  | Failed. 2 hosts, 1 changed,
        """)
    void a_refusal_does_not_claim_the_changes_of_the_run_that_it_resumes(Failure.Kind kind, String lastLine) {
        Event.RunEnded ended = new Event.RunEnded(
                Instant.EPOCH,
                "run",
                List.of(
                        new Event.HostSummary("h1", Event.HostStatus.DONE, 0, 1, 0),
                        new Event.HostSummary("h2", Event.HostStatus.UNTOUCHED, 0, 1, 0)),
                Optional.of(Failure.of(kind, "no quorum")),
                List.of(),
                Duration.ZERO,
                new EndState(List.of(), List.of(), List.of(new EndState.Work("h1", "Configure", "file", true))));

        List<String> lines =
                RunSummaryText.of(Samples.plain(), false, List.of(), false).lines(ended);

        assertThat(lines.getLast()).startsWith(lastLine);
    }
}
