package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.format.config.EtcdOptions;
import dev.rappel.modules.etcd.format.config.FileValueCheck;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.config.OptionValueCheck;
import dev.rappel.modules.etcd.format.config.SettingLocation;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Detects option combinations that etcd rejects at startup. Running etcd with {@code --version} only validates each
 * option separately.
 *
 * <p>The rules come from {@code Config.Validate} in etcd's embed/config.go and from pkg/flags/flag.go, which are the
 * same from 3.4 to 3.7, and from Go's http2 for the cipher suites.
 */
public record OptionConflicts(MemberConfig config) {
    /** The cipher suite names of Go's crypto/tls, plus etcd's two short aliases. */
    private static final Pattern SUITE =
            Pattern.compile("TLS_(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256"
                    + "|(RSA|ECDHE_RSA|ECDHE_ECDSA)_WITH_(RC4_128_SHA|3DES_EDE_CBC_SHA"
                    + "|AES_(128|256)_CBC_SHA|AES_128_CBC_SHA256|AES_128_GCM_SHA256"
                    + "|AES_256_GCM_SHA384|CHACHA20_POLY1305(_SHA256)?))");

    private static final Pattern HTTP2_REQUIRED_SUITE =
            Pattern.compile("TLS_ECDHE_(RSA|ECDSA)_WITH_AES_128_GCM_SHA256");

