package dev.rappel.modules.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.file.path.PlannedLink;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts for a unit's files, with a {@code systemctl} that only takes notes. */
@Tag("shell")
class UnitsHereTest {
    private static final String SYSTEMCTL = """
        systemctl() {
          [ "$1" = show ] || echo "$*" >> HERE/asked
          case $1 in
          show) cat HERE/show ;;
          stop)
            grep -q ActiveState=inactive HERE/show || return 0
            echo "Unit $3 not loaded." >&2
            return 5 ;;
          esac
        }
        """;

    @TempDir
    private Path directory;

    private final SystemdModule systemd = new SystemdModule(SystemdSpec.SYSTEMD);
    private String first = "";

    /** This machine, but for systemd. */
    private final LocalHost host = new LocalHost() {
        @Override
        public ScriptResult run(Script script) throws InterruptedException {
            return super.run(new Script(
                    SYSTEMCTL.replace("HERE", directory.toString())
                            + first
                            + script.text()
                                    .replace("/etc/systemd/system", directory.toString())
                                    .replace(
                                            "/run/rappel",
                                            directory.resolve("run").toString())
                                    .replace(
                                            "/var/lib/rappel",
                                            directory.resolve("notes").toString()),
                    script.parameters(),
                    script.environment(),
                    script.deadline()));
        }
    };

    @BeforeEach
    void nothing_was_asked() throws IOException {
        Files.writeString(directory.resolve("asked"), "");
    }

    private static ModuleCall<SystemdArguments> call(
            Optional<SystemdArguments.State> state, Optional<Boolean> enabled, Map<String, String> dropIns) {
        return ModuleCall.of(new SystemdArguments(
                Optional.of("app.service"),
                state,
                enabled,
                Optional.empty(),
                dropIns,
                List.of(),
                true,
                Optional.empty()));
    }

    private static UnitState unit(Map<String, String> properties, Map<String, String> dropIns) {
        return new UnitState("app.service", properties, false, false, List.of(), dropIns, false);
    }

    private Change.Some<UnitState> change(UnitState before, ModuleCall<SystemdArguments> call) {
        return (Change.Some<UnitState>) systemd.diff(before, call);
    }

    private ScriptResult dropIn(String text) throws Exception {
        return host.run(Script.of(
                UnitScripts.DROP_IN,
                Duration.ofSeconds(20),
                new Value.Text("app.service"),
                new Value.Text("10-a.conf"),
                new Value.Text(text)));
    }

