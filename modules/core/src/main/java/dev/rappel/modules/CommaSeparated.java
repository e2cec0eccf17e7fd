package dev.rappel.modules;

import java.util.List;
import java.util.stream.Stream;

/** Parses list arguments, which as in Ansible may also be given as one comma-separated string. */
public final class CommaSeparated {
    private CommaSeparated() {}

    /** Splits each element at commas, trims the parts and drops empty ones. */
    public static List<String> split(List<String> written) {
        return written.stream()
                .flatMap(some -> Stream.of(some.split(",")))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .toList();
    }
}
