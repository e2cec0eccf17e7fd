package dev.rappel.modules.etcd.version;

import dev.rappel.engine.value.VersionNumber;
import java.util.Map;

/** A defect of etcd that later patch releases have fixed. */
public enum EtcdFix {
    /** Before it, a start may hand the plain connections of a shared port to the TLS server (etcd-io/etcd#15517). */
    SHARED_PORT(Map.of(4L, 25, 5L, 8)),

    /** Before it, an update of a learner's peer URL makes it a voter (etcd-io/etcd#21736). No 3.4 release has it. */
    LEARNER_UPDATE(Map.of(4L, Integer.MAX_VALUE, 5L, 31, 6L, 12));

    /** The first patch with the fix, for each minor version of etcd 3 that began without it. */
    @SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable
    private final Map<Long, Integer> firstPatches;

    EtcdFix(Map<Long, Integer> firstPatches) {
        this.firstPatches = firstPatches;
    }

    public boolean isMissingIn(VersionNumber release) {
        return release.major() == 3 && release.patch() < firstPatches.getOrDefault(release.minor(), 0);
    }
}
