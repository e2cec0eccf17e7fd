package dev.rappel.testkit;

import java.nio.file.Path;

/** Names the labs of tests. */
public final class LabName {
    private LabName() {}

    /**
     * Returns a name that differs between checkouts, so that they can run lab tests at the same time. Within a
     * checkout it is the same in every build, so that the next one removes what a killed one left.
     *
     * @param purpose at most 23 lowercase letters, digits and dashes
     */
    public static String of(String purpose) {
        return "it-%05x-%s".formatted(Path.of("").toAbsolutePath().toString().hashCode() & 0xfffff, purpose);
    }
}
