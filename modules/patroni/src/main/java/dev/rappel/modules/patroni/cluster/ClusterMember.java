package dev.rappel.modules.patroni.cluster;

import dev.rappel.modules.net.RequestTarget;
import dev.rappel.modules.patroni.host.Postmaster;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A member as {@code GET /cluster} lists it.
 *
 * @param status its own view; empty if it did not answer
 * @param server its PostgreSQL; inspected only if its status leaves a question open and its host is in the play
 */
public record ClusterMember(JsonNode listing, Optional<PatroniStatus> status, Optional<Postmaster> server) {
    ClusterMember(JsonNode listing, Optional<PatroniStatus> status) {
        this(listing, status, Optional.empty());
    }

    public String name() {
        return listing.path("name").asString("");
    }

    /** Returns the names and addresses under which an inventory may list its host. */
    public Stream<String> hostNames() {
        return Stream.of(name(), listing.path("host").asString(""), apiHost()).filter(name -> !name.isEmpty());
    }

    private String apiHost() {
        try {
            return RequestTarget.of(listing.path("api_url").asString("")).host();
        } catch (IllegalArgumentException invalid) {
            return "";
        }
    }

    /** Whether it holds the leader key. */
    public boolean isLeader() {
        return Set.of("leader", "standby_leader").contains(listing.path("role").asString(""));
    }

    boolean isStandbyLeader() {
        return listing.path("role").asString("").equals("standby_leader");
    }

    /** Whether it streams or restores from an archive; empty if that is unknown. */
    public Optional<Boolean> hasWalSource() {
        return status.flatMap(PatroniStatus::hasWalSource).or(() -> server.map(Postmaster::hasWalSource));
    }

    /** Whether it is known to be a standby leader that receives nothing. */
    boolean isCutOff() {
        return isStandbyLeader() && !hasWalSource().orElse(true);
    }

    /**
     * Whether it is a running replica that is known to delay its replay. After a restart it does not stream until it has
     * replayed the WAL that it already has.
     */
    public boolean isDelayed() {
        return !isLeader()
                && isRunning()
                && server.filter(Postmaster::delaysReplay).isPresent();
    }

    /** Whether Patroni has recorded it as a synchronous standby. */
    public boolean isSynchronous() {
        return Set.of("sync_standby", "quorum_standby")
                .contains(listing.path("role").asString(""));
    }

    public boolean isRunning() {
        return status.filter(PatroniStatus::isRunning).isPresent();
    }

    public boolean hasScheduledRestart() {
        return listing.has("scheduled_restart");
    }

    public boolean isRestartPending() {
        return status.filter(PatroniStatus::pendingRestart).isPresent();
    }

    /** Whether its tags and its watchdog allow a promotion, which must not cut a delay short. */
    public boolean mayBePromoted() {
        return !hasTag("nofailover")
                && !isDelayed()
                && failoverPriority() > 0
                && status.filter(PatroniStatus::watchdogFailed).isEmpty();
    }

    public int failoverPriority() {
        return listing.at("/tags/failover_priority").asInt(1);
    }

    /** Whether its tags allow it to become a synchronous standby. */
    public boolean mayBeSynchronous() {
        return !hasTag("nosync") && listing.at("/tags/sync_priority").asInt(1) > 0;
    }

    /** Whether it is meant to stream, rather than to restore WAL from an archive. */
    public boolean shouldStream() {
        return !isLeader() && !hasTag("nostream");
    }

    /** The member that it is meant to stream from, if that is not simply the leader. */
    public Optional<String> source() {
        return listing.at("/tags/replicatefrom").stringValueOpt().filter(_ -> !isLeader());
    }

    /** Like Patroni, takes any value but false, 0 and an empty string as set. */
    private boolean hasTag(String name) {
        JsonNode tag = listing.path("tags").path(name);
        return tag.isString() ? !tag.asString("").isEmpty() : tag.asBoolean(false);
    }
}
