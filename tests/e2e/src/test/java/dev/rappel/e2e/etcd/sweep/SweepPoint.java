package dev.rappel.e2e.etcd.sweep;

import dev.rappel.e2e.etcd.FaultMoment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A moment at which the sweep interrupts a run. It names no host, because the order of hosts
 * follows the leader.
 *
 * @param event {@code act_started} or {@code act_ended}; for a power cut, also an event of a rollback
 * @param act identifies the act within the playbook, on any host and in any run
 * @param host 1 for the first host on which the act occurs, and so on
 */
record SweepPoint(String event, String act, int host) {
    /** Names events as points. It numbers the hosts across all runs on one cluster. */
    static final class Namer {
        /** Host numbers, versions, times and ids, which differ between runs. */
        private static final Pattern VARYING = Pattern.compile("\\p{XDigit}*\\d[\\p{XDigit}.]*");

        private final Map<String, List<String>> hostsByAct = new HashMap<>();

        SweepPoint pointOf(JsonNode event) {
            // Without the play: a file that is imported once per step runs in the first of them after a kill.
            String act = "%d.%d %s%s [%s]: %s"
                    .formatted(
                            event.path("task").asInt(0),
                            event.path("turn").asInt(0),
                            event.path("title").asString(""),
                            event.path("remedy").asBoolean(false) ? " (remedy)" : "",
                            event.at("/act/kind").asString(""),
                            VARYING.matcher(event.at("/act/subject").asString("")
                                            + " "
                                            + event.at("/act/description")
                                                    .asString("")
                                                    .lines()
                                                    .findFirst()
                                                    .orElse(""))
                                    .replaceAll("#")
                                    .strip());
            String host = event.path("host").asString("");
            List<String> hosts = hostsByAct.computeIfAbsent(act, _ -> new ArrayList<>());
            if (!hosts.contains(host)) {
                hosts.add(host);
            }
            return new SweepPoint(event.path("event").asString(""), act, hosts.indexOf(host) + 1);
        }
    }

    /** Keeps the points on the first and the last host of each act, in the order in which they occur. */
    static List<SweepPoint> onFirstAndLastHost(List<SweepPoint> all) {
        Map<String, Integer> lastHost =
                all.stream().collect(Collectors.toMap(SweepPoint::act, SweepPoint::host, Math::max));
        return all.stream()
                .distinct()
                .filter(point -> point.host() == 1 || point.host() == lastHost.get(point.act()))
                .toList();
    }

    static boolean isPoint(JsonNode event) {
        return FaultMoment.is(event, "act_started") || FaultMoment.is(event, "act_ended");
    }

    @Override
    public String toString() {
        return "%s %s, host %d".formatted(event, act, host);
    }
}
