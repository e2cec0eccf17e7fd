package dev.rappel.modules.etcd.job.creation;

import dev.rappel.modules.etcd.access.survey.Majority;
import dev.rappel.modules.etcd.format.config.BootstrapFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides which members of a failed creation start again with empty data. Performs no I/O. */
final class ResetRules {
    /** @param configured the member names in its {@code initial-cluster} */
    record Evidence(CreationRules.Host host, WalHistory history, Set<String> configured) {}

    private ResetRules() {}

    /** Returns the started members that can lose their data without losing a write or a vote that still counts. */
    static List<Evidence> resettable(List<Evidence> all) {
        List<Evidence> started =
                all.stream().filter(each -> each.host().hasStarted()).toList();
        if (all.stream().anyMatch(each -> each.host().foreign().isPresent())
                || !started.stream().allMatch(member -> hasMajority(member, all))) {
            return List.of();
        } else if (isUnused(all)) {
            return started;
        }
        // A majority of new members could form a second cluster.
        List<Evidence> joined = all.stream()
                .filter(each -> each.history().hasJoined() && each.host().hasData())
                .toList();
        return CreationRules.decide(all.stream().map(Evidence::host).toList()) instanceof CreationRules.Refused
                ? List.of()
                : started.stream()
                        .filter(member -> !member.history().hasJoined() && hasMajority(member, joined))
                        .toList();
    }

    /**
     * Returns the hosts to reset. Members that run with the requested files are still forming their cluster.
     *
     * @param outdated the hosts whose files differ from the requested ones
     */
    static List<String> toReset(List<Evidence> all, Set<String> outdated) {
        List<Evidence> resettable = resettable(all);
        List<Evidence> failed = resettable.stream()
                .filter(each -> outdated.contains(each.host().name())
                        || !each.host().runs()
                        || each.history() == WalHistory.EMPTY)
                .toList();
        return (!failed.isEmpty() && isUnused(all) ? resettable : failed)
                .stream().map(each -> each.host().name()).toList();
    }

    private static boolean isUnused(List<Evidence> all) {
        return all.stream().noneMatch(each -> each.history() == WalHistory.USED);
    }

    /** Whether the hosts include a majority of this member's cluster, one of which has each committed write. */
    private static boolean hasMajority(Evidence member, List<Evidence> hosts) {
        Optional<String> token = member.host().bootstrap().map(BootstrapFile::token);
        long witnesses = hosts.stream()
                .map(Evidence::host)
                .filter(host -> member.configured().contains(host.name())
                        && host.bootstrap().map(BootstrapFile::token).equals(token))
                .count();
        return token.isPresent()
                && Majority.isReached(witnesses, member.configured().size());
    }
}
