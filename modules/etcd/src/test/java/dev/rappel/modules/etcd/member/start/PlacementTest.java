package dev.rappel.modules.etcd.member.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.testkit.LocalHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class PlacementTest {

    @TempDir
    private Path root;

    private static List<String> obstacles(Placement placement) throws Exception {
        return obstacles(
                placement, PathFacts.query(placement.directories(), List.of()).output(new LocalHost()));
    }

    private static List<String> obstacles(Placement placement, String facts) {
        return placement.obstacles(PathFacts.parse(facts)).stream()
                .map(obstacle -> obstacle.problem().what())
                .toList();
    }

    @Test
    void directories_that_are_missing_or_empty_take_a_member() throws Exception {
        Path wal = Files.createDirectory(root.resolve("fast disk"));

        assertThat(obstacles(Placement.ofNewMember(root + "/a/b", wal + "/", 1)))
                .isEmpty();
    }

    @Test
    void only_a_restore_can_use_a_linked_wal_directory() throws Exception {
        String link = Files.createSymbolicLink(root.resolve("the wal"), Files.createDirectory(root.resolve("disk")))
                .toString();

        assertThat(obstacles(Placement.ofNewMember(root + "/data", link, 1)))
                .containsExactly(link + " is a symbolic link, but etcd replaces its WAL directory");
        assertThat(obstacles(Placement.ofRestore(root + "/data", link, 1))).isEmpty();
    }

    @Test
    void a_new_member_must_not_delete_other_files() throws Exception {
        Path notes = Files.createFile(Files.createDirectory(root.resolve("wal")).resolve("notes"));
        var _ = Files.createFile(root.resolve("wal/0.tmp"));

        assertThat(obstacles(Placement.ofNewMember(root + "/data", root + "/wal", 1)))
                .containsExactly("etcd would delete " + notes + ", with all else in its WAL directory");
    }

    @Test
    void a_file_is_no_directory_but_systemd_may_create_the_target_of_a_link() throws Exception {
        Path file = Files.createFile(root.resolve("file"));
        Path link = Files.createSymbolicLink(root.resolve("data"), root.resolve("private/data"));

        assertThat(obstacles(Placement.ofRestore(file + "/etcd", "", 1))).containsExactly(file + " is not a directory");
        assertThat(obstacles(Placement.ofNewMember(link.toString(), "", 1))).isEmpty();
        Path blocked = Files.createSymbolicLink(root.resolve("blocked"), file.resolve("etcd"));
        assertThat(obstacles(Placement.ofRestore(blocked.toString(), "", 1)))
                .containsExactly(file + " is not a directory");
    }

    @Test
    void the_data_and_the_wal_count_together_on_one_disk() {
        Placement placement = Placement.ofRestore("/data", "/fast/wal", 100_000_000);
        String disk = "mount:/\t200000000 rw /\n";

        assertThat(obstacles(placement, disk)).singleElement().asString().contains("free at /data");
        assertThat(obstacles(placement, disk + "path:/fast\tdrwx------ a a\nmount:/fast\t128000000 rw /fast"))
                .isEmpty();
        assertThat(obstacles(placement.withoutSpace(), disk)).isEmpty();
    }
}
