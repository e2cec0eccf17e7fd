package dev.rappel.modules.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.ansible.modules.packages.AnsiblePackageArguments;
import dev.rappel.ansible.modules.packages.DnfArguments;
import dev.rappel.ansible.modules.packages.DnfModule;
import dev.rappel.ansible.modules.packages.PackageManager;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ForwardingHost;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.RelocatedHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
class AptModuleTest {
    @TempDir
    private Path directory;

    private final AptModule apt = new AptModule();
    private RelocatedHost host;

    @BeforeEach
    void debian() throws Exception {
        host = new RelocatedHost(directory);
        Files.createDirectories(directory.resolve("apt/lists"));
        Files.createDirectories(directory.resolve("dpkg"));
        Files.writeString(directory.resolve("dpkg/status"), "");
        Files.writeString(directory.resolve("apt/lists/main_Packages"), "");
        Files.writeString(
                directory.resolve("apt/extended_states"), "Package: lib\nArchitecture: amd64\nAuto-Installed: 1\n");
        host.tool("id", "echo 0");
        host.tool("dpkg", "echo amd64");
        host.tool("apt-cache", "echo 'db | 1.0 | main'");
        host.tool("apt-mark", ": > HERE/apt/extended_states");
        host.tool("systemctl", "echo db.service loaded active");
        host.tool("dpkg-query", """
            [ "$1" != -L ] || exec echo /lib/systemd/system/db.service
            echo 'package db amd64 installed 1.0'
            echo 'package lib amd64 installed 1.0'
            echo 'package old all config-files 1.0'
            """);
        host.tool("apt-get", """
            echo "$*" >> HERE/calls
            case " $* " in
            *" -s "*" db "*) echo 'Inst db [1.0] (2.0 main [amd64])' ;;
            *" -s "*" tool "*) echo 'Inst tool (1.0 main [all])' ;;
            *" -s "*) echo 'E: Unable to locate package' >&2; exit 100 ;;
            *" install "*) HERE/policy-rc.d; echo "policy $?" ;;
            esac
            """);
    }

    private static ModuleCall<AptArguments> call(String yaml) {
        return Arguments.call(AptArguments.class, yaml);
    }

    private List<Act> acts(String yaml) throws Exception {
        return Rounds.diff(host, apt, call(yaml)) instanceof Change.Some<AptState> some ? some.acts() : List.of();
    }

    private List<String> targets(String yaml) throws Exception {
        return AptRequest.of(call(yaml).args(), DpkgDatabase.read(host.run(DpkgDatabase.query(List.of()))))
                .targets();
    }

    @Test
    void doesNotStartAptIfDpkgCanAnswer() throws Exception {
        assertThat(acts("{name: [db, 'db:amd64', db=1.0], cache_valid_time: 3600}"))
                .isEmpty();
        assertThat(acts("{name: [old, tool, db=2.0], state: absent}")).isEmpty();
        assertThat(directory.resolve("calls")).doesNotExist();
    }

    @Test
    void passesOnlyPackagesThatMayChange() throws Exception {
        assertThat(targets("{name: [db, tool, old, lib=1.*]}")).containsExactly("tool", "old", "lib=1.*");
        assertThat(targets("{name: [db, tool], state: latest, only_upgrade: true}"))
                .containsExactly("db");
        assertThat(targets("{name: ['?l*', 'li*'], state: absent}")).containsExactly("lib");
        assertThat(targets("{name: ['?l*'], state: absent, purge: true}")).containsExactly("old");
    }

    @Test
    void marksAnInstalledPackageWithoutReportingAChange() throws Exception {
        Rounds.Round<AptState> round = Rounds.run(host, apt, call("{name: [lib]}"));
        assertThat(round.acts()).extracting(Act::subject).containsExactly("package marks");
        assertThat(round.result().fields()).containsEntry("changed", new Value.Bool(false));
    }

    @Test
    void anUpgradeDisruptsThePackagesService() throws Exception {
        assertThat(acts("{name: [db], state: latest}").getFirst().effects(Disruption.class))
                .containsExactly(new Disruption(new Disruption.Unit("db.service"), Disruption.Extent.UNKNOWN));
    }

    @Test
    void downloadsMissingListsUnlessTheTaskForbidsIt() throws Exception {
        Files.delete(directory.resolve("apt/lists/main_Packages"));
        assertThat(acts("{name: [tool]}")).extracting(Act::subject).containsExactly("package lists", "packages");
        assertThat(acts("{name: [tool], update_cache: false}"))
                .extracting(Act::subject)
                .containsExactly("packages");
    }

