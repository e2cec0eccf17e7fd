package dev.rappel.e2e.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.Launcher;
import dev.rappel.e2e.etcd.starts.StartLab;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows both guides to a downgrade, with a lab as the production cluster. The first ends with the rollback, so the
 * second starts from the same version.
 */
@LabTest
@Tag("commands")
@Tag("slow")
final class DowngradeGuidesIT {
    private static final String LAB = LabName.of("guide");
    private static final String TWIN = LabName.of("guide-twin");
    private static final String BUNDLED = "downgrade.md";
    private static final String OWN = "own-playbook.md";
    private static final String TO_34 = "\n## From 3.5 to 3.4\n";

    @TempDir
    private Path directory;

    @BeforeEach
    @AfterEach
    void removeLabs() throws Exception {
        Launcher.run("lab", "down", "--name", TWIN);
        Launcher.run("lab", "down", "--name", LAB);
    }

    @Test
    void the_guides_downgrade_from_37_to_36() throws Exception {
        prepare("3.7.5", new EtcdVersion(3, 6, 18)).follow(upTo(BUNDLED, TO_34) + upTo(OWN, TO_34));
    }

    @Test
    void the_guides_downgrade_from_35_to_34() throws Exception {
        StartLab.assume34IsAvailable();
        prepare("3.5.37", ReleaseStore.LAST_34).follow(from(BUNDLED, TO_34) + upTo(OWN, "\n## 2. ") + from(OWN, TO_34));
    }

    /** Starts the cluster, and provides the three files that the guides ask for. */
    private GuideRunner prepare(String current, EtcdVersion target) throws Exception {
        LocalCommand.Result up = Launcher.run("lab", "up", "--name", LAB, "--tls", "--etcd", current);
        assertThat(up.status()).as(up.out() + up.err()).isZero();
        Files.copy(
                CacheDirectory.ofThisUser().labs().resolve(LAB).resolve("inventory.yml"),
                directory.resolve("hosts.yml"));
        Path archive = ReleaseStore.ofThisUser()
                .get(target, ReleaseArch.current(), ProgressListener.NO_OP)
                .archive();
        for (Path file : List.of(archive, archive.resolveSibling("SHA256SUMS"))) {
            Files.copy(file, directory.resolve(file.getFileName()));
        }
        return new GuideRunner(directory, DowngradeGuidesIT::unattended);
    }

    /** Approves each plan, and gives the twin its own name and a load that leaves CPU time for two clusters. */
    private static String unattended(String commands) {
        return commands.replaceAll("rappel (run|resume)", "$0 --yes")
                .replace("rappel rehearse", "rappel rehearse --rate 10 --watches 0 --name " + TWIN);
    }

    private static String upTo(String guide, String heading) throws IOException {
        String page = GuideRunner.read(guide);
        return page.substring(0, page.indexOf(heading));
    }

    private static String from(String guide, String heading) throws IOException {
        String page = GuideRunner.read(guide);
        return page.substring(page.indexOf(heading));
    }
}
