package dev.rappel.e2e.etcd.installations;

import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.starts.StartLab;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.LabTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every installation of 3.5 is downgraded to 3.4 and back. It has its own shard, to stay within an hour. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("installations")
@Tag("slow")
final class Installations34IT {
    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    @AfterAll
    static void removeUnits() throws Exception {
        Installation.remove(site);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.rappel.e2e.etcd.installations.Traits#selected")
    void the_downgrade_and_its_rollback_work(Traits traits) throws Exception {
        StartLab.assume34IsAvailable();
        Installation installation = Installation.healthy(site, traits, Playbook34.OLD);

        installation.run(
                "etcd-downgrade-3.5-to-3.4",
                "-e",
                "etcd_archive=" + site.release(ReleaseStore.LAST_34).archive());
        installation.assertServes(ReleaseStore.LAST_34);
        installation.run("etcd-back-to-3.5");
        installation.assertServes(Playbook34.OLD);
    }
}
