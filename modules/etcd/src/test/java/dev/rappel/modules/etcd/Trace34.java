package dev.rappel.modules.etcd;

import dev.rappel.modules.etcd.access.rpc.DataHash;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.rpc.Recorded;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A recording of a manual downgrade from 3.5.33 to 3.4.45: the members' responses, systemd
 * properties and files at each step.
 */
public final class Trace34 {
    public static final List<String> HOSTS = List.of("h1", "h2", "h3");

    private static final String DIRECTORY = "trace-3.5-to-3.4/";

    /** The recorded steps, by their titles in the timeline. */
    public enum Moment {
        AT_REST("cluster of three, at rest"),
        STARTED_WITHOUT_SWITCH("started WITHOUT the compat switch"),
        PUT_BACK("h1: 3.5.33 put back"),
        FIRST_JUST_STARTED("h1: swapped with the switch, just started"),
        FIRST_DONE("h1: 6 s later"),
        SECOND_DONE("h2: swapped"),
        LEADERSHIP_MOVED("leadership moved from h3 to h1"),
        LAST_JUST_STARTED("h3: swapped, just started"),
        FINISHED("h3: 6 s later: finished"),
        RESTARTED_WITH_SWITCH("h1: restarted with the switch still set"),
        SNAPSHOTS_WRITTEN("h1: restarted with --snapshot-count 10 and 30 writes"),
        SWITCH_REMOVED("h1: switch removed after a .snap existed, restarted");

        private final String title;

        Moment(String title) {
            this.title = title;
        }
    }

    private final Map<String, String> entries = new LinkedHashMap<>();

    private Trace34(Moment moment) {
        boolean within = false;
        for (String line : text("timeline.txt").lines().toList()) {
            if (line.startsWith("== ")) {
                within = line.endsWith(" " + moment.title);
            } else if (within && line.matches("h\\d \\S+ +.*")) {
                String[] part = line.split(" +", 3);
                entries.put(part[0] + " " + part[1], part[2].strip());
            }
        }
        if (entries.isEmpty()) {
            throw new IllegalArgumentException("no such moment: " + moment.title);
        }
    }

    public static Trace34 at(Moment moment) {
        return new Trace34(moment);
    }

    /** Reads a file of the recording. */
    public static String text(String name) {
        try (InputStream in = Trace34.class.getResourceAsStream(DIRECTORY + name)) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The cluster state that querying every host would return. */
    public ClusterState cluster() {
        List<ListedMember> members = members();
        return new ClusterState(
                HOSTS.stream().map(host -> report(host, members)).toList(), Map.of());
    }

    private MemberReport report(String host, List<ListedMember> members) {
        Optional<MemberStatus> status = answer(host, "status", "Status").map(node -> {
            try {
                return Recorded.status(node);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        if (status.isEmpty()) {
            return new MemberReport.Unresponsive(
                    host, MemberReason.NOT_RUNNING, "etcd is not running on " + host, "check: systemctl status etcd");
        }
        return new MemberReport.Answered(
                host,
                status.get(),
                Recorded.clusterVersion(entry(host, "/version")).orElseThrow(),
                members,
                List.of(),
                Optional.empty());
    }

    public List<DataHash> hashes() {
        return HOSTS.stream()
                .flatMap(host -> answer(host, "hashkv", "HashKV").stream())
                .map(Recorded::hash)
                .toList();
    }

    /** systemd's properties of a host's unit. */
    public Map<String, String> systemd(String host) {
        Map<String, String> properties = new LinkedHashMap<>();
        for (String property : entry(host, "systemd").split(" +", -1)) {
            int equals = property.indexOf('=');
            properties.put(property.substring(0, equals), property.substring(equals + 1));
        }
        return properties;
    }

    /** The names of the files in a host's {@code member/snap}. */
    public List<String> snap(String host) {
        String all = entry(host, "member/");
        String snap = all.substring(all.indexOf("/snap: ") + 7, all.indexOf("  /"));
        return Arrays.asList(snap.split(" ", -1));
    }

    private String entry(String host, String key) {
        return Objects.requireNonNull(entries.get(host + " " + key), host + " " + key);
    }

    private Optional<JsonNode> answer(String host, String key, String field) {
        return Optional.of(json(entry(host, key)).path(0).path(field)).filter(node -> !node.isMissingNode());
    }

    private static List<ListedMember> members() {
        List<ListedMember> members = new ArrayList<>();
        for (JsonNode node : json(text("member-list.json")).path("members")) {
            members.add(new ListedMember(
                    Recorded.number(node, "ID"),
                    node.path("name").stringValue(),
                    List.of(node.path("peerURLs").path(0).stringValue()),
                    List.of(node.path("clientURLs").path(0).stringValue()),
                    false));
        }
        return members;
    }

    private static JsonNode json(String text) {

        return JsonMapper.shared().readTree(text);
    }
}
