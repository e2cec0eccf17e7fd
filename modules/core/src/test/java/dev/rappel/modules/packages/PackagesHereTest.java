package dev.rappel.modules.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ForwardingHost;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script for packages, with tools of the test's own that only take notes. */
@Tag("shell")
class PackagesHereTest {
    @TempDir
    private Path directory;

    private final PackageModule packages = new PackageModule();

    /** This machine, but for its packages; root, as far as the script can tell. */
    private final LocalHost host = new LocalHost() {
        @Override
        public ScriptResult run(Script script) throws InterruptedException {
            SequencedMap<String, Value> environment = new LinkedHashMap<>(script.environment());
            environment.put("PATH", new Value.Text(directory.resolve("bin") + ":/usr/bin:/bin"));
            return super.run(new Script(
                    script.text().replace("/var/lib/", directory + "/").replace("/var/cache/", directory + "/"),
                    script.parameters(),
                    environment,
                    script.deadline()));
        }
    };

    @BeforeEach
    void debian() throws Exception {
        Files.createDirectories(directory.resolve("dpkg"));
        Files.writeString(directory.resolve("dpkg/status"), "");
        Files.createDirectories(directory.resolve("apt/lists/partial"));
        tool("id", "echo 0");
        tool("apt-cache", "");
        tool("dpkg-query", "cat HERE/state 2>/dev/null");
        tool("apt-get", """
            echo "$*" >> HERE/asked
            case " $* " in
            *" -s "*" install "*) echo 'Inst tool (1.0 lab [all])' ;;
            *" -s "*" remove "*) echo 'Purg tool' ;;
            *" install "*) echo installed 1.0 > HERE/state ;;
            *" remove "*) rm HERE/state ;;
            esac
            """);
    }

