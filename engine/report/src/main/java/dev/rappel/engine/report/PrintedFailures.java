package dev.rappel.engine.report;

import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The failures that a log has printed, so that it prints each cause once. */
final class PrintedFailures {
    private record Printed(String host, Failure failure) {
        HostText text() {
            return new HostText(
                    host,
                    String.join("\n", failure.getMessage(), failure.help(), String.join("\n", failure.evidence())));
        }
    }

    private final List<Printed> printed = new ArrayList<>();

    void add(String host, Failure failure) {
        printed.add(new Printed(host, failure));
    }

    boolean contains(Failure failure) {
        return printed.stream().anyMatch(earlier -> earlier.failure().what().equals(failure.what()));
    }

    /** Returns the first other host whose failure reads the same, apart from the host's name. */
    Optional<String> hostWithSame(String host, Failure failure) {
        HostText text = new Printed(host, failure).text();
        return printed.stream()
                .filter(earlier ->
                        !earlier.host().equals(host) && earlier.text().isLike(text))
                .map(Printed::host)
                .findFirst();
    }

    /** Returns the run's final failure without the cause, help and evidence that a task's failure has shown. */
    Failure withoutRepeats(Failure last) {
        // The final failure wraps the task's summary with the host and its state.
        List<Failure> sources = printed.stream()
                .map(Printed::failure)
                .filter(failure -> last.what().contains(failure.what()))
                .toList();
        if (sources.isEmpty()) {
            return last;
        }
        boolean sameWhy = sources.stream().anyMatch(failure -> failure.why().equals(last.why()));
        // The run appends its own advice to the task's help.
        int printedHelp = sources.stream()
                .map(Failure::help)
                .filter(last.help()::startsWith)
                .mapToInt(String::length)
                .max()
                .orElse(0);
        return last.why(sameWhy ? "" : last.why())
                .help(last.help().substring(printedHelp).replaceFirst("^[;\\s]+", ""))
                .evidence(List.of());
    }
}
