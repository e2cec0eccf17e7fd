package dev.rappel.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
final class PackageReleaseTest {
    @Test
    void each_commit_has_a_higher_release_and_its_archive_has_its_time(@TempDir Path project) throws Exception {
        String commit =
                "echo $$ >> file; git add file; GIT_COMMITTER_DATE=2027-01-05T04:31:07Z git -c user.name=a -c user.email=a@localhost commit -qm a";
        LocalCommand.of("sh", "-ec", "git init -q; " + commit).in(project).expect();
        assertThat(PackageRelease.of(project)).isEqualTo("20270105043107.1");

        LocalCommand.of(
                        "sh",
                        "-ec",
                        commit
                                + "; git archive --prefix=source/ HEAD | tar -x; mkdir source/target; touch source/target/built")
                .in(project)
                .expect();

        assertThat(PackageRelease.of(project)).isEqualTo("20270105043107.2");
        assertThat(Files.exists(project.resolve("source/file"))).isTrue();
        assertThat(PackageRelease.of(project.resolve("source"))).isEqualTo("20270105043107.0");
    }
}