    private void tool(String name, String text) throws Exception {
        Path file = directory.resolve("bin").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + text.replace("HERE", directory.toString()) + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void age(Duration age) throws Exception {
        FileTime then = FileTime.from(Instant.now().minus(age));
        Files.setLastModifiedTime(directory.resolve("apt/lists/partial"), then);
        Files.setLastModifiedTime(directory.resolve("apt/lists"), then);
    }

    private static ModuleCall<PackageArguments> call(String yaml) {
        return Arguments.call(PackageArguments.class, yaml);
    }

    private List<String> asked() throws Exception {
        return Files.readAllLines(directory.resolve("asked"));
    }

    @Test
    void sources_are_asked_only_where_the_answer_is_old() throws Exception {
        ModuleCall<PackageArguments> hourly = call("{name: [tool], cache_valid_time: 3600}");

        Rounds.diff(host, packages, hourly);
        assertThat(asked()).hasSize(1).allMatch(line -> line.endsWith(" install tool"));

        age(Duration.ofHours(2));
        Rounds.diff(host, packages, hourly);
        assertThat(asked()).hasSize(3).element(1).asString().endsWith(" update");
    }

    @Test
    void recommended_packages_are_left_out_of_the_plan_and_of_the_change() throws Exception {
        Rounds.run(host, packages, call("{name: [tool], install_recommends: false}"));

        assertThat(asked()).hasSize(2).allMatch(line -> line.contains("--no-install-recommends install tool"));
    }

    @Test
    void a_plan_goes_through_the_proxy_too() throws Exception {
        tool("apt-get", "echo \"$http_proxy\" >> HERE/asked; echo 'Inst tool (1.0 lab [all])'");
        Change<PackagePlan> change = Rounds.diff(host, packages, call("{name: [tool], environment: {http_proxy: p}}"));
        assertThat(change).isInstanceOf(Change.Some.class);
        assertThat(asked()).containsExactly("p");
    }

    @Test
    void configuration_that_a_removed_package_has_left_is_purged() throws Exception {
        Files.writeString(directory.resolve("state"), "config-files");
        assertThat(Rounds.diff(host, packages, call("{name: [tool], state: absent}")))
                .isInstanceOf(Change.None.class);

        var round = Rounds.run(host, packages, call("{name: [tool], state: absent, purge: true}"));

        assertThat(round.acts().getFirst().description()).isEqualTo("tool (configuration)");
        assertThat(round.undo()).isInstanceOf(Undo.Impossible.class);
        assertThat(asked()).last().asString().contains("--purge remove tool");
    }

    @Test
    void without_a_package_only_the_sources_are_asked() throws Exception {
        age(Duration.ofHours(2));
        Rounds.run(host, packages, call("{name: [], update_cache: true}"));
        assertThat(asked()).containsExactly("-q update");
        assertThat(Rounds.diff(host, packages, call("{name: [], cache_valid_time: 3600}")))
                .isInstanceOf(Change.None.class);
    }

    @Test
    void other_tools_than_apt_are_told_to_ask_the_sources_too() throws Exception {
        Files.delete(directory.resolve("dpkg/status"));
        tool("dnf", "echo \"$*\" >> HERE/asked");
        Rounds.run(host, packages, call("{name: [], update_cache: true}"));
        assertThat(asked()).containsExactly("-q --refresh makecache");
        assertThat(Rounds.diff(host, packages, call("{name: [], cache_valid_time: 3600}")))
                .isInstanceOf(Change.None.class);
    }

    @Test
    void a_name_that_is_empty_is_a_mistake() {
        assertThatThrownBy(() -> call("{name: ['']}")).hasStackTraceContaining("at least one package");
    }

    @Test
    void an_empty_list_asks_for_nothing() throws Exception {
        assertThat(Rounds.diff(host, packages, call("{name: [], state: latest}")))
                .isInstanceOf(Change.None.class);
    }

    private static final String SHIPPED_FILES = "printf '%s\\n"
            + "' /usr/bin/tool /lib/systemd/system/tool@.service /lib/systemd/system/idle.service"
            + " /etc/init.d/legacy";

    private Act plannedWithActiveUnits(String yaml) throws Exception {
        tool("systemctl", "printf '%s loaded active running x\\n' tool@1.service legacy.service other.service");
        return ((Change.Some<PackagePlan>) Rounds.diff(host, packages, call(yaml)))
                .acts()
                .getFirst();
    }

    private static List<Disruption> ofShippedUnits(Disruption.Extent extent) {
        return Stream.of("legacy.service", "tool@1.service")
                .map(unit -> new Disruption(new Disruption.Unit(unit), extent))
                .toList();
    }

    @Test
    void an_upgrade_or_removal_by_apt_declares_the_active_units_of_the_package() throws Exception {
        tool("dpkg-query", "if [ \"$1\" = -L ]; then " + SHIPPED_FILES + "; else echo installed 1.0; fi");
        tool("apt-get", "echo 'Inst tool [1.0] (2.0 lab [all])'");
        Act upgrade = plannedWithActiveUnits("{name: ['*'], state: latest}");
        assertThat(upgrade.effects(Disruption.class)).isEqualTo(ofShippedUnits(Disruption.Extent.UNKNOWN));
        assertThat(upgrade.description()).contains("may restart tool@1.service");

        tool("apt-get", "echo 'Remv tool [1.0]'");
        assertThat(plannedWithActiveUnits("{name: [tool], state: absent}").effects(Disruption.class))
                .isEqualTo(ofShippedUnits(Disruption.Extent.LASTING));
    }

    @Test
    void an_upgrade_by_dnf_declares_the_active_units_of_the_package() throws Exception {
        Files.delete(directory.resolve("dpkg/status"));
        tool("rpm", "if [ \"$1\" = -ql ]; then " + SHIPPED_FILES + "; else echo rpm tool 1.0-1; fi");
        tool("dnf", "printf 'Upgrading:\\n tool noarch 2.0-1 lab 1 k\\n'");
        assertThat(plannedWithActiveUnits("{name: ['*'], state: latest}").effects(Disruption.class))
                .isEqualTo(ofShippedUnits(Disruption.Extent.UNKNOWN));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "     replacing  tool-1.x.noarch 1.0-1.el9",
                "   replacing next noarch 1.0-1 lab 1.0 KiB\n   replacing tool-1.x noarch 0:1.0-1.el9 lab 1.0 KiB"
            })
    void a_package_that_dnf_obsoletes_is_removed_and_its_units_stop(String replacing) throws Exception {
        Files.delete(directory.resolve("dpkg/status"));
        tool("rpm", "case \"$*\" in '-ql tool-1.x') " + SHIPPED_FILES + " ;; *) echo rpm next 1.0-1 ;; esac");
        tool("dnf", "printf 'Upgrading:\\n next noarch 2.0-1 lab 1 k\\n" + replacing + "\\n'");

        Act act = plannedWithActiveUnits("{name: ['*'], state: latest}");

        assertThat(act.description().lines())
                .startsWith("next 1.0-1 → 2.0-1", "tool-1.x 1.0-1.el9 → removed", "stops legacy.service");
        assertThat(act.effects(Disruption.class)).isEqualTo(ofShippedUnits(Disruption.Extent.LASTING));
    }

