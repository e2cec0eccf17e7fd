package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects values that one minor version of etcd rejects at startup, although its flag parser accepts them. The rules
 * come from server/embed/config.go ({@code Validate}), config_logging.go and server/auth/store.go.
 */
public record OptionValueCheck(MemberConfig config, MinorVersion minor) {

    private static final String EXPERIMENTAL = "experimental-";

    /** A setting with which etcd would exit. */
    public record Rejection(ConfigSetting setting, String why) {}

    /** Returns all rejected settings; none if the configuration is not fully known. */
    public Stream<Rejection> rejections() {
        if (config.parseError().isPresent()) {
            return Stream.empty();
        }
        return Stream.of(
                        logging(),
                        supersededOptions(),
                        leaseCheckpoints(),
                        authToken(),
                        socketPaths(),
                        reject("heartbeat-interval", "0+", "it must be greater than 0"),
                        reject("compact-hash-check-time", "-.*|0+[a-zµ]*", "it must be greater than 0"),
                        reject(EXPERIMENTAL + "compact-hash-check-time", "-.*|0+[a-zµ]*", "it must be greater than 0"),
                        requires("discovery-token", "discovery-endpoints"),
                        requires("discovery-endpoints", "discovery-token"),
                        allowedPeers())
                .flatMap(rejections -> rejections);
    }

    private Stream<Rejection> logging() {
        boolean capnslog = EtcdVersions.CAPNSLOG.includes(minor);
        List<String> outputs = given("log-outputs").map(OptionValueCheck::items).orElse(List.of());
        Stream<Rejection> logger = Stream.concat(
                require("logger", capnslog ? "zap|capnslog" : "zap", "the supported value is zap"),
                require(
                        "log-level",
                        (capnslog ? "" : "(?i)") + "debug|info|warn|error|d?panic|fatal"
                                + (EtcdVersions.WARNING_LOG_LEVEL.includes(minor) ? "|warning" : ""),
                        "the supported values are debug, info, warn, error, panic and fatal"));
        if (capnslog && !config.value("logger").orElse("").equals("zap")) {
            boolean stream = outputs.size() <= 1
                    && List.of("default", "stderr", "stdout").containsAll(outputs);
            return Stream.concat(
                    logger, stream ? Stream.empty() : reject("log-outputs", ".*", "it requires logger=zap"));
        }
        boolean alone = outputs.size() <= 1 || !(outputs.contains("default") || outputs.contains("systemd/journal"));
        return Stream.of(
                        logger,
                        require("log-format", "json|console", "the supported values are json and console"),
                        alone
                                ? Stream.<Rejection>empty()
                                : reject(
                                        "log-outputs",
                                        ".*",
                                        "default and systemd/journal cannot be combined with other outputs"),
                        logRotation(outputs))
                .flatMap(rejections -> rejections);
    }

    private Stream<Rejection> logRotation(List<String> outputs) {
        long files = outputs.stream()
                .filter(output -> !output.matches("default|stderr|stdout"))
                .count();
        boolean unknown = outputs.isEmpty() && isSet("log-outputs");
        return unknown || files == 1 || (files == 0 && outputs.size() > 1) || !isOn("enable-log-rotation")
                ? Stream.empty()
                : reject("enable-log-rotation", ".*", "it requires exactly one file in log-outputs");
    }

    /** Finds an experimental option that is set beside the option or feature gate that replaces it. */
    private Stream<Rejection> supersededOptions() {
        if (!EtcdVersions.SUPERSEDED_OPTIONS.includes(minor)) {
            return Stream.empty();
        }
        return TranslationRules.of(minor, minor.next()).all().stream()
                .filter(rule -> switch (rule.op()) {
                    case RENAME -> isSet(rule.to());
                    // etcd looks for the name as a substring.
                    case GATE -> gates().keySet().stream().anyMatch(gate -> gate.contains(rule.to()));
                    default -> false;
                })
                .flatMap(rule -> reject(rule.from(), ".*", "it cannot be combined with " + rule.to()));
    }

