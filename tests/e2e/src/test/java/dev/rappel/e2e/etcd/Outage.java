package dev.rappel.e2e.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * An interval in which a member was down, according to its unit's journal.
 *
 * @param from when systemd began to stop it, in seconds since 1970
 * @param to when etcd had published itself through raft again; 3.4 logs no line about being ready
 */
public record Outage(String host, double from, double to) {
    private static final String LINES = """
        journalctl -u etcd --since "@$1" -o short-unix --no-pager |
          grep -E 'Stopping etcd|published local member to cluster'
        """;

    /** Returns all outages since the cluster was created, in chronological order. */
    public static List<Outage> of(TestRoll roll) throws Failure, InterruptedException {
        List<Outage> all = new ArrayList<>();
        // journalctl --since takes whole seconds, and the previous cluster may have been
        // stopped within the same second.
        String since = Long.toString(roll.made().getEpochSecond());
        double made = roll.made().toEpochMilli() / 1000.0;
        for (String host : roll.hosts()) {
            Optional<Double> stopped = Optional.empty();
            for (String line : roll.host(host).exec(LINES, since).out().lines().toList()) {
                double at = Double.parseDouble(line.substring(0, line.indexOf(' ')));
                if (at < made) {
                    continue;
                }
                if (line.contains("Stopping etcd")) {
                    stopped = stopped.or(() -> Optional.of(at));
                } else if (stopped.isPresent()) {
                    all.add(new Outage(host, stopped.get(), at));
                    stopped = Optional.empty();
                }
            }
        }
        all.sort(Comparator.comparingDouble(Outage::from));
        return all;
    }

    /** Asserts that no two outages overlap, and returns their hosts in chronological order. */
    public static List<String> assertOneAtATime(TestRoll roll) throws Failure, InterruptedException {
        List<Outage> outages = of(roll);
        for (int i = 1; i < outages.size(); i++) {
            assertThat(outages.get(i).from())
                    .as("%s", outages)
                    .isGreaterThan(outages.get(i - 1).to());
        }
        return outages.stream().map(Outage::host).toList();
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%s from %.1f to %.1f", host, from, to);
    }

    double seconds() {
        return to - from;
    }
}
