package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.TestSite.OLD;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Every blocker of a downgrade to 3.6 is reported at once, before anything is changed. */
@LabTest
@Tag("versions")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
final class Refused37IT {
    private static final String DATA = "/var/lib/etcd";

    /** Enough for two WAL files, each preallocated at 64 MiB. */
    private static final long DISK = 200L << 20;

    private static final long LEFT = 2L << 20;

    /** Installs a package that claims the etcd binary without replacing it. */
    private static final String PACKAGED = """
        mkdir -p /tmp/p/DEBIAN
        printf '%s\\n' 'Package: etcd-server' 'Version: 3.7.5-1' 'Architecture: all' \
          'Maintainer: Nobody <nobody@example.org>' 'Description: etcd' > /tmp/p/DEBIAN/control
        dpkg-deb --build /tmp/p /tmp/p.deb && dpkg -i /tmp/p.deb
        echo /usr/local/bin/etcd >> /var/lib/dpkg/info/etcd-server.list
        """;

    private static TestSite site;
    private static TestRoll three;

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("refused37"), 4, HostOptions.standard().withSmallDisk(DATA, DISK));
        three = site.cluster(ClusterSpec.of(3, OLD).tls(TlsMode.mutual(KeyFormat.PKCS8)));
    }

    @AfterAll
    static void down() throws Exception {
        if (site != null) {
            site.down();
        }
    }

    @Test
    @Order(1)
    void two_minors_in_one_step_with_a_release_for_another_architecture() throws Exception {
        Path archive = Arm64Release.of("3.5.37", three.directory());
        String output = refused(three, "-e", "etcd_target=3.5.37", "-e", "etcd_archive=" + archive);
        assertThat(output)
                .contains("the cluster: from 3.7 to 3.5 is more than one minor version")
                .contains("change to 3.6 first");
        assertThat(output).contains("etcd1, etcd2, etcd3: its architecture is x86_64, but the release is for aarch64");
        assertThat(output).contains("use the release for amd64");
    }

    @Test
    @Order(1)
    void a_host_of_another_architecture_until_it_has_its_own_archive() throws Exception {
        Path releases = Files.createDirectory(three.directory().resolve("mixed"));
        Path amd64 = site.release(TestSite.NEW).archive();
        Files.createSymbolicLink(releases.resolve(amd64.getFileName()), amd64);
        String[] directory = {"-e", "etcd_target=3.6", "-e", "etcd_archives=" + releases};
        Path playbook = Command.PLAYBOOKS.resolve("etcd-change-version.yml");
        three.host("etcd3").exec("""
    echo aarch64 > /run/arch; mount --bind /run/arch /proc/sys/kernel/arch
    echo '/bin/uname "$@" | sed s/x86_64/aarch64/' > /usr/local/bin/uname; chmod 755 /usr/local/bin/uname
    """);
        try {
            assertThat(refused(three)).contains("etcd3: its architecture is aarch64");
            Path arm64 = Arm64Release.of("3.6.18", releases);
            for (LocalCommand.Result plan :
                    List.of(three.rappel("plan", playbook, directory), planWith(amd64, arm64))) {
                assertThat(plan.status()).as(plan.out() + plan.err()).isZero();
                assertThat(plan.out()).contains("linux-amd64.tar.gz", "linux-arm64.tar.gz");
            }
            assertThat(planWith(amd64, Arm64Release.of("3.6.17", releases)).out())
                    .contains("different versions");
        } finally {
            three.host("etcd3").exec("umount /proc/sys/kernel/arch; rm /usr/local/bin/uname");
        }
    }

    private static LocalCommand.Result planWith(Path archive, Path ofThirdHost) throws Exception {
        Path variables = three.written(
                "archives.yml",
                "etcd: {vars: {etcd_archive: '%s'}, hosts: {etcd3: {etcd_archive: '%s'}}}"
                        .formatted(archive, three.directory().relativize(ofThirdHost)));
        return new Command(three.directory())
                .run(List.of(
                        "plan",
                        Command.PLAYBOOKS.resolve(TestRoll.DOWN).toString(),
                        "-i",
                        three.inventory().toString(),
                        "-i",
                        variables.toString()));
    }

    @Test
    @Order(1)
    void sudo_with_noexec_until_the_user_is_exempt() throws Exception {
        LabHost host = three.host("etcd3");
        String exemption = "Defaults:ops !noexec";
        String test = "sudo -n -u root /bin/sh -c id";
        host.exec("echo 'Defaults noexec' > /etc/sudoers.d/noexec");
        try {
            assertThat(three.plan().err()).contains(exemption, test);
            assertThat(host.ssh(test).run().ok()).isFalse();
            host.exec("echo \"$1\" >> /etc/sudoers.d/noexec", exemption);
            assertThat(host.ssh(test).run().ok()).isTrue();
        } finally {
            host.exec("rm /etc/sudoers.d/noexec");
        }
    }

    @Test
    @Order(1)
    void a_member_that_is_down() throws Exception {
        LabHost host = three.host("etcd3");
        host.exec("systemctl stop etcd");
        try {
            assertThat(refused(three)).contains("etcd3: etcd is not running").contains("systemctl status etcd");
        } finally {
            host.exec("systemctl start etcd");
        }
    }

    @Test
    @Order(1)
    void a_member_whose_host_is_not_in_the_inventory() throws Exception {
        String output = refused(three.withInventoryOf("etcd1", "etcd2"));
        assertThat(output)
                .containsPattern("member etcd3 \\([0-9a-f]+, https://.*:2380\\): not on any host of this" + " play")
                .contains("add its host to the inventory group");
    }

    @Test
    @Order(1)
    void a_disk_without_space_for_the_database() throws Exception {
        grow(three, "etcd2");
        try {
            assertThat(refused(three))
                    .containsPattern("etcd2: only [12] MiB free at /var/lib/etcd, and the database size is")
                    .contains("2.5 times the database size");
        } finally {
            HostFaults.undo(three.host("etcd2"), new HostFault.FillDisk(DATA, LEFT));
        }
    }

    @Test
    @Order(1)
    void binaries_that_are_packaged_wrapped_in_a_script_or_read_only() throws Exception {
        three.host("etcd1").exec(PACKAGED);
        three.host("etcd2").exec("""
            mount --bind /usr/local/bin /usr/local/bin
            mount -o remount,ro,bind /usr/local/bin
            """);
        three.host("etcd3").exec("""
            mv /usr/local/bin/etcd /srv/member
            printf '#!/bin/sh\nexec /srv/member "$@"\n' > /usr/local/bin/etcd
            chmod 755 /usr/local/bin/etcd
            systemctl restart etcd
            """);
        try {
            String output = refused(three);
            assertThat(output)
                    .contains("/usr/local/bin/etcd belongs to the package etcd-server, whose"
                            + " next upgrade would overwrite it")
                    .contains("apt-mark hold etcd-server")
                    .contains("etcd2: cannot write to /usr/local/bin")
                    .contains("etcd3: etcd.service does not start an etcd binary")
                    .doesNotContain("belongs to the package etcd-client");
            three.host("etcd1").exec("apt-mark hold etcd-server");
            assertThat(refused(three)).doesNotContain("belongs to the package");
        } finally {
            three.host("etcd1").exec(": > /var/lib/dpkg/info/etcd-server.list; dpkg --purge --force-hold etcd-server");
            three.host("etcd2").exec("umount /usr/local/bin");
            three.host("etcd3").exec("mv /srv/member /usr/local/bin/etcd; systemctl restart etcd");
        }
    }

    /** A cluster with a learner, a stopped voter and an exhausted quota. */
    @Test
    @Order(2)
    void seven_blockers_are_reported_together_each_with_its_remedy() throws Exception {
        TestRoll four = site.cluster(ClusterSpec.of(3, OLD)
                .tls(TlsMode.mutual(KeyFormat.PKCS8))
                .withLearner()
                .flag("quota-backend-bytes", String.valueOf(2L << 20)));
        useUpSpace(four);
        HostFaults.inject(four.host("etcd2"), new HostFault.FillDisk(DATA, LEFT));
        four.host("etcd3").exec("systemctl stop etcd");
        Path archive = Arm64Release.of("3.5.31", four.directory());

        String output = refused(four, "-e", "etcd_target=3.5.31", "-e", "etcd_archive=" + archive);

        assertThat(output)
                .contains("problems were found, and nothing was changed:")
                .contains("etcd3: etcd is not running")
                .contains("alarm NOSPACE")
                .contains("the cluster: from 3.7 to 3.5 is more than one minor version")
                .contains("3.5.31 is too old a patch of 3.5")
                .contains("etcd4 is a learner")
                .contains(": its architecture is x86_64, but the release is for aarch64")
                .containsPattern("etcd2: only [12] MiB free at /var/lib/etcd")
                .doesNotContain("not supported for learner");
        assertThat(output)
                .contains("check: systemctl status etcd")
                .contains("disarm the alarm: etcd-defrag.yml")
                .contains("change to 3.6 first")
                .contains("use 3.5.32 or newer")
                .contains("promote or remove it first: etcdctl member promote ")
                .contains("use the release for amd64")
                .contains("2.5 times the database size");
    }

    /** Asserts that the run is refused and changes nothing, and returns its output. */
    private static String refused(TestRoll roll, String... arguments) throws Exception {
        String before = roll.untouched();
        List<String> all = new ArrayList<>(List.of("-y"));
        all.addAll(Arrays.asList(arguments));
        LocalCommand.Result run =
                roll.rappel("run", Command.PLAYBOOKS.resolve(TestRoll.DOWN), all.toArray(String[]::new));
        assertThat(run.status()).as(run.out() + run.err()).isEqualTo(REFUSED);
        assertThat(roll.untouched()).isEqualTo(before);
        return run.out() + run.err();
    }

    /** Grows the database beyond the free space on this host's disk. */
    private static void grow(TestRoll roll, String host) throws Exception {
        for (int i = 0; i < 12; i++) {
            put(roll, i);
        }
        HostFaults.inject(roll.host(host), new HostFault.FillDisk(DATA, LEFT));
    }

    private static void useUpSpace(TestRoll roll) throws Exception {
        int i = 0;
        while (put(roll, i++)) {
            assertThat(i).as("values of 120 kB until there is an alarm").isLessThan(100);
        }
        assertThat(roll.cluster().etcdctl("alarm", "list").out()).contains("NOSPACE");
    }

    private static boolean put(TestRoll roll, int i) throws Exception {
        return roll.cluster().etcdctl("put", "large/" + i, "x".repeat(120_000)).ok();
    }
}
