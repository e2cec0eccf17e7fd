package dev.rappel.modules.etcd.format.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.DirectoryDeleter;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.modules.etcd.format.config.ConfigSetting.Form;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.shards.Seed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Translates each option that a real binary lists, in each form. The result is refused, or passes the run's own check
 * and starts the real next binary. Options that the translation leaves alone are started together, at their defaults.
 */
@Tag("modules")
@Tag("slow")
final class TranslatedStartIT {
    private static final String UNIT = "/etc/systemd/system/etcd.service";
    private static final String FILE = "/etc/etcd.yml";
    private static final Pattern LISTED = Pattern.compile("(?m)^  --([a-z][a-z0-9-]+)");

    /** Options that select other options, or that locate the member, which every start sets itself. */
    private static final Pattern OWN = Pattern.compile(
            "config-file|version|help|feature-gates|name|data-dir|initial-cluster|(initial-advertise-peer|advertise-client|listen-(client|peer))-urls");

    /** Added to 3.4 after 3.4.23, the last release that is always available. */
    private static final Pattern LATE_3_4 =
            Pattern.compile("next-cluster-version-compatible|listen-client-http-urls|tls-m(in|ax)-version");

    @TempDir
    private Path directory;

    private String clientUrl = "";
    private Map<String, String> location = Map.of();

    static List<Arguments> steps() {
        return Seed.sample(
                2,
                List.of(
                        Arguments.of(4, 5),
                        Arguments.of(5, 6),
                        Arguments.of(6, 7),
                        Arguments.of(7, 6),
                        Arguments.of(6, 5),
                        Arguments.of(5, 4)));
    }

    @ParameterizedTest
    @MethodSource("steps")
    void a_translation_is_refused_or_starts(int before, int after) throws Exception {
        MinorVersion from = new MinorVersion(3, before);
        MinorVersion to = new MinorVersion(3, after);
        locate();
        KnownOptions table = KnownOptions.of(from);
        LocalCommand.Result help = LocalCommand.of(binary(from), "--help").run();
        Set<String> names = new TreeSet<>(table.flags().keySet());
        LISTED.matcher(help.out() + help.err()).results().forEach(listed -> names.add(listed.group(1)));
        names.removeIf(OWN.asMatchPredicate());
        Map<String, String> faults = new TreeMap<>();
        for (Form form : List.of(Form.FLAG, Form.VARIABLE, Form.KEY)) {
            int unchanged =
                    translate(files(form, from, Map.of()), from, to).rewrites().size();
            Map<String, String> defaults = new TreeMap<>();
            for (String name : names) {
                KnownOptions.Option option = table.flags().getOrDefault(name, new KnownOptions.Option("", "string"));
                String byDefault = option.defaultValue().replaceFirst("^''| \\(.*", "");
                if (byDefault.matches("[^ \"]+")
                        && (form != Form.KEY || table.keyOf(name).isPresent())) {
                    defaults.put(name, byDefault);
                }
                for (String value : new TreeSet<>(List.of(defaults.getOrDefault(name, other(option)), other(option)))) {
                    Map<String, String> files = files(form, from, Map.of(name, value));
                    ConfigTranslation translation = translate(files, from, to);
                    if (translation.refusals().isEmpty()
                            && (translation.rewrites().size() != unchanged || !table.knowsFlag(name))) {
                        // A value that the old binary rejects is in no member's configuration.
                        Optional<String> fault = fault(files, from, to);
                        if (fault.isPresent() && start(files, from).isEmpty()) {
                            faults.put(form + " " + name + "=" + value, fault.get());
                        }
                    }
                }
            }
            assertThat(defaults).hasSizeGreaterThan(35);
            fault(files(form, from, defaults), from, to).ifPresent(fault -> faults.put(form + " defaults", fault));
        }
        assertThat(faults).isEmpty();
    }

    private static String other(KnownOptions.Option option) {
        return switch (option.type()) {
            case "bool" -> String.valueOf(!option.defaultValue().equals("true"));
            case "duration" -> "7s";
            case "string", "value" -> "x";
            default -> "700";
        };
    }

    private void locate() throws IOException {
        try (ServerSocket client = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            clientUrl = "http://127.0.0.1:" + client.getLocalPort();
            String peerUrl = "http://127.0.0.1:" + peer.getLocalPort();
            location = Map.of(
                    "name",
                    "m",
                    "data-dir",
                    directory + "/data",
                    "initial-cluster",
                    "m=" + peerUrl,
                    "listen-client-urls",
                    clientUrl,
                    "advertise-client-urls",
                    clientUrl,
                    "listen-peer-urls",
                    peerUrl,
                    "initial-advertise-peer-urls",
                    peerUrl);
        }
    }