    @Test
    void a_new_package_disrupts_nothing() throws Exception {
        assertThat(plannedWithActiveUnits("{name: [tool]}").disrupts()).isFalse();
    }

    @Test
    void a_transaction_that_yum_3_declines_is_a_plan() throws Exception {
        Files.delete(directory.resolve("dpkg/status"));
        tool("rpm", "exit 1");
        tool("yum", "printf 'Installing:\\n tool noarch 2.0-1 lab 1 k\\nExiting on user Command\\n'; exit 1");
        assertThat(plannedWithActiveUnits("{name: [tool]}").description()).isEqualTo("tool 2.0-1");
    }

    @Test
    void the_error_of_a_skipped_repository_neither_fails_the_plan_nor_hides_another() throws Exception {
        Files.delete(directory.resolve("dpkg/status"));
        tool("rpm", "[ \"$3\" = installed ]");
        tool("dnf", """
            echo "Error: Failed to download metadata for repo 'extra'" >&2
            case $* in *"install typo") echo 'Error: Unable to find a match: typo' >&2; exit 1 ;; esac
            """);
        assertThat(Rounds.diff(host, packages, call("{name: [installed], state: latest}")))
                .isInstanceOf(Change.None.class);
        assertThatThrownBy(() -> Rounds.diff(host, packages, call("{name: [installed, typo], state: latest}")))
                .hasStackTraceContaining("Unable to find a match: typo");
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
    void a_plan_waits_for_the_metadata_of_dnf_once() throws Exception {
        Files.delete(directory.resolve("dpkg/status"));
        tool("rpm", "exit 1");
        tool("dnf", "echo dnf >> HERE/asked; echo 'Error: Failed to download metadata for repo lab' >&2; exit 1");

        for (String task : List.of("{name: [tool]}", "{name: [other], install_recommends: false}")) {
            assertThatThrownBy(() -> Rounds.diff(planning(), packages, call(task)))
                    .hasMessageContaining("for repo lab");
        }
        assertThat(Rounds.diff(planning(), packages, call("{name: [tool], state: absent}")))
                .isInstanceOf(Change.None.class);
        assertThat(asked()).hasSize(1);
    }

    @Test
    void a_rollback_uses_only_options_that_dnf_5_accepts() throws Exception {
        Files.delete(directory.resolve("dpkg/status"));
        tool("rpm", "case $* in *--qf*) echo rpm app 1-1 ;; *app-1-1) [ -e HERE/asked ] ;; esac");
        tool("dnf", """
            case $* in
            *--showduplicates* | *--allowerasing*' install '* | *--allowerasing*remove* | *' remove '*--allowerasing*) exit 2 ;;
            *repoquery*) echo 'app | 1-1' ;;
            --assumeno*) printf 'Upgrading:\\n app noarch 2-1 lab 1 k\\nInstalling dependencies:\\n lib noarch 1-1 lab 1 k\\n' ;;
            *) echo "$*" >> HERE/asked ;;
            esac
            """);
        ModuleCall<PackageArguments> call = call("{name: [app], state: latest}");
        PackagePlan before = Rounds.observe(host, packages, call);

        Rounds.undo(host, packages.undo(before, call, (Change.Some<PackagePlan>) packages.diff(before, call)));

        assertThat(asked())
                .satisfiesExactly(
                        line -> assertThat(line).endsWith("install --allowerasing app-1-1"),
                        line -> assertThat(line).endsWith("remove lib-1-1"));
    }
}
