package dev.rappel.modules.etcd.cluster.impact;

import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.cluster.impact.ClientEstimate.Absence;
import dev.rappel.modules.etcd.cluster.impact.ClientEstimate.Cause;
import dev.rappel.modules.etcd.member.start.ChangeHazards;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Words an estimate in at most three lines: the stalls, the restarts, and the leadership transfer. */
public record ForecastText(ClusterFacts facts, PlannedWork work, ImpactSettings settings) {
    /** Below this rate a transfer, which takes some 10 ms, rarely meets a write. */
    private static final double BUSY_ENTRIES_PER_SECOND = 10;

    public ClientForecast forecast(String cluster) {
        ClientEstimate estimate = ClientEstimate.of(facts, work, settings);
        Optional<Cause> excessive =
                estimate.worst().filter(cause -> estimate.stall(cause).compareTo(estimate.limit()) > 0);
        List<String> warnings = new ArrayList<>();
        List<Hazard> hazards = new ArrayList<>();
        if (estimate.quotaReached().isPresent()) {
            Duration left = estimate.quotaReached().get();
            // Other runs may be the remedy, and do not make it worse.
            if (work.steps().contains(NoticeableStep.CHANGE_VERSION) && left.compareTo(estimate.duration()) <= 0) {
                hazards.add(ChangeHazards.FULL_QUOTA.of(quota(left)).about(cluster));
            } else {
                warnings.add(quota(left) + ": compact it or raise quota-backend-bytes first");
            }
        }
        excessive.ifPresent(cause -> warnings.add(
                "a stall can be above etcd_max_stall (" + DurationText.print(estimate.limit()) + ")" + hint(cause)));
        if (namesNoLeaderHost()) {
            warnings.add("etcd_leader_hosts names none of the members in the play");
        }
        List<String> lines = new ArrayList<>();
        // A note shares the line of the stalls.
        stalls(estimate).ifPresent(warnings.isEmpty() ? lines::add : warnings::add);
        absences(estimate.absences()).ifPresent(lines::add);
        transfer().ifPresent(lines::add);
        Optional<String> warning = warnings.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", warnings));
        return new ClientForecast(cluster, warning, lines, figures(estimate), hazards);
    }

    private boolean namesNoLeaderHost() {
        return work.steps().contains(NoticeableStep.TRANSFER_LEADERSHIP)
                && !settings.leaderHosts().isEmpty()
                && facts.members().stream()
                        .noneMatch(member -> settings.leaderHosts().contains(member.host()));
    }

    private static String quota(Duration time) {
        return "at this write rate the database reaches its quota in about " + (time.toMinutes() + 1)
                + " min unless its history is compacted, and then refuses writes";
    }

    private Optional<String> stalls(ClientEstimate estimate) {
        List<String> parts = Arrays.stream(Cause.values())
                .filter(estimate.stalls()::containsKey)
                .sorted(Comparator.comparing(estimate::stall).reversed())
                .map(cause -> name(cause) + " "
                        + (estimate.unknown().contains(cause) ? "unknown" : seconds(estimate.stall(cause))))
                .collect(Collectors.toCollection(ArrayList::new));

        if (parts.isEmpty()) {
            return Optional.empty();
        }
        String line = "stalls, up to about: " + String.join(", ", parts);
        if (!facts.overloadedHosts().isEmpty()) {
            line += "; expect more on " + String.join(", ", facts.overloadedHosts())
                    + ", where the load exceeds the CPUs";
        }
        return Optional.of(line);
    }

    private static String name(Cause cause) {
        return switch (cause) {
            case HASH -> "hashing";
            case WAL_SCAN -> "enabling the downgrade";
            case HOLD -> "the transfer";
            case RESTART -> "a restart";
            case QUIET_WATCH -> "moving a quiet watch";
            case START_CHECK -> "a starting member's corruption check";
        };
    }

