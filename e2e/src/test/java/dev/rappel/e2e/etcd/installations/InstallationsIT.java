package dev.rappel.e2e.etcd.installations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.starts.StartLab;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.shards.Seed;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every installation that serves is called healthy, and each job on it works or is refused in the plan. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("installations")
final class InstallationsIT {
    private static final int IN_CI = 2;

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

    /** {@code -Dinstallations=0,5} selects some by their position. */
    static List<Named<Traits>> pairs() {
        List<Traits> all = Traits.pairwise(Seed.value());
        List<String> selected =
                List.of(System.getProperty("installations", "all").split(","));
        return IntStream.range(0, all.size())
                .filter(position -> selected.contains("all") || selected.contains(String.valueOf(position)))
                .mapToObj(position -> Named.of(position + ": " + all.get(position), all.get(position)))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("few")
    void a_sample_is_downgraded_to_3_6_and_back(Traits traits) throws Exception {
        downgradeAndReturn(healthy(traits, TestSite.OLD));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pairs")
    @Tag("slow")
    void on_3_7_every_job_works(Traits traits) throws Exception {
        Installation installation = healthy(traits, TestSite.OLD);
        downgradeAndReturn(installation);

        installation.run("etcd-rolling-restart", "-e", "etcd_restart_all=true");
        installation.run("etcd-clean-up");
        installation.assertServes(TestSite.OLD);

        Path snapshot;
        try (Stream<Path> files = Files.walk(installation.roll().directory().resolve("backups"))) {
            snapshot = files.filter(file -> file.toString().endsWith(".db"))
                    .findFirst()
                    .orElseThrow();
        }
        installation.stopMembers();
        installation.nameUnit();
        installation.run("etcd-restore", "-e", "etcd_snapshot=" + snapshot);
        installation.assertServes(TestSite.OLD);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pairs")
    @Tag("slow")
    void on_3_5_the_downgrade_and_its_rollback_work(Traits traits) throws Exception {
        StartLab.assume34IsAvailable();
        Installation installation = healthy(traits, Playbook34.OLD);

        installation.run(
                "etcd-downgrade-3.5-to-3.4",
                "-e",
                "etcd_archive=" + site.release(ReleaseStore.LAST_34).archive());
        installation.assertServes(ReleaseStore.LAST_34);
        installation.run("etcd-back-to-3.5");
        installation.assertServes(Playbook34.OLD);
    }

    private static Installation healthy(Traits traits, EtcdVersion version) throws Exception {
        Installation installation = Installation.create(site, traits, version);
        assertThat(installation.run("etcd-health"))
                .as(traits.toString())
                .doesNotContain("do not restart", "differently from systemd");
        return installation;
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
