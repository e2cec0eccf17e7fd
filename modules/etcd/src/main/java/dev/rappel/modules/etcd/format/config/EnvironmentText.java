package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** Writes options as an environment file of systemd. */
public final class EnvironmentText {
    private EnvironmentText() {}

    public static String of(SequencedMap<String, String> options) {
        return options.entrySet().stream()
                .map(option -> ReplacementOption.variable(option.getKey()) + "=" + quoted(option.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    /** Returns why a minor version would not take an option. It ignores an unknown variable with only a warning. */
    public static Optional<String> rejection(MinorVersion minor, String name, String value) {
        KnownOptions known = KnownOptions.of(minor);
        if (!known.knowsFlag(name)) {
            return Optional.of("etcd " + minor + " has no such option");
        }
        ReplacementOption option = known.option(name, Optional.of(value));
        boolean lacksUnit = option.kind() == ReplacementOption.Kind.NANOSECONDS && value.matches("[1-9][0-9]*");
        return option.isReadable() && !lacksUnit && value.lines().count() <= 1
                ? Optional.empty()
                : Optional.of("etcd does not accept the value " + value);
    }

    private static String quoted(String value) {
        return value.matches("[\\w.,:/=@+*\\[\\]-]*") ? value : '"' + value.replaceAll("[\"\\\\$`]", "\\\\$0") + '"';
    }
}
