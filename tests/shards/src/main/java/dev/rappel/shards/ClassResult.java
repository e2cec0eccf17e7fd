package dev.rappel.shards;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The results of one test class. {@code .ci/slow} reads the verdict, the name and the three counts from its line. */
final class ClassResult {
    private static final int MAX_REASON_LENGTH = 200;

    private final String name;
    private final long startNanos = System.nanoTime();
    private final List<String> details = new ArrayList<>();
    private Optional<Duration> setUp = Optional.empty();
    private int passed;
    private int failed;
    private int skipped;

    ClassResult(String name) {
        this.name = name;
    }

    /** Ends the set-up, unless an earlier test has. */
    void testStarted() {
        if (setUp.isEmpty()) {
            setUp = Optional.of(elapsed());
        }
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    void addPassed() {
        passed++;
    }

    void addFailed(String test, String reason) {
        failed++;
        addDetail("failed", test, reason);
    }

    void addSkipped(String test, String reason) {
        skipped++;
        addDetail("skipped", test, reason);
    }

    private void addDetail(String result, String test, String reason) {
        String line = (test + ": " + reason).strip().replaceAll("\\s+", " ");
        int limit = test.length() + MAX_REASON_LENGTH;
        details.add("    %s %s%n".formatted(result, line.length() > limit ? line.substring(0, limit) + "…" : line));
    }

    /** Returns the line of the class, followed by an indented one for each test that did not pass. */
    String format() {
        Duration elapsed = elapsed();
        return "%-7s %-30s %6s  %d passed, %d failed, %d skipped; set-up %s%n%s"
                .formatted(
                        verdict(),
                        name,
                        minutes(elapsed),
                        passed,
                        failed,
                        skipped,
                        minutes(setUp.orElse(elapsed)),
                        String.join("", details));
    }

    private static String minutes(Duration time) {
        return "%d:%02d".formatted(time.toMinutes(), time.toSecondsPart());
    }

    private String verdict() {
        if (failed > 0) {
            return "FAILED";
        }
        if (passed == 0) {
            return "skipped";
        }
        return skipped > 0 ? "partial" : "passed";
    }
}
