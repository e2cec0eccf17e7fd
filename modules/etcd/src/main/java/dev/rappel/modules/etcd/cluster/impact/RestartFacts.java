package dev.rappel.modules.etcd.cluster.impact;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.ScriptFactory;
import java.time.Duration;
import java.util.Map;

/**
 * What a member's host shows about the time that a restart takes.
 *
 * @param lastStart how long its unit took to become active the last time; zero if that is unknown
 * @param canCloseConnections whether it has what {@code close-clients.sh} needs
 */
public record RestartFacts(Duration lastStart, boolean canCloseConnections) {
    public static final RestartFacts UNKNOWN = new RestartFacts(Duration.ZERO, false);

    private static final String QUERY = ScriptFactory.text(RestartFacts.class, "restart.sh");

    static RestartFacts read(HostAccess host, String unit) throws InterruptedException {
        try {
            return parse(BestEffortQuery.output(host, ScriptFactory.reading(QUERY, unit)));
        } catch (Failure unreadable) {
            return UNKNOWN;
        }
    }

    static RestartFacts parse(String output) {
        Map<String, String> values = NameValueParser.pairs(output.lines().toList());
        long began = micros(values, "InactiveExitTimestampMonotonic");
        long active = micros(values, "ActiveEnterTimestampMonotonic");
        return new RestartFacts(
                began > 0 && active > began ? Duration.ofMillis((active - began) / 1_000) : Duration.ZERO,
                values.containsKey("can_close"));
    }

    private static long micros(Map<String, String> values, String name) {
        String value = values.getOrDefault(name, "");
        return value.matches("[0-9]{1,18}") ? Long.parseLong(value) : 0;
    }
}