    private Stream<Rejection> leaseCheckpoints() {
        String flag = EXPERIMENTAL + "enable-lease-checkpoint";
        if (isOn(flag) || isGateOn("LeaseCheckpoint") || isGateOn("AllAlpha")) {
            return Stream.empty();
        }
        return Stream.concat(
                isOn(flag + "-persist") ? reject(flag + "-persist", ".*", "it requires " + flag) : Stream.empty(),
                isGateOn("LeaseCheckpointPersist")
                        ? reject("feature-gates", ".*", "LeaseCheckpointPersist requires LeaseCheckpoint")
                        : Stream.empty());
    }

    private Stream<Rejection> socketPaths() {
        List<String> options = new ArrayList<>();
        if (!EtcdVersions.ADVERTISES_SOCKET_PATH.includes(minor)) {
            Collections.addAll(options, "advertise-client-urls", "initial-advertise-peer-urls");
        }
        if (!EtcdVersions.LISTENS_ON_SOCKET_PATH.includes(minor)) {
            Collections.addAll(
                    options,
                    "listen-client-urls",
                    "listen-client-http-urls",
                    "listen-peer-urls",
                    "listen-metrics-urls");
        }
        return options.stream()
                .flatMap(option -> reject(
                        option,
                        "(.*,)?\\s*unixs?://(?![^,/]+:\\w*(,|$)).*",
                        "a unix:// URL must have the form unix://host:port, or be removed"));
    }

    private Stream<Rejection> authToken() {
        return require(
                "auth-token",
                "(simple|jwt(?=.*,sign-method=\\w))(,[^,=]*=[^,=]*)*",
                "use simple, or jwt,sign-method=METHOD,priv-key=FILE");
    }

    /** See client/pkg/transport/listener.go, {@code baseConfig}. */
    private Stream<Rejection> allowedPeers() {
        return isSet("peer-cert-file") && isSet("peer-cert-allowed-cn")
                ? reject("peer-cert-allowed-hostname", ".*", "it cannot be combined with peer-cert-allowed-cn")
                : Stream.empty();
    }

    private Stream<Rejection> requires(String option, String other) {
        return isSet(other) ? Stream.empty() : reject(option, ".*", "it requires " + other + " to be set too");
    }

    private Stream<Rejection> require(String option, String pattern, String why) {
        return given(option).filter(s -> !s.value().matches(pattern)).map(s -> new Rejection(s, why)).stream();
    }

    private Stream<Rejection> reject(String option, String pattern, String why) {
        return given(option).filter(s -> s.value().matches("(?s)" + pattern)).map(s -> new Rejection(s, why)).stream();
    }

    /**
     * Returns a setting that this version reads, unless only systemd can expand its value. One that only the running
     * process has may be gone at the next start.
     */
    private Optional<ConfigSetting> given(String option) {
        return config.setting(option)
                .filter(s -> isSet(option) && !s.value().matches("(?s).*[$%].*"))
                // A wrapper may pass other flags than its process has. Without a process, they were read from the
                // script.
                .filter(s -> !(s.location() instanceof SettingLocation.Running)
                        || config.source().process().isEmpty());
    }

    private boolean isSet(String option) {
        KnownOptions known = KnownOptions.of(minor);
        return known.knowsFlag(option)
                && (config.configFile().isEmpty() || known.keyOf(option).isPresent())
                && !config.value(option).orElse("").isEmpty();
    }

    private boolean isOn(String option) {
        return isSet(option) && isTrue(config.value(option).orElse(""));
    }

    private boolean isGateOn(String gate) {
        return isTrue(gates().getOrDefault(gate, ""));
    }

    private static boolean isTrue(String value) {
        return value.matches("(?i)1|t|true|y|yes|on");
    }

    private Map<String, String> gates() {
        return FeatureGatesFormat.read(
                given("feature-gates").map(ConfigSetting::value).orElse(""));
    }

    private static List<String> items(ConfigSetting list) {
        return Stream.of(list.value().split(",", -1))
                .map(String::strip)
                .distinct()
                .toList();
    }
}
