package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.modules.etcd.member.discovery.StaticPod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;

/**
 * Something that needs attention although the cluster may be healthy.
 *
 * @param members the affected members; empty if it concerns the cluster or the message names them
 */
record StatusWarning(Kind kind, List<String> members, String message, String remedy) {

    /** The cause of a warning. The names are part of the module's result. */
    enum Kind {
        DOWNGRADE,
        MIXED_VERSIONS,
        DUPLICATE_NAME,
        QUOTA,
        DISK_FULL,
        SLOW_DISK,
        CERTIFICATE,
        RESTART_PENDING,
        RESTART_UNSAFE,
        UNCHECKED,
        UNSUPPORTED_VERSION,
        FAULTY_RELEASE,
        CLIENT_URL,
        NOT_ENABLED,
        SLOW_START,
        CLIENT_REJECTED;

        /** Whether its remedy may have the operator change a member's options. */
        boolean editsOptions() {
            return this == DUPLICATE_NAME || this == CLIENT_URL || this == QUOTA;
        }

        String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    StatusWarning {
        members = List.copyOf(members);
    }

    /** Merges the warnings that differ only in their members, and sorts them by kind. */
    static List<StatusWarning> merged(List<StatusWarning> warnings) {
        SequencedMap<StatusWarning, List<String>> membersByWarning = new LinkedHashMap<>();
        for (StatusWarning warning : warnings) {
            membersByWarning
                    .computeIfAbsent(warning.about(List.of()), _ -> new ArrayList<>())
                    .addAll(warning.members);
        }
        return membersByWarning.entrySet().stream()
                .map(entry -> entry.getKey().about(entry.getValue()))
                .sorted(Comparator.comparing(StatusWarning::kind))
                .toList();
    }

    StatusWarning withCaution() {
        return new StatusWarning(kind, members, message, remedy + "; " + StaticPod.EDIT_CAUTION);
    }

    private StatusWarning about(List<String> names) {
        return new StatusWarning(kind, names, message, remedy);
    }
}
