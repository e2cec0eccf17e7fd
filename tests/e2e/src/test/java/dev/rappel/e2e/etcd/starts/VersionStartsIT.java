package dev.rappel.e2e.etcd.starts;

import static dev.rappel.e2e.etcd.starts.Play.RESTART;
import static dev.rappel.e2e.etcd.starts.Play.setOption;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A start into another minor version gets the conditions of that step, whichever task causes it. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
final class VersionStartsIT {
    private static final EtcdVersion V3_5 = Playbook34.OLD;
    private static final EtcdVersion V3_6 = TestSite.NEW;
    private static final EtcdVersion V3_7 = TestSite.OLD;

    private final TestSite site;

    VersionStartsIT(TestSite site) {
        this.site = site;
    }

    private StartLab cluster(int members, EtcdVersion version) throws Exception {
        return new StartLab(site.cluster(StartLab.spec(members, version)));
    }

    private String installTask(EtcdVersion version) throws Exception {
        return "etcd.binary: {version: %s, archive: %s}"
                .formatted(version, site.release(version).archive());
    }

    /** Replaces etcd1's binary without a restart, as another tool would. */
    private void replaceBinary(StartLab lab, EtcdVersion version) throws Exception {
        site.host("etcd1").put(site.release(version).etcd(), "/srv/binary", "0755", "root");
        lab.exec("mv /srv/binary /usr/local/bin/etcd");
    }

    @Test
    void a_downgrade_must_be_enabled() throws Exception {
        Play play = Play.of("etcd.stop: {}", installTask(V3_6), RESTART);
        HarmfulStart start = new HarmfulStart("version", "a downgrade", "", play, "exits_with '3.7.0.* not supported'");

        assertThat(cluster(1, V3_7).assertPrevented(start)).contains("3.7.5 → 3.6.18", "downgrade");
    }

    @Test
    void a_minor_version_cannot_be_skipped() throws Exception {
        // The raft snapshots keep 3.7 from reading the WAL entries of 3.5, which is another check's harm.
        StartLab lab = new StartLab(site.cluster(StartLab.spec(3, V3_5).flag("snapshot-count", "1")));
        replaceBinary(lab, TestSite.EARLY_37);
        Play play = Play.of(RESTART).with("-l", "etcd1");

        String hazards = lab.assertBlocked(play).hazards("version");
        String waived = lab.run(play.with("--accept", hazards)).expect(0);

        // 3.7 starts, but cannot read the entry with which a member of 3.5 announces itself.
        lab.exec("etcd2", "stop; start");
        lab.exec("exits_with 'invalid wire-format'");
        assertThat(waived).contains("3.5.37 → 3.7.1");
    }

    @Test
    void etcd_3_4_needs_the_compatibility_option() throws Exception {
        StartLab.assume34IsAvailable();
        StartLab lab = cluster(1, V3_5);
        replaceBinary(lab, ReleaseStore.LAST_34);

        lab.assertPrevented(new HarmfulStart(
                "version", "3.5 to 3.4", "", Play.of(RESTART), "exits_with 'lower than determined cluster version'"));
    }

    @Test
    void v2_keys_block_a_start_of_3_6() throws Exception {
        StartLab lab = new StartLab(site.cluster(StartLab.spec(1, V3_5).flag("enable-v2", "true")));

        lab.assertPrevented(new HarmfulStart(
                "v2-data",
                "a v2 key",
                "curl -fsS -XPUT http://127.0.0.1:2379/v2/keys/network -d value=x",
                Play.of(installTask(V3_6), setOption("ENABLE_V2", "false"), RESTART),
                "exits_with 'disallowed.* v2'"));
    }

    @Test
    void wal_entries_of_3_5_block_a_start_of_3_7_1() throws Exception {
        StartLab lab = cluster(1, V3_5);
        replaceBinary(lab, V3_6);
        lab.exec("stop; start");
        lab.roll().storageIs("3.6.0");
        Play play = Play.of("etcd.config: {to: 3.7.1}", installTask(TestSite.EARLY_37), "etcd.start: {}");

        lab.assertPrevented(
                new HarmfulStart("wal-entries", "no raft snapshot", "", play, "exits_with 'invalid wire-format'"));
    }

