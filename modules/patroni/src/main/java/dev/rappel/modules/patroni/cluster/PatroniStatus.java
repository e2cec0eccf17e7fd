package dev.rappel.modules.patroni.cluster;

import dev.rappel.engine.value.VersionNumber;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * A member's own view of itself, from {@code GET /patroni}.
 *
 * @param state the state of its PostgreSQL, such as {@code running}
 * @param leads whether it is a primary or a standby leader
 * @param received the WAL position that it has written or received
 * @param replayed the WAL position that it has written or replayed
 * @param standbys the {@code sync_state} of each member that streams from it, by name
 * @param hasWalSource whether it streams or restores from an archive; empty if its Patroni is too old to report that
 * @param isolated whether it knows of no leader, and has no sign that a primary runs without the leader key
 * @param systemId PostgreSQL's system identifier; empty before the first initialization
 */
public record PatroniStatus(
        String state,
        boolean leads,
        long received,
        long replayed,
        Map<String, String> standbys,
        Optional<Boolean> hasWalSource,
        boolean pendingRestart,
        boolean watchdogFailed,
        boolean isolated,
        String systemId,
        String patroniVersion) {
    private static final Set<String> LEADING_ROLES = Set.of("master", "primary", "standby_leader", "standby-leader");
    private static final VersionNumber FIRST_WITH_REPLICATION_STATE =
            VersionNumber.parse("3.0.4").orElseThrow();

    public static PatroniStatus parse(JsonNode json) {
        Map<String, String> standbys = new HashMap<>();
        for (JsonNode sender : json.path("replication")) {
            if (sender.path("state").asString("").equals("streaming")) {
                standbys.put(
                        sender.path("application_name").asString(""),
                        sender.path("sync_state").asString(""));
            }
        }
        String version = json.at("/patroni/version").asString("");
        JsonNode wal = json.path("xlog");
        long replayed = Math.max(
                wal.path("location").asLong(0), wal.path("replayed_location").asLong(0));
        return new PatroniStatus(
                json.path("state").asString(""),
                LEADING_ROLES.contains(json.path("role").asString("")),
                Math.max(replayed, wal.path("received_location").asLong(0)),
                replayed,
                standbys,
                VersionNumber.parse(version)
                        .filter(known -> known.compareTo(FIRST_WITH_REPLICATION_STATE) >= 0)
                        .map(_ -> json.has("replication_state")),
                json.path("pending_restart").asBoolean(false),
                json.path("watchdog_failed").asBoolean(false),
                json.path("cluster_unlocked").asBoolean(false)
                        && !json.path("failsafe_mode_is_active").asBoolean(false)
                        && !json.path("pause").asBoolean(false),
                json.path("database_system_identifier").asString(""),
                version);
    }

    public boolean isRunning() {
        return state.equals("running");
    }

    /** Whether it may accept writes. A state of {@code unknown} means that Patroni's own query failed. */
    public boolean mayServeAsLeader() {
        return leads && (isRunning() || state.equals("unknown"));
    }
}
