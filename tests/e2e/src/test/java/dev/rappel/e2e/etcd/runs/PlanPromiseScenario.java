package dev.rappel.e2e.etcd.runs;

import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.release.EtcdVersion;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A job for a cluster that is not as the lab has built it.
 *
 * @param formatted whether an empty disk has a mount point that belongs to root, instead of no directory
 * @param earlySnapshot whether the snapshot is older than the oddities
 */
record PlanPromiseScenario(
        Job job, ClusterSpec spec, Set<Oddity> oddities, Damage damage, boolean formatted, boolean earlySnapshot) {
    enum Job {
        RESTORE,
        REPLACE,
        OPTIONS,
        VERSION
    }

    /** What a healthy cluster can have. */
    enum Oddity {
        MOVED_MEMBERS,
        DUPLICATE_NAMES,
        DYNAMIC_USER,
        NO_UNIT
    }

    /** What has happened to the last member, unless the name says otherwise. */
    enum Damage {
        NONE,
        STOPPED,
        CRASHING,
        EMPTY_DISK,
        ALL_STOPPED,
        ALL_DISKS_EMPTY,
        /** All members but the first have lost their disks. */
        LOST_MAJORITY
    }

    private static final List<EtcdVersion> VERSIONS = List.of(new EtcdVersion(3, 5, 37), TestSite.NEW, TestSite.OLD);

    static PlanPromiseScenario of(long seed) throws Failure {
        SplittableRandom random = new SplittableRandom(seed);
        Job job = pick(
                random,
                List.of(Job.RESTORE, Job.RESTORE, Job.RESTORE, Job.REPLACE, Job.REPLACE, Job.OPTIONS, Job.VERSION));
        ConfigStyle style = pick(random, List.of(ConfigStyle.values()));
        int members = job != Job.REPLACE && random.nextInt(6) == 0 ? 1 : 3;
        ClusterSpec spec = ClusterSpec.of(members, job == Job.VERSION ? TestSite.OLD : pick(random, VERSIONS))
                .style(style);
        if (random.nextInt(4) == 0) {
            spec = spec.tls(TlsMode.mutual(KeyFormat.PKCS8));
        }
        if (random.nextInt(3) == 0) {
            spec = spec.withSeparateWal();
        }
        Set<Oddity> oddities = EnumSet.noneOf(Oddity.class);
        for (Oddity oddity : Oddity.values()) {
            int percent = switch (oddity) {
                case MOVED_MEMBERS -> 40;
                case DUPLICATE_NAMES -> members > 1 ? 20 : 0;
                case DYNAMIC_USER -> style.isContainerized() ? 0 : 35;
                case NO_UNIT -> style == ConfigStyle.DOCKER ? 50 : 0;
            };
            if (random.nextInt(100) < percent) {
                oddities.add(oddity);
            }
        }
        // Most damage blocks a roll, which shows less than a roll that runs.
        List<Damage> likely = switch (job) {
            case RESTORE -> List.of(Damage.values());
            case REPLACE -> List.of(Damage.NONE, Damage.STOPPED, Damage.CRASHING, Damage.EMPTY_DISK);
            case OPTIONS, VERSION -> List.of(Damage.NONE);
        };
        Damage damage = pick(random, random.nextInt(4) == 0 ? List.of(Damage.values()) : likely);
        return new PlanPromiseScenario(job, spec, oddities, damage, random.nextBoolean(), random.nextBoolean());
    }

    private static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean hasQuorum() {
        return damage == Damage.NONE || (spec.members() > 1 && damage.compareTo(Damage.EMPTY_DISK) <= 0);
    }

    boolean destroysData() {
        return damage != Damage.NONE && damage != Damage.STOPPED && damage != Damage.ALL_STOPPED;
    }

    boolean needsBackup() {
        return destroysData() && (damage == Damage.ALL_DISKS_EMPTY || spec.members() == 1);
    }

    /** Whether there is damage, and nothing that the manual leaves to a person. */
    boolean isRepairable() {
        boolean joinsInContainer =
                hasQuorum() && (spec.style() == ConfigStyle.DOCKER || spec.style() == ConfigStyle.PODMAN);
        return damage != Damage.NONE
                && (job == Job.RESTORE || !needsBackup())
                && !(destroysData() && (joinsInContainer || oddities.contains(Oddity.DUPLICATE_NAMES)));
    }

    /** Whether a blocked plan keeps the promise. */
    boolean mayBeBlocked() {
        if (job == Job.RESTORE) {
            return oddities.contains(Oddity.DUPLICATE_NAMES);
        }
        // The manual refuses a join in a container, and the roll of a single member is an outage.
        boolean documented = spec.members() == 1
                || (job == Job.REPLACE && (spec.style() == ConfigStyle.DOCKER || spec.style() == ConfigStyle.PODMAN));
        return documented || !oddities.isEmpty() || damage != Damage.NONE;
    }

    @Override
    public String toString() {
        return "%s of %d on %s, %s%s%s, %s, %s"
                .formatted(
                        job,
                        spec.members(),
                        spec.version(),
                        spec.style(),
                        spec.tls() instanceof TlsMode.Mutual ? " with TLS" : "",
                        spec.separateWal() ? " and a separate WAL" : "",
                        oddities,
                        damage);
    }
}
