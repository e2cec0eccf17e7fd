package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.PendingChange;

/** What a module can change of the things on which a member's start depends. */
enum ChangeReach {
    NOTHING,

    /** One member's files or process. The acts of these etcd modules say how. */
    MEMBER,

    CLUSTER,

    UNITS,

    /** Any file but the configuration that an operator has written. */
    PACKAGES,

    SPACE,

    CERTIFICATES,

    ACCOUNTS,

    /** Any other etcd module, whose acts do not show all that it changes. */
    ANYTHING,

    /** What its acts name, if they are predictable. */
    ACTS;

    static ChangeReach of(PendingChange change) {
        return switch (change.module().replace("ansible.builtin.", "")) {
            case "etcd.leader",
                    "etcd.snapshot",
                    "etcd.availability",
                    "etcd.compare",
                    "etcd.priority",
                    "etcd.traffic",
                    "etcd.issue_certificates",
                    "etcd.stop",
                    "fetch",
                    "pause",
                    "wait_for" -> NOTHING;
            case "etcd.options",
                    "etcd.config",
                    "etcd.binary",
                    "etcd.start",
                    "etcd.reboot",
                    "etcd.expired_ca_restart",
                    "etcd.bootstrap" -> MEMBER;
            case "etcd.downgrade",
                    "etcd.raft_snapshot",
                    "etcd.compaction",
                    "etcd.space_alarm",
                    "etcd.corrupt_alarm",
                    "http",
                    "uri" -> CLUSTER;
            case "systemd", "systemd_service", "service", "reboot" -> UNITS;
            case "package", "apt", "dnf", "dnf5", "yum" -> PACKAGES;
            case "user", "group" -> ACCOUNTS;
            case "etcd.defrag", "etcd.clean_up" -> SPACE;
            case "etcd.certificate_files", "etcd.add_certificates" -> CERTIFICATES;
            default -> change.module().startsWith("etcd.") ? ANYTHING : ACTS;
        };
    }
}