    @Test
    void anEarlierTaskMayProvideAnUnknownPackage() throws Exception {
        assertThat(Rounds.diff(host, apt, call("{name: [unknown]}")))
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        blocked -> assertThat(blocked.lifted()).isEqualTo(Change.Lifted.BY_ACTS));
    }

    @Test
    void predictsThatAnEarlierTaskInstallsThePackage() throws Exception {
        ModuleCall<AptArguments> call = call("{name: [tool]}");
        AptState predicted = apt.predict(Rounds.observe(host, apt, call), call, acts("{name: [tool]}"));
        assertThat(apt.diff(predicted, call)).isInstanceOf(Change.None.class);
    }

    @Test
    void restoresTheHostsPolicy() throws Exception {
        Files.writeString(directory.resolve("policy-rc.d"), "the host's own");
        Rounds.Round<AptState> round = Rounds.run(host, apt, call("{name: [tool], policy_rc_d: 101}"));
        assertThat(round.result().fields()).containsEntry("stdout", new Value.Text("policy 101\n"));
        assertThat(directory.resolve("policy-rc.d")).hasContent("the host's own");
        assertThat(directory.resolve("calls")).content().contains("Dpkg::Options::=--force-confold");
    }

    @Test
    void aRollbackDoesNotPurge() throws Exception {
        Undo.Steps undo =
                (Undo.Steps) Rounds.run(host, apt, call("{name: [tool]}")).undo();
        assertThat(((Step.Run) undo.steps().getLast()).script().parameters()).endsWith(new Value.Text("-tool=1.0"));
    }

    @Test
    void refusesTheArgumentsOfAnotherPackageManager() {
        assertThatThrownBy(
                        () -> Rounds.observe(host, new DnfModule(), Arguments.call(DnfArguments.class, "{name: [db]}")))
                .isInstanceOf(Failure.class);
        AnsiblePackageArguments args = Arguments.of(AnsiblePackageArguments.class, "{name: [db], enablerepo: [epel]}");
        assertThat(args.mismatch(PackageManager.APT)).isPresent();
        assertThat(args.mismatch(PackageManager.DNF)).isEmpty();
    }

    @Test
    void passesRepositoryOptionsToDnf() throws Exception {
        Files.delete(directory.resolve("dpkg/status"));
        host.tool("rpm", "exit 1");
        host.tool("dnf", "echo \"$*\" >> HERE/calls");
        Rounds.observe(
                host,
                new DnfModule(),
                Arguments.call(DnfArguments.class, "{name: [db], enablerepo: [epel], disablerepo: ['*']}"));
        assertThat(directory.resolve("calls")).content().contains("install db --disablerepo=* --enablerepo=epel");
    }

    @Test
    void failsIfTheCandidateIsOlderThanTheMinimumVersion() throws Exception {
        host.tool("dpkg", """
     [ "$1" = --compare-versions ] || exec echo amd64
     [ "${2%.*}" -ge "${4%.*}" ]
     """);
        assertThat(acts("{name: ['db>=2.0']}")).hasSize(1);
        assertThat(Rounds.diff(host, apt, call("{name: ['db>=3.0']}"))).isInstanceOf(Change.Blocked.class);
        host.tool("apt-get", "echo 'db is already the newest version'");
        assertThat(Rounds.diff(host, apt, call("{name: ['db>=2.0']}"))).isInstanceOf(Change.Blocked.class);
    }

    private HostAccess planning() {
        return new ForwardingHost(host) {
            @Override
            public boolean isPlanning() {
                return true;
            }
        };
    }

    @Test
    void aPlanWaitsForAnUnreachableMirrorOnce() throws Exception {
        host.tool("apt-get", """
            case $http_proxy/$* in /*update) echo update >> HERE/calls; echo 'E: Failed to fetch' >&2; exit 100 ;; esac
            echo 'Inst tool (1.0 main [all])'
            """);

        for (String name : List.of("tool", "other")) {
            assertThat(Rounds.diff(planning(), apt, call("{name: [%s], update_cache: true}".formatted(name))))
                    .isInstanceOfSatisfying(Change.Blocked.class, blocked -> {
                        assertThat(blocked.why()).isEqualTo("Failed to fetch");
                        assertThat(blocked.help()).contains("repositories");
                    });
        }
        assertThat(directory.resolve("calls")).hasContent("update");
        for (String task :
                List.of("{name: [tool]}", "{name: [tool], update_cache: true, environment: {http_proxy: p}}")) {
            assertThat(Rounds.diff(planning(), apt, call(task))).isInstanceOf(Change.Some.class);
        }

        var _ = acts("{name: [tool], update_cache: true, update_cache_retries: 2, update_cache_retry_max_delay: 0}");
        assertThat(directory.resolve("calls")).content().as("a run retries").hasLineCount(3);
    }
}
