package dev.rappel.modules.etcd.cluster.clients;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.Failures;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdCredentials;
import dev.rappel.modules.systemd.ProcessFinder;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/** Finds the API server and the Patronis on a host, with their settings for etcd. */
public record ClientFinder(String host, ClientSettings settings, Certificates certificates) {
    private static final String SCRIPT = ProcessFinder.SCRIPT + ScriptFactory.text(ClientFinder.class, "clients.sh");

    /** Marks the settings of a Patroni that uses the v2 API. */
    private static final String V2 = "v2";

    /** Reads a file on the host; returns nothing if it is missing or unusable. */
    @FunctionalInterface
    interface Certificates {
        List<X509Certificate> read(String path) throws Failure, InterruptedException;
    }

    public static List<DependentClient> on(HostAccess host, ClientSettings settings)
            throws Failure, InterruptedException {
        return new ClientFinder(host.name(), settings, path -> certificatesIn(host, path))
                .parse(KeywordLines.parse(
                        SafetyQuery.of("for clients of etcd", SCRIPT).output(host)));
    }

    private static List<X509Certificate> certificatesIn(HostAccess host, String path)
            throws Failure, InterruptedException {
        try {
            Optional<byte[]> text = host.read(path, PemReader.MAX_FILE_BYTES);
            return text.isEmpty() ? List.of() : new PemReader(path, text.get()).certificates();
        } catch (Failure unusable) {
            Failures.throwIfUnreachable(unusable);
            return List.of();
        }
    }

    List<DependentClient> parse(KeywordLines lines) throws Failure, InterruptedException {
        List<DependentClient> clients = new ArrayList<>(apiServer(NameValueParser.pairs(lines.all("apiserver"))));
        Map<String, Map<String, String>> settingsByPid = new TreeMap<>();
        for (String line : lines.all("patroni")) {
            String[] fields = line.split(" ", 2);
            settingsByPid.computeIfAbsent(fields[0], _ -> new HashMap<>()).putAll(etcdSection(fields[1]));
        }
        for (String line : lines.all("variable")) {
            String[] fields = line.split("[ =]", 3);
            settingsByPid
                    .computeIfAbsent(fields[0], _ -> new HashMap<>())
                    .put(fields[1].toLowerCase(Locale.ROOT), fields[2]);
        }
        for (Map.Entry<String, Map<String, String>> process : settingsByPid.entrySet()) {
            patroni(process.getKey(), process.getValue(), lines).ifPresent(clients::add);
        }
        return clients;
    }

    private List<DependentClient> apiServer(Map<String, String> flags) throws Failure, InterruptedException {
        // Each override, RESOURCE#URL;URL, has a connection of its own.
        Stream<String> overrides =
                CommaSeparated.split(List.of(flags.getOrDefault("etcd-servers-overrides", ""))).stream()
                        .map(override ->
                                override.substring(override.indexOf('#') + 1).replace(';', ','));
        DependentClient.Tls tls =
                tls("", Optional.ofNullable(flags.get("etcd-certfile")), Optional.ofNullable(flags.get("etcd-cafile")));
        List<DependentClient> clients = new ArrayList<>();
        for (String servers : Stream.concat(Stream.ofNullable(flags.get("etcd-servers")), overrides)
                .toList()) {
            clients.add(new DependentClient(
                    DependentClient.Kind.API_SERVER,
                    host,
                    urls(servers, "http"),
                    tls,
                    Optional.empty(),
                    Optional.empty(),
                    new DependentClient.Release.Compatible(),
                    Optional.empty()));
        }
        return clients;
    }

    private Optional<DependentClient> patroni(String pid, Map<String, String> own, KeywordLines lines)
            throws Failure, InterruptedException {
        // Patroni takes the first of these that is set.
        Optional<String> endpoints = Stream.of("proxy", "url", "hosts", "host")
                .flatMap(key -> Stream.ofNullable(own.get(key)))
                .findFirst();
        if (endpoints.isEmpty()) {
            return Optional.empty();
        }
        Value.Secret password = new Value.Secret(new Value.Text(own.getOrDefault("password", "")));
        String prefix = "/" + own.getOrDefault("namespace", "service") + "/" + own.getOrDefault("scope", "") + "/";
        return Optional.of(new DependentClient(
                own.containsKey(V2) ? DependentClient.Kind.PATRONI_V2 : DependentClient.Kind.PATRONI,
                host,
                urls(endpoints.get(), own.getOrDefault("protocol", "http")),
                tls("/proc/" + pid, Optional.ofNullable(own.get("cert")), Optional.ofNullable(own.get("cacert"))),
                Optional.ofNullable(own.get("username")).map(user -> new EtcdCredentials(user, password)),
                Optional.of(prefix.replaceAll("/+", "/")),
                release(NameValueParser.pairs(lines.all("version")).getOrDefault(pid, "")),
                Optional.ofNullable(NameValueParser.pairs(lines.all("newer")).get(pid))));
    }

    private DependentClient.Release release(String reported) {
        if (settings.assumeCompatible()) {
            return new DependentClient.Release.Compatible();
        } else if (reported.equals("replaced")) {
            return new DependentClient.Release.Replaced();
        }
        return VersionNumber.parse(reported)
                .<DependentClient.Release>map(DependentClient.Release.Known::new)
                .orElseGet(DependentClient.Release.Unknown::new);
    }

    /** @param process its directory in /proc, through which a file in a container is found; empty for the host's view */
    private DependentClient.Tls tls(String process, Optional<String> certificate, Optional<String> caFile)
            throws Failure, InterruptedException {
        return new DependentClient.Tls(certificate, read(process, certificate), read(process, caFile));
    }

    private List<X509Certificate> read(String process, Optional<String> path) throws Failure, InterruptedException {
        if (path.isEmpty()) {
            return List.of();
        }
        String base = path.get().startsWith("/") ? "/root" : "/cwd/";
        return certificates.read(process.isEmpty() ? path.get() : process + base + path.get());
    }

    private static Map<String, String> etcdSection(String base64) {
        Map<String, String> settings = new HashMap<>();
        try {
            Object tree = new Yaml(new SafeConstructor(new LoaderOptions()))
                    .load(new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8));
            for (String key : List.of("namespace", "scope")) {
                if (tree instanceof Map<?, ?> top && top.get(key) != null) {
                    settings.put(key, String.valueOf(top.get(key)));
                }
            }
            for (String section : List.of("etcd", "etcd3")) {
                if (tree instanceof Map<?, ?> top && top.get(section) instanceof Map<?, ?> etcd) {
                    if (section.equals("etcd")) {
                        settings.put(V2, "");
                    }
                    etcd.forEach((key, value) -> settings.put(
                            String.valueOf(key),
                            value instanceof List<?> list
                                    ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
                                    : String.valueOf(value)));
                }
            }
        } catch (YAMLException notPatronis) {
            // Patroni could not have started with it either.
        }
        return settings;
    }

    private static List<Endpoint.Url> urls(String list, String scheme) throws Failure {
        // A variable may hold a YAML list, whose brackets are not those of an IPv6 address.
        String bare =
                list.replaceAll("[\"' ]", "").replaceFirst("^\\[(?![0-9a-fA-F]*(?::[0-9a-fA-F]*){2,}]$)(.*)]$", "$1");
        return Endpoint.Url.allIn(Stream.of(bare.split(","))
                .map(entry -> entry.contains("://") ? entry : scheme + "://" + entry)
                .collect(Collectors.joining(",")));
    }
}
