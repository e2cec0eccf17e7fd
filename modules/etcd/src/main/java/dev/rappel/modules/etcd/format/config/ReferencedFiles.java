package dev.rappel.modules.etcd.format.config;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files that a member's options refer to, as absolute paths. Performs no I/O.
 *
 * @param directory the member's working directory, against which etcd resolves relative paths
 */
public record ReferencedFiles(MemberConfig config, String directory) {
    private static final Pattern JWT_KEY = Pattern.compile("(?:^|,)(?:pub|priv)-key=([^,]+)");
    private static final Pattern LOG_STREAM = Pattern.compile("default|stdout|stderr|systemd/journal|/dev/.*|");

    /** The path in an option; empty if the option is not set, or only systemd can expand it. */
    public Optional<String> path(String option) {
        return config.value(option).flatMap(this::absolute);
    }

    /** Returns the configured data directory, or etcd's default if none is set. */
    public Optional<String> dataDir() {
        return absolute(EtcdOptions.dataDir(config::value));
    }

    /** CA certificates and revocation lists, which are the same on all members. */
    public List<String> trust() {
        return ofOptions(".*(ca|crl)-file");
    }

    /** The member's own certificates and keys. */
    public List<String> identity() {
        return ofOptions(".*(cert|key)-file");
    }

    /**
     * Returns the key files named in {@code auth-token}. All members need the same keys to accept each other's
     * tokens.
     */
    public List<String> tokenKeys() {
        return config.value("auth-token").stream()
                .flatMap(value -> JWT_KEY.matcher(value).results())
                .flatMap(match -> absolute(match.group(1)).stream())
                .toList();
    }

    /** Log files, whose directories etcd does not create. */
    public List<String> logs() {
        return Stream.of("log-outputs", "log-output")
                .flatMap(option -> config.value(option).stream())
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .map(String::strip)
                .filter(output -> !LOG_STREAM.matcher(output).matches())
                .flatMap(output -> absolute(output).stream())
                .toList();
    }

    private List<String> ofOptions(String names) {
        return config.settings().stream()
                .map(ConfigSetting::name)
                .filter(name -> name.matches(names))
                .flatMap(name -> path(name).stream())
                .distinct()
                .toList();
    }

    /** Resolves a path from an option; empty if it is empty, or only systemd can expand it. */
    public Optional<String> absolute(String path) {
        if (path.isEmpty() || path.matches("[$%].*")) {
            return Optional.empty();
        }
        return Optional.of(
                path.startsWith("/") ? path : directory.replaceFirst("/$", "") + "/" + path.replaceFirst("^\\./", ""));
    }
}
