package dev.rappel.engine.ssh.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Saves a run of {@code ssh -G} per host, which takes a sixth of the time of an idle run on many hosts. Once two hosts
 * that match the same {@code Host} patterns have had the same output, the others share it. Thread-safe.
 */
final class SharedSshOutput {
    /** The addresses that ssh leaves as they are: names in lower case, and IPv4 addresses in their usual form. */
    private static final Pattern CANONICAL =
            Pattern.compile("[a-z]([a-z0-9._-]*[a-z0-9])?|((0|[1-9][0-9]{0,2})\\.){3}(0|[1-9][0-9]{0,2})");

    /** What determines the output, apart from the address. */
    private record Key(SshConfigQuery.Query options, List<String> patterns) {}

    private record Sample(String address, String output) {}

    private final SshConfigFiles files;
    private final Map<List<String>, Optional<HostPatterns>> patterns = new ConcurrentHashMap<>();
    private final Map<Key, Sample> samples = new ConcurrentHashMap<>();
    private final Map<Key, String> confirmed = new ConcurrentHashMap<>();

    SharedSshOutput(SshConfigFiles files) {
        this.files = files;
    }

    /** Returns the output for a host, without the lines that only repeat its address. */
    Optional<String> find(SshConfigQuery.Query query) {
        return confirmed.isEmpty() ? Optional.empty() : key(query).map(confirmed::get);
    }

    void learn(SshConfigQuery.Query query, String output) {
        Optional<Key> key = key(query);
        List<String> lines = output.lines().toList();
        // The value of %C is a hash of the address, which only ssh computes.
        if (key.isEmpty() || !lines.contains("hostname " + query.address()) || output.contains("%C")) {
            return;
        }
        String common = lines.stream()
                .filter(line -> !Set.of("host", "hostname", "controlpath").contains(line.split(" ", 2)[0]))
                .collect(Collectors.joining("\n"));
        Sample other = samples.putIfAbsent(key.get(), new Sample(query.address(), common));
        if (other != null
                && !other.address().equals(query.address())
                && other.output().equals(common)) {
            confirmed.put(key.get(), common);
        }
    }

    private Optional<Key> key(SshConfigQuery.Query query) {
        if (!CANONICAL.matcher(query.address()).matches()) {
            return Optional.empty();
        }
        SshConfigQuery.Query options =
                new SshConfigQuery.Query("", query.port(), query.user(), query.keyFile(), query.arguments());
        return patterns.computeIfAbsent(query.arguments(), files::hostPatterns)
                .map(all -> new Key(options, all.matching(query.address())));
    }
}