    /** Captures the host and port of a listen URL. Other schemes name a Unix socket. */
    private static final Pattern LISTEN_URL = Pattern.compile("\\s*https?://([^/]*):(\\d+)");

    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "[::]");

    private static final Pattern BINDABLE = Pattern.compile("localhost|[0-9.]+|\\[[0-9a-fA-F:.%]+]");

    /** A Go duration, or a bare number, which etcd reads as hours. */
    private static final Pattern RETENTION = Pattern.compile("\\d+|([0-9.]+(ns|us|µs|ms|s|m|h))+");

    private static final long MAX_ELECTION_TIMEOUT_MS = 50_000;
    private static final String HELP = "fix the option, then run again";

    /**
     * Returns all conflicts. Returns none if the configuration is not fully known: a value has a
     * placeholder that only systemd can expand, or a wrapper script may add options.
     */
    public static Stream<HostProblem> of(MemberConfig config) {
        if (config.parseError().isPresent()) {
            return Stream.empty();
        }
        OptionConflicts conflicts = new OptionConflicts(config);
        return Stream.of(
                        conflicts.givenTwice(),
                        conflicts.incompleteKeyPair("", "listen-client-urls"),
                        conflicts.incompleteKeyPair("peer-", "listen-peer-urls"),
                        conflicts.incompleteKeyPair("client-", "listen-client-urls"),
                        conflicts.incompleteKeyPair("peer-client-", "listen-peer-urls"),
                        conflicts.hostnameListener(),
                        conflicts.sharedPort(),
                        conflicts.withoutCertificate("", "listen-client-urls"),
                        conflicts.withoutCertificate("peer-", "listen-peer-urls"),
                        conflicts.tlsVersions(),
                        conflicts.compaction(),
                        conflicts.cipherSuites(),
                        conflicts.election(),
                        conflicts.advertised(),
                        conflicts.bootstrapConflict())
                .flatMap(Optional::stream);
    }

    /** Returns all conflicts, and the values that this minor version rejects. */
    public static Stream<HostProblem> of(MemberConfig config, MinorVersion minor) {
        return Stream.concat(
                of(config),
                new OptionValueCheck(config, minor)
                        .rejections()
                        .flatMap(rejection -> refused(rejection.setting(), rejection.why()).stream()));
    }

    /** Returns the reasons why a minor version would exit with this configuration. */
    public static Stream<HostProblem> rejectedBy(MinorVersion minor, MemberConfig config) {
        return Stream.concat(
                Stream.of(emptyMapping(minor, config), wrongValue(minor, config))
                        .flatMap(Optional::stream),
                of(config, minor));
    }

    private static Optional<HostProblem> wrongValue(MinorVersion minor, MemberConfig config) {
        return FileValueCheck.firstError(config, minor)
                .map(why -> new HostProblem(why + "; etcd would exit at startup", "fix the option, then run again"));
    }

    /**
     * Checks for an empty mapping, on which etcd 3.6 and later exit with "invalid
     * peer-transport-security" (server/embed/config.go, configFromFile).
     */
    private static Optional<HostProblem> emptyMapping(MinorVersion minor, MemberConfig config) {
        return config.setting("peer-transport-security")
                .filter(_ -> EtcdVersions.REJECTS_EMPTY_PEER_SECURITY.includes(minor))
                .map(s -> new HostProblem(
                        s.location().at() + " is empty, which etcd rejects at startup",
                        "remove the empty section, or add its keys"));
    }

    /**
     * Finds an option set as both flag and variable, even an empty one. Skipped with a wrapper
     * script, which may unset the variable.
     */
    private Optional<HostProblem> givenTwice() {
        if (config.configFile().isPresent() || config.wrapper()) {
            return Optional.empty();
        }
        for (ConfigSetting flag : config.settings()) {
            Optional<ConfigSetting> variable = config.settings().stream()
                    .filter(s -> s.form() == ConfigSetting.Form.VARIABLE)
                    .filter(s -> s.name().equals(flag.name()))
                    .findFirst();
            if (flag.form() == ConfigSetting.Form.FLAG && variable.isPresent()) {
                String written = variable.get().written();
                return Optional.of(new HostProblem(
                        "--%s is set twice, as a flag (%s) and as %s (%s): etcd would exit at startup"
                                .formatted(
                                        flag.name(),
                                        flag.location().at(),
                                        written.substring(0, written.indexOf('=')),
                                        variable.get().location().at()),
                        "remove either the flag or the variable"));
            }
        }
        return Optional.empty();
    }

    /**
     * Finds a certificate without its key, or a key without its certificate, on an https listener.
     */
    private Optional<HostProblem> incompleteKeyPair(String prefix, String urls) {
        String cert = prefix + "cert-file";
        String key = prefix + "key-file";
        if (isSet(cert) == isSet(key)
                || config.value(urls).filter(v -> v.contains("https://")).isEmpty()) {
            return Optional.empty();
        }
        String present = isSet(cert) ? cert : key;
        String missing = isSet(cert) ? key : cert;
        return config.setting(present).flatMap(s -> refused(s, "it requires " + missing + " to be set too"));
    }

    /** Finds a listen URL with a hostname. etcd binds only to IP addresses and localhost. */
    private Optional<HostProblem> hostnameListener() {
        return listenOptions()
                .filter(s -> Stream.of(s.value().split(","))
                        .map(LISTEN_URL::matcher)
                        .anyMatch(url ->
                                url.matches() && !BINDABLE.matcher(url.group(1)).matches()))
                .findFirst()
                .flatMap(s -> refused(s, "listen URLs need an IP address, not a hostname"));
    }

    /** Finds two kinds of listeners on one port, at the same address or a wildcard. Only the first could bind it. */
    private Optional<HostProblem> sharedPort() {
        record Listener(ConfigSetting setting, String host, String port) {
            boolean collides(Listener other) {
                return !setting.equals(other.setting)
                        && port.equals(other.port)
                        && !port.equals("0")
                        && (host.equals(other.host) || WILDCARDS.contains(host) || WILDCARDS.contains(other.host));
            }
        }
        List<Listener> listeners = listenOptions()
                .flatMap(setting -> Stream.of(setting.value().split(","))
                        .map(LISTEN_URL::matcher)
                        .filter(Matcher::matches)
                        .map(url ->
                                new Listener(setting, url.group(1).replace("localhost", "127.0.0.1"), url.group(2))))
                .toList();
        return listeners.reversed().stream()
                .filter(_ -> !isOn("socket-reuse-port"))
                .flatMap(listener -> listeners.stream()
                        .filter(listener::collides)
                        .flatMap(other ->
                                refused(
                                        listener.setting,
                                        "%s uses port %s too".formatted(other.setting.name(), other.port))
                                        .stream()))
                .findFirst();
    }

    private Stream<ConfigSetting> listenOptions() {
        return Stream.of("client", "peer", "client-http", "metrics")
                .flatMap(prefix -> given("listen-" + prefix + "-urls").stream());
    }

    private Optional<HostProblem> withoutCertificate(String prefix, String urls) {
        // In a configuration file, etcd ignores these keys outside their section.
        boolean hasCertificate = Stream.of("cert-file", "key-file", "auto-tls")
                .flatMap(name ->
                        config.settings().stream().filter(s -> s.name().equals(prefix + name) && isSet(s.name())))
                .anyMatch(s -> !(s.location() instanceof SettingLocation.FileKey key)
                        || key.key().contains("."));
        String required = config.configFile().isPresent()
                ? "cert-file and key-file in %stransport-security".formatted(prefix.isEmpty() ? "client-" : prefix)
                : "%1$scert-file and %1$skey-file".formatted(prefix);
        return given(urls)
                .filter(s -> !hasCertificate && s.value().contains("https://"))
                .flatMap(s -> refused(s, "https requires " + required));
    }

    private Optional<HostProblem> tlsVersions() {
        Optional<ConfigSetting> min = given("tls-min-version");
        Optional<ConfigSetting> max = given("tls-max-version");
        Optional<ConfigSetting> unknown = Stream.of(min, max)
                .flatMap(Optional::stream)
                .filter(s -> !s.value().matches("TLS1\\.[23]"))
                .findFirst();
        if (unknown.isPresent()) {
            return refused(unknown.get(), "the supported values are TLS1.2 and TLS1.3");
        }
        return min.filter(s -> s.value().equals("TLS1.3")).isPresent()
                ? max.filter(s -> s.value().equals("TLS1.2")).flatMap(s -> refused(s, "tls-min-version is higher"))
                : Optional.empty();
    }

    private Optional<HostProblem> compaction() {
        Optional<ConfigSetting> mode =
                given("auto-compaction-mode").filter(s -> !s.value().matches("periodic|revision"));
        return mode.isPresent()
                ? refused(mode.get(), "the supported values are periodic and revision")
                : given("auto-compaction-retention")
                        .filter(s -> !RETENTION.matcher(s.value()).matches())
                        .flatMap(s -> refused(s, "use a duration, such as 24h"));
    }

    private Optional<HostProblem> cipherSuites() {
        Optional<ConfigSetting> suites = given("cipher-suites");
        if (suites.isEmpty()) {
            return Optional.empty();
        }
        // In a configuration file the list may be in YAML flow or block style.
        List<String> names = Stream.of(suites.get().value().split("[\\s,\\[\\]\"']+"))
                .filter(name -> !name.isEmpty() && !name.equals("-"))
                .toList();
        boolean served = isSet("cert-file") || isOn("auto-tls");
        if (names.isEmpty()) {
            return Optional.empty();
        }
        if (suites.get().form() != ConfigSetting.Form.KEY
                && suites.get().value().matches(".*(,\\s|\\s,).*")) {
            return refused(suites.get(), "etcd takes a space beside a comma for a part of the suite's name");
        }
        Optional<String> unknown =
                names.stream().filter(name -> !SUITE.matcher(name).matches()).findFirst();
        if (unknown.isPresent()) {
            return refused(suites.get(), "unknown cipher suite " + unknown.get());
        }
        if (given("tls-min-version").filter(s -> s.value().equals("TLS1.3")).isPresent()) {
            return refused(suites.get(), "cipher suites cannot be configured when only TLS 1.3 is enabled");
        }
        return served
                        && names.stream()
                                .noneMatch(name ->
                                        HTTP2_REQUIRED_SUITE.matcher(name).matches())
                ? refused(
                        suites.get(),
                        "HTTP/2 requires TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 or"
                                + " TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256 in the list")
                : Optional.empty();
    }

    private Optional<HostProblem> election() {
        Optional<ConfigSetting> written = given("election-timeout").or(() -> given("heartbeat-interval"));
        Optional<Long> heartbeat = number("heartbeat-interval", 100);
        Optional<Long> election = number("election-timeout", 1000);
        if (written.isEmpty() || heartbeat.isEmpty() || election.isEmpty()) {
            return Optional.empty();
        }
        if (election.get() > MAX_ELECTION_TIMEOUT_MS) {
            return refused(written.get(), "the maximum election timeout is " + MAX_ELECTION_TIMEOUT_MS + " ms");
        }
        return heartbeat.get() * 5 > election.get()
                ? refused(
                        written.get(),
                        "the election timeout (%d ms) must be at least five times the heartbeat interval (%d ms)"
                                .formatted(election.get(), heartbeat.get()))
                : Optional.empty();
    }

    /**
     * Finds a missing advertise-client-urls. A member that may run as a proxy (up to 3.5) needs
     * none.
     */
    private Optional<HostProblem> advertised() {
        boolean proxy = given("proxy").filter(s -> !s.value().equals("off")).isPresent() || isSet("discovery");
        return proxy || config.configFile().isPresent() || isSet("advertise-client-urls")
                ? Optional.empty()
                : given("listen-client-urls")
                        .flatMap(s -> refused(s, "it requires advertise-client-urls to be set too"));
    }

    private Optional<HostProblem> bootstrapConflict() {
        List<ConfigSetting> given = Stream.of("initial-cluster", "discovery", "discovery-srv", "discovery-endpoints")
                .flatMap(name -> given(name).stream())
                .toList();
        return given.size() < 2
                ? Optional.empty()
                : refused(
                        given.getLast(),
                        "it cannot be combined with " + given.getFirst().name());
    }

    private static Optional<HostProblem> refused(ConfigSetting setting, String why) {
        return Optional.of(new HostProblem(
                "%s (%s): %s; etcd would exit at startup"
                        .formatted(setting.written(), setting.location().at(), why),
                HELP));
    }

    /** Whether the option has a value, even one with unexpanded placeholders. */
    private boolean isSet(String name) {
        return config.value(name).filter(v -> !v.isEmpty()).isPresent();
    }

    private Optional<ConfigSetting> given(String name) {
        return config.setting(name).filter(s -> !s.value().isEmpty() && ConfigSetting.isLiteral(s.value()));
    }

    private boolean isOn(String name) {
        return given(name).filter(s -> EtcdOptions.isOn(s.value())).isPresent();
    }

    /**
     * Returns the numeric value of an option; empty if it is not a plain number. etcd itself rejects invalid numbers.
     */
    private Optional<Long> number(String name, long defaultValue) {
        return isSet(name)
                ? given(name)
                        .map(ConfigSetting::value)
                        .filter(v -> v.matches("\\d{1,9}"))
                        .map(Long::valueOf)
                : Optional.of(defaultValue);
    }
}
