package dev.rappel.engine.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AlignmentTest {

    /** Plays are separated by slashes. A task is its content, or {@code name=content}; a star marks the one that ran. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a *m=x b     | f / a m=x b       | 1.1
        a *x b       | c a x b           | 0.2
        a *m=x       | a n=x             | 0.1
        a *m=x       | c a m=y           | 0.2
        a *m=x / b   | a / m=x b         | 1.0
        x a *x       | b x a x           | 0.3
        a *x b       | x a x b           | 0.2
        a *m=x       | a n=x m=x         | 0.2
        a *x b       | a b               | 0.-1
        a *x b       | a x x b           | REFUSED
        *m=x         | m=y m=z           | REFUSED
        """)
    void a_task_is_found_by_name_and_content(String recorded, String current, String expected) {
        String found;
        try {
            Place place = Alignment.align(ledger(recorded), outline(current))
                    .entries()
                    .getFirst()
                    .place();
            found = place.play() + "." + place.task();
        } catch (Failure failure) {
            found = failure.kind().name();
        }
        assertThat(found).isEqualTo(expected);
    }

    private static Ledger ledger(String text) {
        int task = (int) text.substring(0, text.indexOf('*'))
                .chars()
                .filter(c -> c == ' ')
                .count();
        Entry entry = new Entry(
                0,
                new Place(0, task, 0, "h1", "task"),
                Invocation.unidentified(Optional.empty(), "h1", RunAs.LOGIN),
                Entry.UNKNOWN_BATCH,
                new Entry.Intent(List.of(), new Undo.Nothing(), false, Optional.empty()),
                Entry.Progress.NONE);
        return new Ledger(
                "run", outline(text.replace("*", "")), List.of(entry), List.of(), List.of(), List.of(), List.of());
    }

    private static Outline outline(String text) {
        return new Outline(
                "key",
                Stream.of(text.split(" / ", -1))
                        .map(play -> new Outline.PlayAddress(
                                "all",
                                Stream.of(play.split(" ", -1))
                                        .map(AlignmentTest::address)
                                        .toList()))
                        .toList());
    }

    private static Outline.TaskAddress address(String task) {
        int equals = task.indexOf('=');
        return new Outline.TaskAddress(
                "command",
                equals < 0 ? Optional.empty() : Optional.of(task.substring(0, equals)),
                Optional.of(task.substring(equals + 1)));
    }
}
