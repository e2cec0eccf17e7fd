package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import java.util.List;
import java.util.Optional;

/**
 * A running member's name and peers according to its own options, which may be out of date.
 *
 * @param peerUrls one URL for each other member in {@code initial-cluster}
 */
public record ConfiguredMember(String name, List<String> peerUrls) {
    public ConfiguredMember {
        peerUrls = List.copyOf(peerUrls);
    }

    /** Reads the options of the unit's process; empty if they are not readable. */
    public static Optional<ConfiguredMember> read(HostAccess host, String unit) throws Failure, InterruptedException {
        RunningMemberOptions options;
        try {
            options = RunningMemberOptions.of(host, unit);
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return Optional.empty();
        }
        String name = options.option("name").orElse("default");
        List<String> peerUrls =
                InitialCluster.peerUrls(options.option("initial-cluster").orElse("")).entrySet().stream()
                        .filter(member -> !member.getKey().equals(name))
                        .map(member -> member.getValue().getFirst())
                        .toList();
        return Optional.of(new ConfiguredMember(name, peerUrls));
    }
}
