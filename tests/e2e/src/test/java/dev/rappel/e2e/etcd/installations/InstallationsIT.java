package dev.rappel.e2e.etcd.installations;

import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.restore.RecoveryIT;
import dev.rappel.shards.Seed;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every installation that serves is called healthy, and each job on it works or is refused in the plan. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("installations")
final class InstallationsIT {
    private static final int IN_CI = 1;

    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    @AfterAll
    static void removeUnits() throws Exception {
        Installation.remove(site);
    }

    static List<Traits> few() {
        return Seed.sample(
                IN_CI,
                Traits.pairwise(Seed.value()).stream()
                        .filter(traits -> !traits.has(Trait.NEIGHBOUR, "members"))
                        .toList());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("few")
    void a_sample_is_downgraded_to_3_6_and_back(Traits traits) throws Exception {
        downgradeAndReturn(Installation.healthy(site, traits, TestSite.OLD));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.rappel.e2e.etcd.installations.Traits#selected")
    @Tag("slow")
    void on_3_7_every_job_works(Traits traits) throws Exception {
        Installation installation = Installation.healthy(site, traits, TestSite.OLD);
        downgradeAndReturn(installation);

        installation.run("etcd-rolling-restart", "-e", "etcd_restart_all=true");
        installation.run("etcd-clean-up");
        installation.assertServes(TestSite.OLD);

        // That of the downgrade. The rollback has taken one of 3.6, which 3.7 does not restore.
        Path snapshot = RecoveryIT.snapshot(installation.roll().directory());
        installation.stopMembers();
        installation.nameUnit();
        installation.run("etcd-restore", "-e", "etcd_snapshot=" + snapshot);
        installation.assertServes(TestSite.OLD);
    }

    private static void downgradeAndReturn(Installation installation) throws Exception {
        installation.run(
                TestRoll.DOWN,
                "-e",
                "etcd_archive=" + site.release(TestSite.NEW).archive());
        installation.assertServes(TestSite.NEW);
        installation.run(TestRoll.CANCEL);
        installation.assertServes(TestSite.OLD);
    }
}
