package dev.rappel.modules.etcd.version;

import java.util.Map;

/**
 * The lowest patch releases for which a step between two minor versions is safe, per direction,
 * from etcd's upgrade and downgrade guides (etcd.io/docs: v3.5 to v3.7).
 *
 * @param members the lowest patch that every member must run beforehand
 * @param target the lowest patch to install; a rollback may restore a previous binary of any patch
 * @param fault the defect of older targets
 */
public record MinimumPatches(int members, int target, String fault) {
    private static final String NO_UPGRADE_PATH = "upgrading from it is not supported";
    private static final MinimumPatches NONE = new MinimumPatches(0, 0, "");

    private static final Map<String, MinimumPatches> ALL = Map.of(
            "3.7 to 3.6", new MinimumPatches(0, 11, NO_UPGRADE_PATH),
            "3.6 to 3.5", new MinimumPatches(0, 32, NO_UPGRADE_PATH),
            "3.5 to 3.4", new MinimumPatches(3, 32, "it cannot downgrade a 3.5 cluster"),
            "3.4 to 3.5", new MinimumPatches(0, 32, NO_UPGRADE_PATH),
            "3.5 to 3.6", new MinimumPatches(32, 11, NO_UPGRADE_PATH),
            "3.6 to 3.7", new MinimumPatches(11, 4, "it crashes on log entries written by 3.5 members"));

    /**
     * Returns the minimum patch releases for a step. If the minor versions are not adjacent, as in a patch update,
     * only the minimum for the target applies. It is taken from the step that leads to the target version.
     */
    public static MinimumPatches of(MinorVersion from, MinorVersion to) {
        if (from.isNextTo(to)) {
            return ALL.getOrDefault(from + " to " + to, NONE);
        }
        MinorVersion before = to.compareTo(from) > 0 ? new MinorVersion(to.major(), to.minor() - 1) : to.next();
        MinimumPatches last = ALL.getOrDefault(before + " to " + to, NONE);
        return new MinimumPatches(0, last.target, last.fault);
    }
}
