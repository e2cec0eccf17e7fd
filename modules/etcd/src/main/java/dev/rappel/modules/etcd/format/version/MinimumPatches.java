package dev.rappel.modules.etcd.format.version;

/**
 * The lowest patch releases for which a step between two minor versions is safe, per direction,
 * from etcd's upgrade and downgrade guides (etcd.io/docs: v3.5 to v3.7).
 *
 * @param members the lowest patch that every member must run beforehand
 * @param target the lowest patch to install; a rollback may restore a previous binary of any patch
 * @param fault the defect of older targets
 */
public record MinimumPatches(int members, int target, String fault) {
    private static final MinimumPatches NONE = new MinimumPatches(0, 0, "");

    /**
     * Returns the minimum patch releases for a step. If the minor versions are not adjacent, as in a patch update,
     * only the minimum for the target applies. It is taken from the step that leads to the target version.
     */
    public static MinimumPatches of(MinorVersion from, MinorVersion to) {
        if (from.isNextTo(to)) {
            return EtcdVersions.STEPS.getOrDefault(from + " to " + to, NONE);
        }
        MinorVersion before = to.compareTo(from) > 0 ? new MinorVersion(to.major(), to.minor() - 1) : to.next();
        MinimumPatches last = EtcdVersions.STEPS.getOrDefault(before + " to " + to, NONE);
        return new MinimumPatches(0, last.target, last.fault);
    }
}
