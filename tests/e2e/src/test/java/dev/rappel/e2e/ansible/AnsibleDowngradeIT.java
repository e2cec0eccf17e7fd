package dev.rappel.e2e.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.starts.StartLab;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.host.DebianPackages;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the manual's Ansible playbook for both downgrades, with ansible-core and with Rappel. */
@LabTest
@Tag("commands")
@Tag("slow")
final class AnsibleDowngradeIT {
    private static TestSite site;

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("ansible-downgrade"), 3, HostOptions.standard());
        try (var step = ProgressListener.NO_OP.start("installing Python")) {
            for (LabHost host : site.hosts()) {
                new DebianPackages("python3", List.of("python3")).install(host, step);
            }
        }
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    /** Half of all IDs do not fit in a signed 64-bit number, and the playbook reads those of all members. */
    private static TestRoll clusterWithLargeId(EtcdVersion version) throws Exception {
        while (true) {
            TestRoll roll = site.cluster(ClusterSpec.of(3, version));
            for (String host : roll.hosts()) {
                if (Long.parseUnsignedLong(roll.memberId(host), 16) < 0) {
                    roll.lead(host);
                    return roll;
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"3.6, rappel", "3.6, ansible", "3.4, rappel", "3.4, ansible"})
    void every_member_reaches_the_target(String target, String program) throws Exception {
        boolean to34 = target.equals("3.4");
        if (to34) {
            StartLab.assume34IsAvailable();
        }
        EtcdVersion version = to34 ? ReleaseStore.LAST_34 : new EtcdVersion(3, 6, 18);
        TestRoll roll = clusterWithLargeId(to34 ? new EtcdVersion(3, 5, 37) : new EtcdVersion(3, 7, 5));
        String page = Files.readString(Command.PLAYBOOKS.resolveSibling("docs/guides/ansible-downgrade.md"));
        Path playbook = roll.written("downgrade.yml", page.split("```(yaml)?\n", -1)[1]);
        Path archive = ReleaseStore.ofThisUser()
                .get(version, ReleaseArch.current(), ProgressListener.NO_OP)
                .archive();
        List<String> arguments = List.of(
                playbook.toString(),
                "-i",
                roll.inventory().toString(),
                "-e",
                "target=" + target,
                "-e",
                "etcd_archive=" + archive);

        LocalCommand.Result result = program.equals("rappel")
                ? new Command(roll.directory())
                        .run(Stream.concat(Stream.of("run", "--ansible", "--yes"), arguments.stream())
                                .toList())
                : AnsibleCore.install().playbook(roll.directory(), arguments);

        assertThat(result.status()).as(result.out() + result.err()).isZero();
        roll.assertAllOn(version.toString());
    }

    @Test
    void unpacking_an_older_minor_version_is_blocked_unless_the_downgrade_is_enabled() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, new EtcdVersion(3, 7, 5)));
        Path archive = ReleaseStore.ofThisUser()
                .get(new EtcdVersion(3, 6, 18), ReleaseArch.current(), ProgressListener.NO_OP)
                .archive();
        Path playbook = roll.written("unpack.yml", """
                - hosts: etcd
                  become: true
                  gather_facts: false
                  serial: 1
                  tasks:
                    - service: {name: etcd, state: stopped}
                    - unarchive: {src: "%s", dest: /usr/local/bin, extra_opts: [--strip-components=1]}
                    - service: {name: etcd, state: started}
                """.formatted(archive));

        LocalCommand.Result plan = new Command(roll.directory())
                .run(List.of(
                        "plan",
                        "--ansible",
                        playbook.toString(),
                        "-i",
                        roll.inventory().toString()));

        assertThat(plan.status()).as(plan.out() + plan.err()).isEqualTo(4);
        assertThat(plan.out()).contains("3.7.5 → 3.6.18", "the downgrade is not enabled");
    }
}