    @Test
    void a_drop_in_that_only_its_owner_reads_stays_so_when_it_is_changed() throws Exception {
        Path file = directory.resolve("app.service.d/10-a.conf");
        assertThat(dropIn("[Service]\n").ok()).isTrue();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r--r--");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertThat(dropIn("[Service]\nEnvironment=P=x\n").ok()).isTrue();
        assertThat(file).hasContent("[Service]\nEnvironment=P=x\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void where_the_disk_is_full_a_drop_in_stays_and_its_way_back_needs_no_room() throws Exception {
        Path file = directory.resolve("app.service.d/10-a.conf");
        assertThat(dropIn("old\n").ok()).isTrue();
        first = "printf() { echo 'No space left on device' >&2; return 1; }\n";
        assertThat(dropIn("new\n").ok()).isFalse();
        assertThat(dropIn("old").ok()).isFalse();
        assertThat(dropIn("old\n").ok()).isTrue();
        assertThat(file).hasContent("old\n");
        try (var all = Files.list(file.getParent())) {
            assertThat(all).containsExactly(file);
        }
    }

    @Test
    void a_unit_that_is_gone_again_and_does_not_run_is_as_before() throws Exception {
        Map<String, String> before = Map.of("LoadState", "loaded", "ActiveState", "inactive");
        ModuleCall<SystemdArguments> start =
                call(Optional.of(SystemdArguments.State.STARTED), Optional.empty(), Map.of());
        UnitState unit = unit(before, Map.of());
        Undo back = systemd.undo(unit, start, change(unit, start));
        Files.writeString(directory.resolve("show"), "LoadState=not-found\nActiveState=inactive\n");
        Rounds.undo(host, back);
        assertThat(directory.resolve("asked")).hasContent("daemon-reload");
        Files.writeString(directory.resolve("show"), "LoadState=not-found\nActiveState=active\n");
        Rounds.undo(host, back);
        assertThat(directory.resolve("asked"))
                .hasContent("daemon-reload\ndaemon-reload\nstop -- app.service\nreset-failed -- app.service");
    }

    @Test
    void one_that_was_starting_is_not_left_stopped() throws Exception {
        Map<String, String> before = Map.of("LoadState", "loaded", "ActiveState", "activating", "InvocationID", "5a");
        ModuleCall<SystemdArguments> start =
                call(Optional.of(SystemdArguments.State.STARTED), Optional.empty(), Map.of());
        UnitState unit = unit(before, Map.of());
        Undo back = systemd.undo(unit, start, change(unit, start));
        Files.writeString(directory.resolve("show"), "LoadState=loaded\nActiveState=active\nInvocationID=5a\n");
        Rounds.undo(host, back);
        assertThat(directory.resolve("asked")).hasContent("daemon-reload");
        Files.writeString(directory.resolve("show"), "LoadState=loaded\nActiveState=active\nInvocationID=5b\n");
        Rounds.undo(host, back);
        assertThat(directory.resolve("asked"))
                .hasContent(
                        "daemon-reload\ndaemon-reload\nreset-failed -- app.service\n--no-block restart -- app.service");
    }

    @Test
    void a_backup_that_was_being_made_is_not_made_again() throws Exception {
        UnitState unit = unit(
                Map.of(
                        "LoadState", "loaded",
                        "ActiveState", "activating",
                        "Type", "oneshot",
                        "InvocationID", "5a"),
                Map.of());
        ModuleCall<SystemdArguments> start =
                call(Optional.of(SystemdArguments.State.STARTED), Optional.empty(), Map.of());
        Files.writeString(directory.resolve("show"), "LoadState=loaded\nActiveState=inactive\nInvocationID=5a\n");
        Rounds.undo(host, systemd.undo(unit, start, change(unit, start)));
        assertThat(directory.resolve("asked")).hasContent("daemon-reload");
    }

    @Test
    void one_that_systemd_is_still_trying_may_be_started_once_more() throws Exception {
        Files.writeString(directory.resolve("show"), "LoadState=loaded\nActiveState=activating\n");
        ScriptResult reply = host.run(Script.of(
                UnitScripts.ENQUEUE_JOB,
                Duration.ofSeconds(20),
                new Value.Text("app.service"),
                new Value.Text("start")));
        assertThat(reply.ok()).isTrue();
        assertThat(directory.resolve("asked"))
                .hasContent("reset-failed -- app.service\n--no-block start -- app.service");
        nothing_was_asked();
        Files.writeString(
                directory.resolve("show"), "LoadState=loaded\nActiveState=activating\nSubState=auto-restart\n");
        assertThat(host.run(Script.of(
                                UnitScripts.ENQUEUE_JOB,
                                Duration.ofSeconds(20),
                                new Value.Text("app.service"),
                                new Value.Text("start")))
                        .ok())
                .isTrue();
        assertThat(directory.resolve("asked"))
                .hasContent("reset-failed -- app.service\n--no-block restart -- app.service");
    }

    @Test
    void links_come_back_whatever_systemctl_did_to_them_and_others_stay() throws Exception {
        Path wants = Files.createDirectory(directory.resolve("multi-user.target.wants"));
        Path linked = Files.createSymbolicLink(directory.resolve("app.service"), Path.of("/opt/app"));
        Path friend = Files.createSymbolicLink(wants.resolve("friend"), Path.of("/opt/friend"));
        ModuleCall<SystemdArguments> disabled = call(Optional.empty(), Optional.of(false), Map.of());
        UnitState unit = unit(Map.of("LoadState", "loaded", "UnitFileState", "enabled"), Map.of());
        var change = change(unit, disabled);
        first = """
            systemctl() {
              [ "$2" = disable ] || return 0
              rm HERE/app.service HERE/multi-user.target.wants/friend
              ln -s /opt/more HERE/more
            }
            """.replace("HERE", directory.toString());
        systemd.act(host, disabled, change.acts().getFirst());
        Path later = Files.createSymbolicLink(directory.resolve("later"), Path.of("/opt/later"));
        var undo = (Undo.Steps) systemd.undo(unit, disabled, change);
        for (int twice = 0; twice < 2; twice++) {
            for (Step step : undo.steps()) {
                Rounds.take(host, step);
            }
            assertThat(Files.readSymbolicLink(linked)).isEqualTo(Path.of("/opt/app"));
            assertThat(Files.readSymbolicLink(friend)).isEqualTo(Path.of("/opt/friend"));
            assertThat(directory.resolve("more")).doesNotExist();
            assertThat(Files.isSymbolicLink(later)).isTrue();
        }
    }

    @Test
    void only_what_starts_or_stops_something_may_change_more_than_it_says() {
        UnitState down = unit(
                Map.of(
                        "LoadState", "loaded",
                        "ActiveState", "inactive",
                        "UnitFileState", "disabled"),
                Map.of());
        ModuleCall<SystemdArguments> enabled = call(Optional.empty(), Optional.of(true), Map.of());
        ModuleCall<SystemdArguments> started =
                call(Optional.of(SystemdArguments.State.STARTED), Optional.of(true), Map.of());
        assertThat(systemd.changesAnything(enabled, change(down, enabled).acts()))
                .isFalse();
        assertThat(systemd.changesAnything(started, change(down, started).acts()))
                .isTrue();
    }

    @Test
    void what_changes_behind_links_changes_the_files_that_a_unit_names() throws Exception {
        Path units = Files.createDirectories(directory.resolve("systemd/system"));
        Path real = Files.createDirectories(directory.resolve("app/5"));
        Files.writeString(real.resolve("app.service"), "[Service]\n");
        Files.writeString(real.resolve("site"), "port 1\n");
        Files.createSymbolicLink(directory.resolve("app/current"), Path.of("5"));
        Path unit = Files.createSymbolicLink(units.resolve("app.service"), Path.of("../../app/current/app.service"));
        Path site = Files.createSymbolicLink(directory.resolve("site"), directory.resolve("app/current/site"));
        Files.writeString(
                directory.resolve("show"),
                "LoadState=loaded\nActiveState=active\nActiveEnterTimestampMonotonic=9000000000000000\nFragmentPath="
                        + unit
                        + "\n");
        ModuleCall<SystemdArguments> call = reading(site);
        UnitState seen = Rounds.observe(host, systemd, call);
        assertThat(seen.differs()).isFalse();
        assertThat(after(seen, call, real.resolve("site")).differs()).isTrue();
        assertThat(after(seen, call, real.resolve("other")).differs()).isFalse();
        assertThat(after(seen, call, directory.resolve("app/current"), new PlannedLink("current", "6"))
                        .differs())
                .isTrue();
        assertThat(after(seen, call, real.resolve("app.service")).get("NeedDaemonReload"))
                .isEqualTo("yes");
    }

    @Test
    void a_link_that_leads_to_another_version_since_the_start_is_newer() throws Exception {
        Path old = Files.createDirectories(directory.resolve("app-1/bin"));
        Path fresh = Files.createDirectories(directory.resolve("app-2/bin"));
        for (Path bin : List.of(old, fresh)) {
            Files.writeString(bin.resolve("app"), bin.toString());
        }
        Path stable = Files.createSymbolicLink(directory.resolve("stable"), Path.of("app-1"));
        Path current = Files.createSymbolicLink(directory.resolve("current"), stable);
        TimeUnit.MILLISECONDS.sleep(100);
        Process service = new ProcessBuilder("sleep", "100").start();
        try {
            Files.writeString(
                    directory.resolve("show"), "LoadState=loaded\nActiveState=active\nMainPID=" + service.pid() + "\n");
            ModuleCall<SystemdArguments> call = reading(current.resolve("bin/app"));
            assertThat(Rounds.observe(host, systemd, call).differs()).isFalse();
            TimeUnit.MILLISECONDS.sleep(100);
            Files.delete(stable);
            Files.createSymbolicLink(stable, Path.of("app-2"));
            assertThat(Rounds.observe(host, systemd, call).differs()).isTrue();
        } finally {
            service.destroy();
        }
    }

    /** As with the coreutils of Ubuntu 25.10, which has no fractions of a second in %.9Z. */
    @Test
    void a_unit_that_fails_with_the_one_that_was_started_is_told() throws Exception {
        first = """
            systemctl() {
              case "$*" in
              "show "*" -- db@1.service db@2.service") cat HERE/dependents ;;
              show*) cat HERE/show ;;
              esac
            }
            """.replace("HERE", directory.toString());
        Files.writeString(
                directory.resolve("show"),
                "LoadState=loaded\nActiveState=active\nConsistsOf=db@1.service db@2.service\n");
        String dependents = """
            Id=db@1.service
            ActiveState=failed
            StateChangeTimestampMonotonic=1

            Id=db@2.service
            ActiveState=active
            StateChangeTimestampMonotonic=2
            """;
        Files.writeString(directory.resolve("dependents"), dependents);
        ModuleCall<SystemdArguments> start =
                call(Optional.of(SystemdArguments.State.STARTED), Optional.empty(), Map.of());
        Act act = change(unit(Map.of("LoadState", "loaded", "ActiveState", "inactive"), Map.of()), start)
                .acts()
                .getFirst();
        assertThat(systemd.act(host, start, act).fields()).containsKey("started");
        Script ask = ((Step.Run) act.steps().getFirst()).script();
        assertThat(host.run(ask).ok()).isTrue();
        dependents = dependents.replace(
                "active\nStateChangeTimestampMonotonic=2", "failed\nStateChangeTimestampMonotonic=3");
        // It did not stop cleanly, and waits for its turn to be started again.
        Files.writeString(directory.resolve("dependents"), dependents + "Job=7\n");
        UnitWatch.until(host, start.args(), "active", Countdown.stopwatch(host));
        Files.writeString(directory.resolve("dependents"), dependents);
        assertThatThrownBy(() -> UnitWatch.until(host, start.args(), "active", Countdown.stopwatch(host)))
                .hasMessageStartingWith("db@2.service failed when app.service was started");
    }

    @Test
    void what_starts_a_service_on_demand_counts_only_while_it_waits_for_that() throws Exception {
        ModuleCall<SystemdArguments> start =
                call(Optional.of(SystemdArguments.State.STARTED), Optional.empty(), Map.of());
        Files.writeString(
                directory.resolve("show"), "LoadState=loaded\nActiveState=inactive\nTriggeredBy=app.socket app.path\n");
        first = "systemctl() { case $1 in show) cat %s/show ;; is-active) [ $# = 5 ] ;; esac; }\n";
        first = first.formatted(directory);
        assertThat(Rounds.observe(host, systemd, start).get("TriggeredBy")).isNotEmpty();
        first = first.replace("[ $# = 5 ]", "return 3");
        assertThat(Rounds.observe(host, systemd, start).get("TriggeredBy")).isEmpty();
    }

    @Test
    void a_file_that_changed_in_the_second_of_the_start_is_newer() throws Exception {
        first = """
            stat() { command stat "$@" | sed -E 's/([0-9]{10})\\.[0-9]+/\\1/g'; }
            """;
        Process service = new ProcessBuilder("sleep", "100").start();
        try {
            Path own = Files.writeString(directory.resolve("own"), "changed since");
            FileTime later = FileTime.from(Instant.now().plusMillis(200));
            while (Files.getLastModifiedTime(own).compareTo(later) < 0) {
                Files.writeString(own, "changed since");
            }
            Files.writeString(
                    directory.resolve("show"), "LoadState=loaded\nActiveState=active\nMainPID=" + service.pid() + "\n");
            var look = (ObservationMethod.Scripted<UnitState>) systemd.observe(reading(own));
            ScriptResult said = host.run(look.script());
            assertThat(said.out()).containsPattern("now=.*\\.[0-9]{9}\n");
            assertThat(look.reader().read(said).differs()).isTrue();
        } finally {
            service.destroy();
        }
    }

    private static ModuleCall<SystemdArguments> reading(Path file) {
        return ModuleCall.of(new SystemdArguments(
                Optional.of("app"),
                Optional.of(SystemdArguments.State.STARTED),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                List.of(file.toString()),
                true,
                Optional.empty()));
    }

    private UnitState after(UnitState seen, ModuleCall<SystemdArguments> call, Path path, PlannedLink... links) {
        return systemd.predict(
                seen,
                call,
                List.of(Act.quiet(Act.Kind.CHANGE, path.toString(), "").withEffects(List.of(links))));
    }
}