    private String hint(Cause cause) {
        if (cause == Cause.HASH) {
            return ", if writes keep the gentler hash from settling the comparison";
        }
        if (cause != Cause.WAL_SCAN) {
            return "";
        } else if (!settings.shortenWal()) {
            return ", because etcd_shorten_wal is off";
        }
        return facts.members().stream()
                .flatMap(member -> member.wal().stream())
                .map(WalScan::retained)
                .filter(retained -> retained.bytes() > 0)
                .findFirst()
                .map(retained -> ", because etcd reads all WAL segments that it keeps ("
                        + (retained.maxSegments() == 0 ? "with max-wals=0, all" : "up to " + retained.maxSegments())
                        + ")")
                .orElse("");
    }

    private Optional<String> absences(List<Absence> absences) {
        if (absences.isEmpty()) {
            return Optional.of("a member answers nobody while it is defragmented; that time is not estimated")
                    .filter(_ -> work.steps().contains(NoticeableStep.DEFRAGMENT));
        }
        Duration longest = absences.stream()
                .map(Absence::time)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        List<String> behind = absences.stream()
                .filter(Absence::needsDatabase)
                .map(Absence::host)
                .toList();
        String line = (absences.size() == 1 ? absences.getFirst().host() : "each member") + " is down for about "
                + (long) Math.ceil(longest.toMillis() / 1e3) + "s"
                + switch (work.interruption()) {
                    case RESTART -> "";
                    case REBOOT -> " plus its host's reboot";
                    case STOP -> " plus the time that the playbook leaves it stopped";
                };
        String lackSs = facts.members().stream()
                .filter(member -> work.restarted().contains(member.host())
                        && !member.restart().canCloseConnections())
                .map(ClusterFacts.Member::host)
                .collect(Collectors.joining(", "));
        if (facts.streams() > 0 && work.closesConnections() && !lackSs.isEmpty()) {
            line += "; 7s less if " + lackSs + " could close open watches with `ss -K`, from the package iproute2";
        }
        if (!behind.isEmpty()) {
            long bytes = facts.members().stream()
                    .mapToLong(ClusterFacts.Member::databaseBytes)
                    .max()
                    .orElse(0);
            line += "; longer if " + (behind.size() == absences.size() ? "it" : String.join(" or ", behind))
                    + " then needs the whole database (" + QuantityText.size(bytes)
                    + "), which is possible at this write rate";
        }
        return Optional.of(line);
    }

    private Optional<String> transfer() {
        if (!work.steps().contains(NoticeableStep.TRANSFER_LEADERSHIP)) {
            return Optional.empty();
        } else if (settings.holdClients()) {
            return Optional.of(
                    work.holdObstacle()
                            .map(why ->
                                    "the leadership transfer can fail writes, because clients cannot be held: " + why)
                            .orElse(
                                    "the clients' packets are held back during the leadership transfer, by an nftables rule on each host"));
        } else if (facts.entriesPerSecond() < BUSY_ENTRIES_PER_SECOND) {
            return Optional.empty();
        }
        return Optional.of("the leadership transfer can fail a few of the " + Math.round(facts.entriesPerSecond())
                + " writes a second, because etcd_hold_clients is off");
    }

    /** Formats an upper estimate, rounded up to a tenth of a second. */
    public static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1fs", Math.max(1, Math.ceil(time.toMillis() / 100.0)) / 10);
    }

    private Value.MapValue figures(ClientEstimate estimate) {
        ResultBuilder stalls = new ResultBuilder();
        for (Cause cause : Cause.values()) {
            if (estimate.stalls().containsKey(cause) && !estimate.unknown().contains(cause)) {
                stalls.put(
                        cause.name().toLowerCase(Locale.ROOT),
                        estimate.stall(cause).toMillis());
            }
        }
        ResultBuilder absences = new ResultBuilder();
        estimate.absences()
                .forEach(absence -> absences.put(absence.host(), absence.time().toMillis()));
        return new ResultBuilder()
                .put("max_stall_ms", estimate.limit().toMillis())
                .put("stalls_ms", stalls.fields())
                .put("absences_ms", absences.fields())
                .put(
                        "may_need_database",
                        estimate.absences().stream()
                                .filter(Absence::needsDatabase)
                                .map(Absence::host)
                                .toList())
                .put("overloaded_hosts", facts.overloadedHosts())
                .put("may_reach_quota", estimate.quotaReached().isPresent())
                .put("writes_per_second", Math.round(facts.entriesPerSecond()))
                .fields();
    }
}
