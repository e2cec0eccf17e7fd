package dev.rappel.e2e.commands;

import dev.rappel.e2e.Launcher;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the guides that start a lab themselves. */
@LabTest
@Tag("commands")
final class TutorialIT {
    private static final String LAB = LabName.of("tutorial");

    @TempDir
    private Path directory;

    @BeforeEach
    @AfterEach
    void removeLab() throws Exception {
        Launcher.run("lab", "down", "--name", LAB);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tutorial.md", "etcd-create.md"})
    void every_step_does_what_the_page_says(String page) throws Exception {
        new GuideRunner(directory, TutorialIT::withOwnLab).follow(GuideRunner.read(page));
    }

    /** Points the commands at the test's own lab, so that a reader's is left alone. */
    private static String withOwnLab(String commands) {
        return commands.replaceAll("(--name |/rappel/lab/)\\w+", "$1" + LAB)
                .replace(
                        "~/.cache/rappel",
                        CacheDirectory.ofThisUser().labs().resolveSibling("").toString());
    }
}
