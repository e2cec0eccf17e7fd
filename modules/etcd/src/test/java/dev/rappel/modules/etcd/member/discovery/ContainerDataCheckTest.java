package dev.rappel.modules.etcd.member.discovery;

import static dev.rappel.modules.etcd.member.discovery.ContainerStyles.DATA_MOUNT;
import static dev.rappel.modules.etcd.member.discovery.ContainerStyles.running;
import static dev.rappel.modules.etcd.member.discovery.ContainerStyles.unit;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.change.TestMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The restarts of a container that would lose the member's database or its WAL. */
final class ContainerDataCheckTest {
    private static final String DATA_DIR = "--data-dir /data";
    private static final String MOUNTED = unit("-v /var/lib/etcd:/data", DATA_DIR);

    private static String blocker(Member member) {
        return ContainerDataCheck.ofRestart(member).map(HostProblem::what).orElse("");
    }

    @Test
    void a_bind_mount_and_a_named_volume_outlive_the_container() {
        assertThat(blocker(running(MOUNTED, DATA_MOUNT))).isEmpty();
        assertThat(blocker(running(unit("-v /var/lib/etcd/:/data/", DATA_DIR), DATA_MOUNT)))
                .isEmpty();
        assertThat(blocker(running(unit("--volume=kv:/data", DATA_DIR), "container mount volume|kv|/data|/volumes/kv")))
                .isEmpty();
    }

    @Test
    void nothing_else_does_even_if_the_unit_has_a_mount_by_now() {
        assertThat(blocker(running(MOUNTED))).endsWith("member's data: /data in the container etcd is on no mount");
        assertThat(blocker(running(MOUNTED, "container mount bind||/dat|/var/lib/etcd")))
                .endsWith("on no mount");
        assertThat(blocker(running(MOUNTED, "container mount volume|" + "0a".repeat(32) + "|/data|/volumes/0a")))
                .endsWith("on an anonymous volume");
        assertThat(blocker(running(MOUNTED, "container mount tmpfs||/data|"))).endsWith("on a tmpfs");
    }

    @Test
    void the_wal_needs_a_mount_too() {
        assertThat(blocker(running(MOUNTED, DATA_MOUNT, "open_wal /wal"))).contains("member's WAL: /wal");
        assertThat(blocker(running(MOUNTED, DATA_MOUNT, "container mount tmpfs||/data/member/wal|")))
                .contains("member's WAL");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--name etcd                                  | --data-dir /data | would have /data on no bind mount",
                "-v /data                                     | --data-dir /data | would have /data on no bind mount",
                "-v /var/lib/etcd:/data:O                     | --data-dir /data | would have /data on no bind mount",
                "--mount type=tmpfs,dst=/data                 | --data-dir /data | would have /data on no bind mount",
                "-v /var/lib/etcd2:/data                      | --data-dir /data | would use /var/lib/etcd2",
                "-v etcd:/data                                | --data-dir /data | would use the volume etcd",
                "-v /var/lib/etcd:/data                       | --data-dir /etcd | would have /etcd on no bind mount",
                "-v /var/lib/etcd:/data --tmpfs /data/member  | --data-dir /data | would have /data on no bind mount",
                "-v /var/lib/etcd:/data      | --data-dir /data --wal-dir /wal   | would have /wal on no bind mount"
            })
    void the_next_container_must_mount_the_same_data(String options, String flags, String problem) {
        Member member = running(unit(options, flags), DATA_MOUNT);

        assertThat(blocker(member)).contains("is in /var/lib/etcd", problem);
        assertThat(ContainerDataCheck.loss(member)).isPresent();
        assertThat(member.supervisor().versionRefusal(member)).isPresent();
    }

    @Test
    void a_mount_that_cannot_be_read_from_the_files_counts_only_while_they_are_unchanged() {
        String script = "docker run -v $(cat /etc/where):/data " + ContainerStyles.IMAGE + " etcd --data-dir /data";
        Member unchanged = ContainerStyles.script(script);
        Member changed = ContainerStyles.script(script, "property NeedDaemonReload=yes");

        assertThat(blocker(unchanged)).isEmpty();
        assertThat(unchanged.supervisor().versionRefusal(unchanged)).isPresent();
        assertThat(blocker(changed)).contains("whether its next container would mount");
        assertThat(ContainerDataCheck.loss(changed))
                .as("the guard needs evidence")
                .isEmpty();
    }

    @Test
    void a_container_that_is_kept_loses_only_a_tmpfs() {
        String attached = TestMember.unit("[Service]\nExecStart=/usr/bin/docker start -a etcd\n");

        assertThat(blocker(running(attached))).isEmpty();
        assertThat(blocker(running("standalone yes"))).isEmpty();
        assertThat(blocker(running(attached, "container mount tmpfs||/data|"))).endsWith("on a tmpfs");
        assertThat(blocker(running(attached, "container auto_remove true"))).endsWith("on no mount");
        assertThat(blocker(running(
                        TestMember.unit("[Service]\nExecStartPre=/usr/bin/create\nExecStart=docker start -a etcd\n"))))
                .endsWith("on no mount");
    }

    @Test
    void a_container_that_nothing_would_create_again_is_not_stopped() {
        Member member = running("standalone yes", "container auto_remove true", DATA_MOUNT);

        assertThat(member.supervisor().refusal(member).orElseThrow().what()).contains("removed when it stops");
    }

    @Test
    void a_member_that_is_down_starts_only_on_a_lasting_mount() {
        assertThat(blocker(TestMember.of("container engine docker", MOUNTED))).isEmpty();
        assertThat(blocker(TestMember.of("container engine docker", unit("", DATA_DIR))))
                .contains("on no bind mount");
    }
}
