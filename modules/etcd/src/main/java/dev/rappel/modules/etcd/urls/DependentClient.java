package dev.rappel.modules.etcd.urls;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.systemd.ProcessFinder;
import java.nio.charset.StandardCharsets;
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

/**
 * An API server or a Patroni on a member's host, and how it connects to etcd.
 *
 * @param certificate the path of its client certificate
 * @param newerFile a file that these settings were read from, and that has changed since the client started
 */
public record DependentClient(
        String name,
        String host,
        List<Endpoint.Url> endpoints,
        Optional<String> certificate,
        Usage usage,
        Optional<String> newerFile) {
    private static final String SCRIPT = ProcessFinder.SCRIPT + ScriptFactory.text(DependentClient.class, "clients.sh");

    /**
     * What a client needs once authentication is on.
     *
     * @param grpc false for etcd's HTTP gateway, where a certificate names no user
     * @param prefix that of its keys; empty if it also maintains the cluster, as an API server does by compacting it
     */
    public record Usage(boolean grpc, Optional<String> user, Optional<Value.Secret> password, Optional<String> prefix) {
        private static Usage ofPatroni(Map<String, String> settings) {
            String prefix = "/" + settings.getOrDefault("namespace", "service") + "/"
                    + settings.getOrDefault("scope", "") + "/";
            return new Usage(
                    false,
                    Optional.ofNullable(settings.get("username")),
                    Optional.of(new Value.Secret(new Value.Text(settings.getOrDefault("password", "")))),
                    Optional.of(prefix.replaceAll("/+", "/")));
        }
    }

    public static List<DependentClient> on(HostAccess host) throws Failure, InterruptedException {
        return parse(
                host.name(),
                KeywordLines.parse(SafetyQuery.of("for clients of etcd", SCRIPT).output(host)));
    }

    static List<DependentClient> parse(String host, KeywordLines lines) throws Failure {
        List<DependentClient> clients = new ArrayList<>();
        Map<String, String> flags = NameValueParser.pairs(lines.all("apiserver"));
        // Each override, RESOURCE#URL;URL, has a connection of its own.
        Stream<String> overrides =
                CommaSeparated.split(List.of(flags.getOrDefault("etcd-servers-overrides", ""))).stream()
                        .map(override ->
                                override.substring(override.indexOf('#') + 1).replace(';', ','));
        for (String servers : Stream.concat(Stream.ofNullable(flags.get("etcd-servers")), overrides)
                .toList()) {
            clients.add(new DependentClient(
                    "the API server",
                    host,
                    urls(servers, "http"),
                    Optional.ofNullable(flags.get("etcd-certfile")),
                    new Usage(true, Optional.empty(), Optional.empty(), Optional.empty()),
                    Optional.empty()));
        }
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
        Map<String, String> newerFiles = NameValueParser.pairs(lines.all("newer"));
        for (Map.Entry<String, Map<String, String>> process : settingsByPid.entrySet()) {
            Map<String, String> settings = process.getValue();
            // Patroni takes the first of these that is set.
            Optional<String> endpoints = Stream.of("proxy", "url", "hosts", "host")
                    .flatMap(key -> Stream.ofNullable(settings.get(key)))
                    .findFirst();
            if (endpoints.isPresent()) {
                clients.add(new DependentClient(
                        "Patroni",
                        host,
                        urls(endpoints.get(), settings.getOrDefault("protocol", "http")),
                        Optional.ofNullable(settings.get("cert")),
                        Usage.ofPatroni(settings),
                        Optional.ofNullable(newerFiles.get(process.getKey()))));
            }
        }
        return clients;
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

    @Override
    public String toString() {
        return name + " on " + host;
    }
}