    @Test
    void authentication_blocks_a_start_of_3_4() throws Exception {
        StartLab.assume34IsAvailable();
        StartLab lab = cluster(3, V3_5);
        replaceBinary(lab, ReleaseStore.LAST_34);
        String peer = "--endpoints=" + site.host("etcd2").address() + ":2379";
        Play play = Play.of(setOption("NEXT_CLUSTER_VERSION_COMPATIBLE", "true"), RESTART)
                .with("-e", "etcd_auth_user=root", "-e", "etcd_auth_password=s3cret-pw");

        lab.assertPrevented(new HarmfulStart(
                "access-control",
                "a password that is set through 3.5 is empty on 3.4",
                "ctl user add root:s3cret-pw; ctl user grant-role root root; ctl auth enable",
                play,
                "ctl " + peer + " --user root:s3cret-pw user add ann:her-pw; retry accepts_empty_password ann"));
    }

    @Test
    void an_old_patch_is_a_hazard_and_rappel_takes_the_snapshot_that_the_playbook_lacks() throws Exception {
        StartLab lab = cluster(1, V3_6);
        Path backups = lab.roll().directory().resolve("first");
        Play play = Play.of(installTask(TestSite.EARLY_37), RESTART).with("-e", "etcd_backups=" + backups);

        assertThat(lab.assertBlocked(play).output())
                .contains("3.7.4", "--accept etcd-old-patch", "Rappel saves a snapshot");
        String output = lab.run(play.with("--accept", "etcd-old-patch")).expect(0);

        lab.roll().assertAllOn("3.7.1");
        assertThat(snapshots(backups)).singleElement().satisfies(file -> {
            assertThat(output).contains("3.6.18 → 3.7.1", "Snapshot before etcd 3.7: " + file);
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        });
    }

    @Test
    void the_database_of_a_stopped_single_member_is_copied_instead() throws Exception {
        StartLab lab = cluster(1, V3_5);
        site.host("etcd1").put(site.release(V3_6).etcd(), "/srv/binary", "0755", "root");
        Path backups = lab.roll().directory().resolve("copied");
        Play play = Play.of(
                "systemd: {name: etcd, state: stopped}",
                "command: install /srv/binary /usr/local/bin/etcd",
                "systemd: {name: etcd, state: started}");

        assertThat(lab.run(play.with("-e", "etcd_backups=" + backups)).expect(0))
                .contains("a copy of the database on etcd1");

        assertThat(snapshots(backups)).hasSize(1);
    }

    @Test
    void a_downgrade_and_its_undo_take_one_snapshot_each() throws Exception {
        StartLab lab = cluster(1, V3_7);
        Path backups = lab.roll().directory().resolve("both");
        Play play = Play.of(
                "etcd.downgrade: {target: '3.6'}",
                "etcd.config: {to: '3.6'}",
                "etcd.binary: {version: '3.6', archive: '%s'}"
                        .formatted(site.release(V3_6).archive()),
                "etcd.start: {}",
                "etcd.downgrade: {target: '3.6', state: finished}");

        assertThat(lab.run(play.with("-e", "etcd_backups=" + backups)).expect(0))
                .containsSubsequence("Snapshot before etcd 3.6", "off → enabled");
        assertThat(snapshots(backups)).hasSize(1);
        assertThat(lab.rappel("undo", "-y").expect(0))
                .contains("Snapshot before etcd 3.7")
                .doesNotContain("has gained content");

        assertThat(snapshots(backups)).hasSize(2);
        lab.roll().assertAllOn("3.7.5");
    }

    private static List<Path> snapshots(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".db")).toList();
        }
    }

    @Test
    void an_upgrade_like_that_of_kubespray_passes() throws Exception {
        StartLab lab = cluster(3, V3_5);
        for (String host : lab.roll().hosts()) {
            lab.roll().written(host + ".j2", lab.exec(host, "sed '1s/v3.*/v{{ release }}/' /etc/etcd.env") + "\n");
            site.host(host).put(site.release(V3_6).etcd(), "/srv/binary", "0755", "root");
        }
        Play play = Play.ansible(
                "copy: {src: /srv/binary, dest: /usr/local/bin/etcd, mode: '0755', remote_src: true}, notify: restart",
                "template: {src: '{{ inventory_hostname }}.j2', dest: /etc/etcd.env}, notify: restart",
                "service: {name: etcd, state: started, enabled: true}");

        lab.run(play.handler(RESTART).with("-e", "release=" + V3_6)).expect(0);

        lab.roll().assertAllOn("3.6.18");
        lab.execOnAll("serves kept");
    }
}
