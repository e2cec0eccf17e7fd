package dev.rappel.modules.etcd.member.mount;

import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.nio.file.Path;

/** Why a member may start without the files that one of its directories has now. */
public record MountFault(Kind kind, Path point, String directory) {
    public enum Kind {
        MEMORY,
        /** The member's unit pulls in a file system that is not mounted. */
        REQUIRED,
        /** Nothing mounts the directory's file system at boot. */
        MANUAL,
        OTHER_SOURCE,
        HIDDEN_BY_ENTRY,
        HIDDEN_BY_UNIT,
        /** The boot mounts it, but may start the member first. */
        NOT_AWAITED
    }

    /** Whether it follows from the configuration alone, which the operator may know better. */
    public boolean restsOnConfiguration() {
        return kind != Kind.MEMORY && kind != Kind.REQUIRED;
    }

    /** Whether the directory is beneath a file system that is normally mounted. */
    public boolean isUncovered() {
        return kind == Kind.HIDDEN_BY_ENTRY || kind == Kind.HIDDEN_BY_UNIT;
    }

    public HostProblem problem() {
        String lost = "after a reboot the member would start without its data in " + directory + ": ";
        String override = "; if the data is mounted at boot in another way, set etcd_assume_mounted=true";
        return switch (kind) {
            case MEMORY ->
                new HostProblem(
                        "the member's data is in memory (" + directory + ") and would be lost on reboot",
                        "move it to a disk first, or replace the member: etcd-replace-member.yml");
            case REQUIRED ->
                new HostProblem(
                        "starting the member would mount %s over its data in %s, because its unit requires that mount"
                                .formatted(point, directory),
                        "find out which of the two has the member's latest data. If it is that file system, mount it while the member is stopped; otherwise remove the /etc/fstab entry or the mount unit, or move the data there");
            case MANUAL ->
                new HostProblem(
                        lost + "neither /etc/fstab nor a mount unit mounts " + point + " at boot",
                        "add it to /etc/fstab" + override);
            case OTHER_SOURCE ->
                new HostProblem(
                        lost + "the source of " + point + " in /etc/fstab differs from the one mounted now",
                        "correct /etc/fstab" + override);
            case HIDDEN_BY_UNIT ->
                new HostProblem(
                        lost + "the mount unit for " + point + " is not active now and would hide the data",
                        "remove the unit, or move the data to that file system");
            case HIDDEN_BY_ENTRY ->
                new HostProblem(
                        lost + "the /etc/fstab entry for " + point + " is not mounted now and would hide the data",
                        "remove the entry, or move the data to that file system");
            case NOT_AWAITED ->
                new HostProblem(
                        "after a reboot the member may start before " + point
                                + " is mounted, because its /etc/fstab entry has nofail",
                        "add RequiresMountsFor=" + point + " to its unit");
        };
    }
}
