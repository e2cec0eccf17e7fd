package dev.rappel.e2e.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.host.DebianPackages;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The package managers take this build for an upgrade of a released one. */
@LabTest
@Tag("packages")
@Tag("slow")
final class PackageUpgradeIT {
    private static final String RELEASED = "a9644346";
    private static final Path PROJECT = Path.of("../..");

    @Test
    void apt_and_rpm_replace_the_released_package(@TempDir Path released) throws Exception {
        assumeTrue(
                LocalCommand.of("git", "cat-file", "-e", RELEASED).run().ok(),
                "this checkout lacks commit " + RELEASED);
        LocalCommand.of(
                        "sh",
                        "-ec",
                        "git archive \"$1\" | tar -xC \"$2\"; cd \"$2\"; ./mvnw -B -q package -Pfull -DskipTests -Dspotless.check.skip -pl dist -am",
                        "sh",
                        RELEASED,
                        released.toString())
                .in(PROJECT)
                .within(Duration.ofMinutes(30))
                .expect();
        String commit = LocalCommand.of("git", "rev-parse", "--short", "HEAD")
                .expect()
                .out()
                .strip();
        TestSite site = TestSite.up(LabName.of("upgrade"), 1, HostOptions.standard());
        try {
            LabHost host = site.hosts().getFirst();
            try (var step = ProgressListener.NO_OP.start("installing rpm")) {
                new DebianPackages("rpm", List.of("rpm")).install(host, step);
            }
            for (String type : List.of("deb", "rpm")) {
                host.script("cat >/srv/old." + type)
                        .input(packageOf(released, type))
                        .expect();
                host.script("cat >/srv/new." + type)
                        .input(packageOf(PROJECT, type))
                        .expect();
            }

            assertThat(host.script("apt-get install -qqy /srv/old.deb >&2 && rappel --version")
                            .expect()
                            .out())
                    .doesNotContain(commit);
            assertThat(host.script("apt-get install -qqy /srv/new.deb >&2 && rappel --version")
                            .expect()
                            .out())
                    .contains(commit);
            assertThat(host.exec("apt-get install -qqy /srv/old.deb").ok())
                    .as("downgrade with apt")
                    .isFalse();
            host.script("dpkg -P rappel").expect();

            assertThat(host.script("rpm -i /srv/old.rpm >&2 && rappel --version")
                            .expect()
                            .out())
                    .doesNotContain(commit);
            assertThat(host.script("rpm -U /srv/new.rpm >&2 && rappel --version")
                            .expect()
                            .out())
                    .contains(commit);
            assertThat(host.exec("rpm -U /srv/old.rpm").ok())
                    .as("downgrade with rpm")
                    .isFalse();
            assertThat(host.script("rpm -q rappel").expect().out()).hasLineCount(1);
        } finally {
            site.down();
        }
    }

    private static Path packageOf(Path project, String type) throws Exception {
        try (Stream<Path> files = Files.list(project.resolve("dist/target/packages"))) {
            return files.filter(file -> file.toString().endsWith("." + type))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
