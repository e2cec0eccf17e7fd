package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.version.EtcdVersions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The values of etcd's options by flag name, for callers that need not know where each is written. */
public final class EtcdOptions {
    /** The strings that Go parses as true (strconv.ParseBool). */
    private static final Set<String> TRUE = Set.of("true", "True", "TRUE", "t", "T", "1");

    private EtcdOptions() {}

    /** Whether the value of a boolean option means true. */
    public static boolean isOn(String value) {
        return TRUE.contains(value);
    }

    /**
     * Returns the options of a process, without those in its configuration file.
     *
     * @param command the command line, starting with the binary
     * @param environment the variables, as {@code NAME=value}
     */
    public static Map<String, String> ofProcess(List<String> command, List<String> environment) {
        Map<String, String> options = new HashMap<>();
        environment.stream()
                .map(variable -> variable.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> ReplacementOption.flag(parts[0]).ifPresent(flag -> options.put(flag, parts[1])));
        FlagParser.read(command, "").forEach(flag -> options.put(flag.name(), flag.value()));
        return options;
    }

    /**
     * Returns the options in a configuration file, also one whose layout cannot be edited.
     *
     * @param invalid creates the exception for a file that is not YAML, from the reason
     */
    public static <X extends Exception> Map<String, String> ofFile(
            String path, String text, Function<String, X> invalid) throws X {
        Map<String, String> options = new HashMap<>();
        ParsedConfigFile.values(path, text, invalid).forEach((key, value) -> {
            String flag = KnownOptions.of(EtcdVersions.NEWEST).flagOf(key);
            // etcd's parser has the booleans of YAML 1.1.
            options.put(flag, value.matches("(?i)y|yes|on") && KnownOptions.isBool(flag) ? "true" : value);
        });
        return options;
    }

    /** Returns the data directory that the options select, which may be relative to the working directory. */
    public static String dataDir(Function<String, Optional<String>> option) {
        return option.apply("data-dir")
                .filter(path -> !path.isEmpty())
                .orElseGet(() -> defaultDataDir(option.apply("name")));
    }

    public static String defaultDataDir(Optional<String> name) {
        return name.orElse("default") + ".etcd";
    }
}
