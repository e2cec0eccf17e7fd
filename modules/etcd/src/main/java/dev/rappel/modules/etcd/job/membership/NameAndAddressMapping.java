package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Maps the names and addresses of a template member to those of a new member.
 *
 * @param names member and host names, longest first
 * @param addresses the hosts in its advertised URLs
 * @param listening the IP addresses that it listens on
 * @param fixedPaths the directories that its unit names, which are the same on the new host
 */
record NameAndAddressMapping(
        SequencedMap<String, String> names,
        Map<String, String> addresses,
        Map<String, String> listening,
        List<String> fixedPaths) {
    private static final String URLS = "-urls";
    private static final String LISTEN = "listen-";

    NameAndAddressMapping(
            SequencedMap<String, String> names, Map<String, String> addresses, Map<String, String> listening) {
        this(names, addresses, listening, List.of());
    }

    NameAndAddressMapping withFixedPaths(List<String> paths) {
        return new NameAndAddressMapping(names, addresses, listening, paths);
    }

    /**
     * The hosts in a member's advertised URLs, excluding local addresses that are the same on every
     * member.
     *
     * @param peerUrls its URLs in the member list; {@code initial-advertise-peer-urls} may be out of date
     */
    static SequencedSet<String> advertisedHosts(MemberConfig config, List<String> peerUrls) throws Failure {
        return hosts(Stream.concat(peerUrls.stream(), urls(config, false)).toList());
    }

    /** The hosts in a member's listen URLs, excluding local addresses. */
    static SequencedSet<String> listenHosts(MemberConfig config) throws Failure {
        return hosts(urls(config, true).toList());
    }

    private static Stream<String> urls(MemberConfig config, boolean listen) {
        return config.settings().stream()
                .filter(setting ->
                        setting.name().endsWith(URLS) && setting.name().startsWith(LISTEN) == listen)
                .filter(setting -> !setting.name().startsWith("initial-"))
                .flatMap(setting -> Stream.of(setting.value().split(",", -1)))
                .filter(url -> url.strip().startsWith("http"));
    }

    private static SequencedSet<String> hosts(List<String> urls) throws Failure {
        SequencedSet<String> hosts = new LinkedHashSet<>();
        for (String url : urls) {
            hosts.add(Endpoint.Url.parse(url).host());
        }
        hosts.removeIf(Endpoint::isLocal);
        return hosts;
    }

    /** Whether the host is an IP address rather than a DNS name. */
    static boolean isAddress(String host) {
        return host.contains(":") || host.matches("[0-9.]+");
    }

    /** Maps an option's value for the new member. */
    String of(String option, String value) {
        if (option.equals("name")) {
            return name(value);
        } else if (option.endsWith(URLS)) {
            return replaceHosts(value, option.startsWith(LISTEN) ? listening : addresses);
        }
        return option.matches("data-dir|wal-dir|.*-file") ? path(value) : value;
    }

    /** Maps comma-separated advertised URLs. */
    String urls(String urls) {
        return replaceHosts(urls, addresses);
    }

    /** Maps a member's peer URLs, and sorts them as etcd does in its member list. */
    List<String> peerUrls(List<String> urls) {
        return urls.stream().map(this::urls).distinct().sorted().toList();
    }

    /** Two addresses of the template may become one, and etcd cannot listen there twice. */
    private static String replaceHosts(String urls, Map<String, String> hosts) {
        return Arrays.stream(urls.split(",", -1))
                .map(url -> replaceHost(url, hosts))
                .distinct()
                .collect(Collectors.joining(","));
    }

    static String replaceHost(String url, Map<String, String> hosts) {
        for (Map.Entry<String, String> address : hosts.entrySet()) {
            String host = address.getValue().contains(":") ? "[" + address.getValue() + "]" : address.getValue();
            String now = url.replaceFirst(
                    "://\\[?" + Pattern.quote(address.getKey()) + "]?(?=[:/]|$)",
                    Matcher.quoteReplacement("://" + host));
            if (!now.equals(url)) {
                return now;
            }
        }
        return url;
    }

    /**
     * Maps the last segment of a path. Parent directories are left unchanged, even if they happen to be named like a
     * member.
     */
    String path(String path) {
        if (fixedPaths.contains(path)) {
            return path;
        }
        int last = path.lastIndexOf('/') + 1;
        return path.substring(0, last) + name(path.substring(last));
    }

    /** Replaces whole-word occurrences of the first name that matches. */
    String name(String text) {
        for (Map.Entry<String, String> name : names.entrySet()) {
            String now = text.replaceAll(
                    "(?<![A-Za-z0-9])" + Pattern.quote(name.getKey()) + "(?![A-Za-z0-9])",
                    Matcher.quoteReplacement(name.getValue()));
            if (!now.equals(text)) {
                return now;
            }
        }
        return text;
    }

    /** Sorts the names by descending length, so that a short name does not match inside a longer one. */
    static SequencedMap<String, String> longestFirst(Map<String, String> names) {
        SequencedMap<String, String> sorted = new LinkedHashMap<>();
        names.entrySet().stream()
                .filter(e -> !e.getKey().isEmpty())
                .sorted((a, b) -> b.getKey().length() - a.getKey().length())
                .forEach(e -> sorted.put(e.getKey(), e.getValue()));
        return sorted;
    }
}
