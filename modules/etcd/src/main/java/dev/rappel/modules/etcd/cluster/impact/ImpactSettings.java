package dev.rappel.modules.etcd.cluster.impact;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The variables that say how far a run goes to spare the clients. They apply to every task and to the guard.
 *
 * @param maxStall the longest stall to accept; by default the election timeout
 * @param shortenWal whether the members may be made to write a raft snapshot before a downgrade is enabled
 * @param holdClients whether the clients' packets are held back during a leadership transfer
 * @param leaderHosts the hosts that a transfer prefers; empty for any
 */
public record ImpactSettings(
        @DefaultFromVariable("etcd_max_stall") Optional<Duration> maxStall,

        @DefaultFromVariable("etcd_shorten_wal") @DefaultValue("true")
        boolean shortenWal,

        @DefaultFromVariable("etcd_hold_clients") @DefaultValue("true")
        boolean holdClients,

        @DefaultFromVariable("etcd_leader_hosts") @DefaultValue("[]")
        List<String> leaderHosts) {
    /** The kernel ends a hold after this time. It rounds up to its tick, which is at most 10 ms. */
    public static final Duration MAX_HOLD = Duration.ofMillis(490);

    public static final ImpactSettings DEFAULTS = new ImpactSettings(Optional.empty(), true, true, List.of());

    public static ImpactSettings of(ModuleCall<?> call) throws Failure {
        return call.variables().read(ImpactSettings.class);
    }

    /** Returns the longest stall for which etcd's own hash is preferred. By default that is a heartbeat. */
    public Duration negligibleStall() {
        return maxStall.orElse(Duration.ofMillis(100));
    }

    /** Returns the longest acceptable stall for a cluster of these members. */
    public Duration limit(List<MemberTuning> members) {
        return maxStall.orElseGet(() -> members.stream()
                .map(MemberTuning::electionTimeout)
                .min(Comparator.naturalOrder())
                .orElse(MemberTuning.DEFAULTS.electionTimeout()));
    }
}