    /** Returns the unit and the configuration file, by path. */
    private Map<String, String> files(Form form, MinorVersion minor, Map<String, String> options) {
        Map<String, String> all = new TreeMap<>(location);
        all.putAll(options);
        if (form == Form.KEY) {
            Map<String, String> files =
                    Map.of(UNIT, "[Service]\nExecStart=/b/etcd --config-file=" + FILE + "\n", FILE, "name: m\n");
            return with(files, OptionSetter.set(config(files, minor), minor, all, ""));
        }
        String text = all.entrySet().stream()
                .map(option -> form == Form.FLAG
                        ? " '--" + option.getKey() + "=" + option.getValue() + "'"
                        : "\nEnvironment='" + variable(option.getKey()) + "=" + option.getValue() + "'")
                .collect(Collectors.joining("", "[Service]\nExecStart=/b/etcd", "\n"));
        return Map.of(UNIT, text);
    }

    private static String variable(String name) {
        return "ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private static Map<String, String> with(Map<String, String> files, ConfigTranslation translation) {
        Map<String, String> changed = new TreeMap<>(files);
        translation.files().forEach(file -> changed.put(file.path(), file.after()));
        return changed;
    }

    private static MemberConfig config(Map<String, String> files, MinorVersion minor) {
        List<ConfigSources.TextFile> units = new TreeMap<>(files)
                .entrySet().stream()
                        .filter(file -> !file.getKey().equals(FILE))
                        .map(file -> new ConfigSources.TextFile(file.getKey(), file.getValue()))
                        .toList();
        return MemberConfig.of(TestSources.ofUnit(units, List.of(), files, Optional.empty(), Map.of()), minor);
    }

    private static ConfigTranslation translate(Map<String, String> files, MinorVersion from, MinorVersion to) {
        return ConfigTranslator.translate(config(files, from), from, to);
    }

    private Optional<String> fault(Map<String, String> files, MinorVersion from, MinorVersion to) throws Exception {
        ConfigTranslation translation = translate(files, from, to);
        Map<String, String> translated = with(files, translation);
        ConfigTranslation again = translate(translated, from, to);
        return again.refusals().isEmpty() && again.files().isEmpty()
                ? start(translated, to)
                : Optional.of("not accepted: " + again.refusals() + again.rewrites());
    }

    /** Returns the binary's last log line if it does not come to serve. */
    private Optional<String> start(Map<String, String> files, MinorVersion minor) throws Exception {
        DirectoryDeleter.delete(directory.resolve("data"));
        Path log = directory.resolve("log");
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(List.of(binary(minor))))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        if (files.containsKey(FILE)) {
            builder.command()
                    .add("--config-file="
                            + Files.writeString(directory.resolve("etcd.yml"), files.getOrDefault(FILE, "")));
        }
        for (ConfigSetting setting : config(files, minor).settings()) {
            if (setting.form() == Form.VARIABLE) {
                builder.environment().put(variable(setting.name()), setting.value());
            } else if (setting.form() == Form.FLAG
                    && !setting.name().equals("config-file")
                    && (minor.minor() > 4 || !LATE_3_4.matcher(setting.name()).matches())) {
                builder.command().add("--" + setting.name() + "=" + setting.value());
            }
        }
        Process etcd = builder.start();
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(clientUrl + "/version"))
                    .version(HttpClient.Version.HTTP_1_1)
                    .timeout(Duration.ofSeconds(20))
                    .build();
            for (int attempt = 0; attempt < 400 && !etcd.waitFor(50, TimeUnit.MILLISECONDS); attempt++) {
                try {
                    if (http.send(request, HttpResponse.BodyHandlers.discarding())
                                    .statusCode()
                            == 200) {
                        return Optional.empty();
                    }
                } catch (IOException notYet) {
                    // It does not listen yet, or has just exited.
                }
            }
            List<String> lines = Files.readAllLines(log);
            return Optional.of(lines.isEmpty() ? "no output" : lines.getFirst() + " … " + lines.getLast());
        } finally {
            etcd.destroyForcibly().waitFor();
        }
    }

    private static String binary(MinorVersion minor) throws Exception {
        EtcdVersion version =
                new EtcdVersion(3, (int) minor.minor(), List.of(23, 33, 14, 1).get((int) minor.minor() - 4));
        return ReleaseStore.ofThisUser()
                .get(version, ReleaseArch.current(), OracleIT.QUIET)
                .etcd()
                .toString();
    }
}
