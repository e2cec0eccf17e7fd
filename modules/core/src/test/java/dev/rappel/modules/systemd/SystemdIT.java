package dev.rappel.modules.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.ssh.HostConnections;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.Value;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.HostSpec;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.SshdContainers;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.file.CopyArguments;
import dev.rappel.modules.file.CopyModule;
import dev.rappel.modules.file.path.FileDestinationArguments;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import dev.rappel.testkit.Rounds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** Units of a real systemd, over the engine's own connection, with a German locale. */
@LabTest
@Testcontainers
@Tag("modules")
@Tag("slow")
class SystemdIT {
    /** Runs until it is ended; what it was started with is in a file then. */
    private static final String PROGRAM = """
        #!/bin/sh
        # program one
        echo "$WORD" > "/run/$NAME.word"
        trap 'exit 0' TERM
        while :; do sleep 1 & wait $!; done
        """;

    @Container
    private static final SshdContainers HOSTS = new SshdContainers(
            LabName.of("systemd"),
            new HostSpec("odd", HostOptions.standard().withGermanLocale().withNoexecTmp()));

    private static LabHost host;
    private static HostConnections links;
    private static HostAccess root;
    private static HostAccess user;

    private final SystemdModule module = new SystemdModule(SystemdSpec.SYSTEMD);
    private final CopyModule copy = new CopyModule();

    @BeforeAll
    static void up() throws Exception {
        host = HOSTS.host("odd");
        links = HOSTS.connect();
        root = links.to("odd", RunAs.of("root"));
        user = links.to("odd", RunAs.LOGIN);
    }

    @AfterAll
    static void down() {
        if (links != null) {
            links.close();
        }
    }

    private static String out(String script, String... args) throws Exception {
        return host.exec(script, args).out().strip();
    }

    private static String program(String name) {
        return "/usr/local/bin/" + name + "-program";
    }

    /** A unit with a program that is a shell script. */
    private static void install(String name, String program, String more) throws Exception {
        host.putText(program, program(name), "755", "root:root");
        host.putText(unit(name, more), unitPath(name), "644", "root:root");
    }

    private static String unitPath(String name) {
        return "/etc/systemd/system/" + name + ".service";
    }

    private static String unit(String name, String more) {
        return """
            [Unit]
            Description=%1$s
            [Service]
            Environment=NAME=%1$s
            ExecStart=%2$s
            Restart=on-failure
            %3$s
            [Install]
            WantedBy=multi-user.target
            """.formatted(name, program(name), more);
    }

    private static SystemdArguments started(String name) {
        return args(name, SystemdArguments.State.STARTED, Map.of(), List.of());
    }

    private static SystemdArguments args(
            String name, SystemdArguments.State state, Map<String, String> dropIns, List<String> reads) {
        return new SystemdArguments(
                Optional.of(name),
                Optional.of(state),
                Optional.empty(),
                Optional.empty(),
                dropIns,
                reads,
                true,
                Optional.of(Duration.ofSeconds(30)));
    }

    private static SystemdArguments file(String name, Optional<Boolean> enabled, Optional<Boolean> masked) {
        return new SystemdArguments(
                Optional.of(name),
                Optional.empty(),
                enabled,
                masked,
                Map.of(),
                List.of(),
                true,
                Optional.of(Duration.ofSeconds(30)));
    }

    private static List<String> words(List<Act> acts) {
        return acts.stream().map(a -> a.kind() + " " + a.description()).toList();
    }

    private List<String> run(SystemdArguments args) throws Exception {
        return words(Rounds.run(root, module, ModuleCall.of(args)).acts());
    }

    private void settled(SystemdArguments args) throws Exception {
        assertThat(Rounds.diff(root, module, ModuleCall.of(args))).isInstanceOf(Change.None.class);
    }

    private static ModuleCall<CopyArguments> content(String dest, String text) {
        return ModuleCall.of(new CopyArguments(
                Optional.empty(),
                Optional.of(text),
                new FileDestinationArguments(
                        dest, Optional.empty(), Optional.empty(), FileMode.parse("0755"), Optional.empty(), true),
                Optional.empty()));
    }

    @Test
    void a_service_is_started_and_enabled_and_then_one_question_tells_that_all_is_well() throws Exception {
        install("once", PROGRAM, "Environment=WORD=hello");
        var both = new SystemdArguments(
                Optional.of("once"),
                Optional.of(SystemdArguments.State.STARTED),
                Optional.of(true),
                Optional.empty(),
                Map.of(),
                List.of(),
                true,
                Optional.of(Duration.ofSeconds(30)));
        var round = Rounds.run(root, module, ModuleCall.of(both));
        assertThat(words(round.acts())).containsExactly("CHANGE enable", "CHANGE start");
        assertThat(out("systemctl is-active once; systemctl is-enabled once; cat /run/once.word"))
                .isEqualTo("active\nenabled\nhello");
        assertThat(round.result().fields().get("restarted")).isEqualTo(new Value.Bool(false));
        assertThat(module.observe(ModuleCall.of(both))).isInstanceOf(ObservationMethod.Scripted.class);
        settled(both);
        Rounds.undo(root, round.undo());
        assertThat(out("systemctl is-active once; systemctl is-enabled once; :"))
                .isEqualTo("inactive\ndisabled");
    }

    @Test
    void a_restart_in_flight_is_awaited_and_not_taken_for_a_stop() throws Exception {
        install("slowstop", PROGRAM, "ExecStop=/bin/sleep 2");
        run(started("slowstop"));
        out("systemctl --no-block restart slowstop");
        settled(started("slowstop"));

        out("systemctl --no-block stop slowstop");
        assertThat(run(started("slowstop"))).containsExactly("CHANGE start");
    }

    @Test
    void a_rollback_replaces_a_stop_that_is_still_queued() throws Exception {
        install("queued", PROGRAM, "");
        install("ahead", PROGRAM, "ExecStop=/bin/sleep 2\n[Unit]\nAfter=queued.service");
        run(started("queued"));
        run(started("ahead"));
        var stop = ModuleCall.of(args("queued", SystemdArguments.State.STOPPED, Map.of(), List.of()));
        UnitState before = Rounds.observe(root, module, stop);
        Undo undo = module.undo(before, stop, (Change.Some<UnitState>) module.diff(before, stop));

        out("systemctl --no-block stop ahead queued");
        Rounds.undo(root, undo);
        out("systemctl stop ahead");

        settled(started("queued"));
    }

    @Test
    void a_program_that_is_replaced_by_rename_is_restarted_exactly_once() throws Exception {
        install("binary", PROGRAM, "");
        String swap = "cp /usr/bin/sleep \"$1.new\" && printf %s \"$2\" >> \"$1.new\" && mv \"$1.new\" \"$1\"";
        host.putText(
                unit("binary", "").replace(program("binary"), program("binary") + " infinity"),
                unitPath("binary"),
                "644",
                "root:root");
        out(swap, program("binary"), "one");
        run(started("binary"));
        settled(started("binary"));
        String pid = out("systemctl show --value -p MainPID binary");
        out(swap, program("binary"), "two");
        assertThat(run(started("binary"))).containsExactly("INTERRUPT restart");
        assertThat(out("systemctl show --value -p MainPID binary")).isNotEqualTo(pid);
        settled(started("binary"));
        // The same bytes in another file are no reason to restart.
        out(swap, program("binary"), "two");
        settled(started("binary"));
    }

    @Test
    void a_service_that_somebody_else_started_is_restarted_only_when_it_is_older_than_its_files() throws Exception {
        install("others", PROGRAM, "");
        out("sleep 0.3; systemctl daemon-reload; systemctl start others");
        settled(started("others"));
        host.putText(PROGRAM + "# two\n", program("others"), "755", "root:root");
        assertThat(run(started("others"))).containsExactly("INTERRUPT restart");
        settled(started("others"));
        // Somebody restarts it once more: nothing to do. And again after a change: nothing either.
        out("systemctl restart others");
        settled(started("others"));
        host.putText(PROGRAM + "# three\n", program("others"), "755", "root:root");
        out("sleep 0.3; systemctl restart others");
        settled(started("others"));
    }

    @Test
    void a_change_of_unit_environment_file_or_own_file_needs_one_restart_each() throws Exception {
        install("files", PROGRAM, "EnvironmentFile=-/etc/files.env");
        var args = args("files", SystemdArguments.State.STARTED, Map.of(), List.of("/etc/files.conf"));
        assertThat(run(args)).containsExactly("CHANGE start");
        host.putText("WORD=first\n", "/etc/files.env", "644", "root:root");
        assertThat(run(args)).containsExactly("INTERRUPT restart");
        assertThat(out("cat /run/files.word")).isEqualTo("first");
        settled(args);
        host.putText("a = 1\n", "/etc/files.conf", "644", "root:root");
        assertThat(run(args)).containsExactly("INTERRUPT restart");
        settled(args);
        out("touch /etc/files.env /etc/files.conf");
        settled(args);
        host.putText(unit("files", "Environment=WORD=second"), unitPath("files"), "644", "root:root");
        assertThat(run(args)).containsExactly("INTERRUPT restart");
        assertThat(out("cat /run/files.word; systemctl show --value -p NeedDaemonReload files"))
                .isEqualTo("second\nno");
        settled(args);
    }

    @Test
    void a_drop_in_is_written_takes_effect_and_goes_again() throws Exception {
        install("drop", PROGRAM, "Environment=WORD=plain");
        run(started("drop"));
        var wanted = args(
                "drop",
                SystemdArguments.State.STARTED,
                Map.of("10-word.conf", "[Service]\nEnvironment=WORD=dropped\n"),
                List.of());
        var round = Rounds.run(root, module, ModuleCall.of(wanted));
        assertThat(words(round.acts())).containsExactly("CREATE new, 0644, root:root", "INTERRUPT restart");
        assertThat(out("cat /run/drop.word")).isEqualTo("dropped");
        settled(wanted);
        Rounds.undo(root, round.undo());
        assertThat(out("cat /run/drop.word; ls /etc/systemd/system/drop.service.d 2>&1 | wc -l"))
                .startsWith("plain");
        settled(started("drop"));
    }

    @Test
    void a_unit_is_enabled_disabled_masked_and_unmasked_and_put_back() throws Exception {
        install("states", PROGRAM, "");
        out("mv /etc/systemd/system/states.service /usr/lib/systemd/system/");
        var enable = file("states", Optional.of(true), Optional.empty());
        assertThat(run(enable)).containsExactly("CHANGE enable");
        settled(enable);
        assertThat(run(file("states", Optional.of(false), Optional.empty()))).containsExactly("CHANGE disable");
        var mask = file("states", Optional.empty(), Optional.of(true));
        var round = Rounds.run(root, module, ModuleCall.of(mask));
        assertThat(out("systemctl is-enabled states; :")).isEqualTo("masked");
        assertThat(Rounds.diff(root, module, ModuleCall.of(started("states")))).isInstanceOf(Change.Blocked.class);
        Rounds.undo(root, round.undo());
        assertThat(out("systemctl is-enabled states; :")).isEqualTo("disabled");
        run(mask);
        var unmask = file("states", Optional.empty(), Optional.of(false));
        assertThat(run(unmask)).containsExactly("CHANGE unmask");
        settled(unmask);
    }

    @Test
    void what_systemctl_changes_beside_a_unit_comes_back_too() throws Exception {
        install("also", PROGRAM, "");
        install("friend", PROGRAM, "");
        out("""
            echo 'Also=friend.service' >> "$1"
            mkdir -p /opt/units
            sed s/also/linked/ "$1" > /opt/units/linked.service
            systemctl daemon-reload
            systemctl -q enable also /opt/units/linked.service
            systemctl -q disable friend
            systemctl add-wants timers.target also
            """, unitPath("also"));
        String links = "find /etc/systemd/system /run/systemd/system -type l -printf '%p %l\n' | sort";
        String before = out(links);
        for (String unit : List.of("also", "linked")) {
            var round = Rounds.run(root, module, ModuleCall.of(file(unit, Optional.of(false), Optional.empty())));
            assertThat(out(links)).doesNotContain("/" + unit + ".service");
            Rounds.undo(root, round.undo());
            assertThat(out(links)).isEqualTo(before);
        }
    }

    @Test
    void a_mask_until_the_next_boot_is_taken_away_and_comes_back_as_one() throws Exception {
        install("runtime", PROGRAM, "");
        out(
                "mv \"$1\" /usr/lib/systemd/system/; systemctl daemon-reload; systemctl -q --runtime mask runtime",
                unitPath("runtime"));
        var unmask = file("runtime", Optional.empty(), Optional.of(false));
        var round = Rounds.run(root, module, ModuleCall.of(unmask));
        Rounds.undo(root, round.undo());
        assertThat(out("systemctl is-enabled runtime; :")).isEqualTo("masked-runtime");
    }

    @Test
    void what_systemd_would_refuse_is_said_before() throws Exception {
        install("own", PROGRAM, "");
        assertThat(Rounds.diff(root, module, ModuleCall.of(file("own", Optional.empty(), Optional.of(true)))))
                .isInstanceOf(Change.Blocked.class);
        out("""
            printf '[Socket]\\nListenStream=/run/own.sock\\n' > /etc/systemd/system/own.socket
            systemctl daemon-reload
            systemctl start own.socket own.service
            """);
        var more = args(
                "own.socket", SystemdArguments.State.STARTED, Map.of("a.conf", "[Socket]\nBacklog=99\n"), List.of());
        assertThat(Rounds.diff(root, module, ModuleCall.of(more)))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, b -> assertThat(b.why()).contains("own.service"));
    }

    @Test
    void a_program_that_crashes_at_the_start_fails_with_its_last_log_lines_and_the_old_one_comes_back()
            throws Exception {
        install("crash", PROGRAM, "Environment=WORD=good");
        run(started("crash"));
        out("rm /run/crash.word");
        ModuleCall<CopyArguments> bad =
                content(program("crash"), "#!/bin/sh\nseq 40\necho 'the port is taken' >&2\nsleep 0.2\nexit 3\n");
        Undo old = Rounds.run(root, copy, bad).undo();
        ModuleCall<SystemdArguments> call = ModuleCall.of(started("crash"));
        UnitState before = Rounds.observe(root, module, call);
        var some = (Change.Some<UnitState>) module.diff(before, call);
        assertThat(words(some.acts())).containsExactly("INTERRUPT restart");
        Undo back = module.undo(before, call, some);
        Failure failure = catchThrowableOfType(
                Failure.class, () -> module.act(root, call, some.acts().getFirst()));
        assertThat(failure).isNotNull();
        assertThat(failure.kind()).isEqualTo(Failure.Kind.FAILED);
        assertThat(failure.what()).isEqualTo("crash.service exited after it was started");
        assertThat(failure.why()).contains("status 3");
        assertThat(failure.evidence()).contains("the port is taken");
        // As the engine does it: what came last goes first, then what depends on all.
        for (Step step : ((Undo.Steps) back).steps()) {
            Rounds.take(root, step);
        }
        Rounds.undo(root, old);
        for (Step step : ((Undo.Steps) back).then()) {
            Rounds.take(root, step);
        }
        assertThat(out("systemctl is-active crash; cat /run/crash.word; sed -n 2p \"$1\"", program("crash")))
                .isEqualTo("active\ngood\n# program one");
        settled(started("crash"));
    }

    @Test
    void a_program_that_cannot_be_run_and_a_unit_that_is_not_there_are_told() throws Exception {
        install("broken", "no program\n", "");
        out("chmod 644 \"$1\"", program("broken"));
        ModuleCall<SystemdArguments> call = ModuleCall.of(started("broken"));
        var some = (Change.Some<UnitState>) Rounds.diff(root, module, call);
        Failure failure = catchThrowableOfType(
                Failure.class, () -> module.act(root, call, some.acts().getFirst()));
        assertThat(failure).isNotNull();
        assertThat(failure.why()).contains("203");
        assertThat(failure.evidence()).anyMatch(l -> l.contains("Permission denied"));
        assertThat(Rounds.diff(root, module, ModuleCall.of(started("nobody")))).isInstanceOf(Change.Blocked.class);
    }

    @Test
    void a_new_unit_that_failed_and_was_taken_away_can_be_put_in_place_again() throws Exception {
        install("again", "#!/bin/sh\nexit 3\n", "Restart=no");
        ModuleCall<SystemdArguments> call = ModuleCall.of(started("again"));
        UnitState before = Rounds.observe(root, module, call);
        var some = (Change.Some<UnitState>) module.diff(before, call);
        assertThat(catchThrowableOfType(
                        Failure.class, () -> module.act(root, call, some.acts().getFirst())))
                .isNotNull();
        out("rm \"$1\"", unitPath("again"));
        for (Step step : ((Undo.Steps) module.undo(before, call, some)).then()) {
            Rounds.take(root, step);
        }
        assertThat(out("systemctl show -p LoadState,ActiveState again"))
                .isEqualTo("LoadState=not-found\nActiveState=inactive");
        install("again", PROGRAM, "");
        run(started("again"));
        assertThat(out("systemctl is-active again")).isEqualTo("active");
    }

    @Test
    void a_unit_in_the_place_of_one_that_failed_and_was_removed_by_hand_is_read() throws Exception {
        install("renewed", "#!/bin/sh\nexit 3\n", "Restart=no");
        out("systemctl start renewed; sleep 0.3; rm \"$1\"; systemctl daemon-reload", unitPath("renewed"));
        install("renewed", PROGRAM, "");
        run(started("renewed"));
        assertThat(out("systemctl is-active renewed")).isEqualTo("active");
    }

    @Test
    void a_service_is_stopped_and_comes_back_when_that_is_undone() throws Exception {
        install("stops", PROGRAM, "");
        run(started("stops"));
        var stopped = args("stops", SystemdArguments.State.STOPPED, Map.of(), List.of());
        var round = Rounds.run(root, module, ModuleCall.of(stopped));
        assertThat(words(round.acts())).containsExactly("INTERRUPT stop");
        assertThat(out("systemctl is-active stops; :")).isEqualTo("inactive");
        settled(stopped);
        Rounds.undo(root, round.undo());
        assertThat(out("systemctl is-active stops")).isEqualTo("active");
        settled(started("stops"));
    }

    @Test
    void what_requires_a_service_and_went_down_with_it_comes_back_too() throws Exception {
        install("base", PROGRAM, "");
        install("upper", PROGRAM, "");
        out("""
            mkdir -p "$1.d"
            printf '[Unit]\\nRequires=base.service\\nAfter=base.service\\n' > "$1.d/base.conf"
            systemctl daemon-reload
            """, unitPath("upper"));
        run(started("base"));
        run(started("upper"));
        var stopped = args("base", SystemdArguments.State.STOPPED, Map.of(), List.of());
        var round = Rounds.run(root, module, ModuleCall.of(stopped));
        assertThat(words(round.acts())).containsExactly("INTERRUPT stop, and with it upper.service (Requires=)");
        assertThat(out("systemctl is-active upper; :")).isEqualTo("inactive");
        Rounds.undo(root, round.undo());
        assertThat(out("systemctl is-active base upper")).isEqualTo("active\nactive");
    }

    @Test
    void missing_root_privileges_are_reported() throws Exception {
        install("rights", PROGRAM, "");
        var call = ModuleCall.of(started("rights"));
        var start = (Change.Some<UnitState>) Rounds.diff(user, module, call);
        Failure failure = catchThrowableOfType(
                Failure.class, () -> module.act(user, call, start.acts().getFirst()));
        assertThat(failure).isNotNull();
        assertThat(failure.help()).contains("become: true");
        run(started("rights"));
        assertThat(Rounds.diff(user, module, call))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, b -> assertThat(b.help()).contains("become: true"));
    }

    @Test
    void a_one_shot_does_its_work_once_for_a_task() throws Exception {
        install("shot", "#!/bin/sh\necho done >> /run/shot.log\n", "Type=oneshot");
        out("sed -i s/^Restart=.*// \"$1\"", unitPath("shot"));
        assertThat(run(started("shot"))).containsExactly("CHANGE start");
        assertThat(out("wc -l < /run/shot.log")).isEqualTo("1");
    }

    private static void put(String text, String path) throws Exception {
        out("mkdir -p \"${1%/*}\"", path);
        host.putText(text, path, "644", "root:root");
    }

    @Test
    void a_file_in_place_of_the_packages_and_a_first_drop_in_of_a_template_are_read() throws Exception {
        install("vendor", PROGRAM, "Environment=WORD=package");
        out("mv /etc/systemd/system/vendor.service /usr/lib/systemd/system/; systemctl daemon-reload");
        run(started("vendor"));
        put(unit("vendor", "Environment=WORD=own"), unitPath("vendor"));
        assertThat(run(started("vendor"))).containsExactly("INTERRUPT restart");
        assertThat(out("cat /run/vendor.word")).isEqualTo("own");
        settled(started("vendor"));

        install("worker", PROGRAM, "");
        out("mv /etc/systemd/system/worker.service /etc/systemd/system/worker@.service");
        run(started("worker@a"));
        put("[Service]\nEnvironment=WORD=all\n", "/etc/systemd/system/worker@.service.d/word.conf");
        assertThat(run(started("worker@a"))).containsExactly("INTERRUPT restart");
        assertThat(out("cat /run/worker.word")).isEqualTo("all");
        settled(started("worker@a"));
        // One of the package's that is hidden by another of the same name is no news.
        put("[Service]\nEnvironment=WORD=hidden\n", "/usr/lib/systemd/system/worker@.service.d/word.conf");
        settled(started("worker@a"));
    }

    @Test
    void a_timer_runs_its_service_as_it_is_on_disk() throws Exception {
        String service = "[Service]\nType=oneshot\nExecStart=/bin/sh -c 'echo %s > /run/tick.word'\n";
        put(service.formatted("one"), unitPath("tick"));
        put("[Timer]\nOnCalendar=hourly\n", "/etc/systemd/system/tick.timer");
        run(started("tick.timer"));
        put("[Service]\nEnvironment=A=b\n", "/etc/systemd/system/tick.service.d/a.conf");
        assertThat(run(started("tick.timer"))).containsExactly("CHANGE daemon-reload");
        put(service.formatted("two"), unitPath("tick"));
        assertThat(run(started("tick.timer"))).containsExactly("CHANGE daemon-reload");
        assertThat(out("systemctl start tick; cat /run/tick.word")).isEqualTo("two");
        settled(started("tick.timer"));
    }

    @Test
    void whether_a_unit_starts_with_the_host_is_looked_up_where_it_is_said() throws Exception {
        install("late", PROGRAM, "");
        String whole = unit("late", "");
        put(whole.substring(0, whole.indexOf("[Install]")), unitPath("late"));
        run(started("late"));
        put(whole, unitPath("late"));
        var late = file("late", Optional.of(true), Optional.empty());
        assertThat(run(late)).containsExactly("CHANGE daemon-reload", "CHANGE enable");
        settled(late);

        put(
                "[Socket]\nListenStream=/run/paired\n[Install]\nWantedBy=sockets.target\n",
                "/etc/systemd/system/paired.socket");
        put("[Service]\nExecStart=/bin/true\n[Install]\nAlso=paired.socket\n", unitPath("paired"));
        var paired = file("paired", Optional.of(true), Optional.empty());
        assertThat(run(paired)).containsExactly("CHANGE enable");
        assertThat(out("systemctl is-enabled paired.socket")).isEqualTo("enabled");
        settled(paired);

        put("""
            #!/bin/sh
            ### BEGIN INIT INFO
            # Provides: oldie
            # Required-Start:
            # Required-Stop:
            # Default-Start: 2 3 4 5
            # Default-Stop: 0 1 6
            ### END INIT INFO
            """, "/etc/init.d/oldie");
        out("chmod 755 /etc/init.d/oldie");
        var oldie = file("oldie", Optional.of(true), Optional.empty());
        assertThat(run(oldie)).contains("CHANGE enable");
        assertThat(out("ls /etc/rc3.d | grep -c oldie")).isEqualTo("1");
        settled(oldie);
        assertThat(run(file("oldie", Optional.of(false), Optional.empty()))).containsExactly("CHANGE disable");
    }

    @Test
    void a_unit_that_a_generator_makes_of_a_file_follows_that_file() throws Exception {
        put("""
            #!/bin/sh
            # As podman's does it.
            for f in /etc/containers/systemd/*.container; do
              n=${f##*/}; n=${n%.container}
              printf '[Unit]\\nSourcePath=%s\\n[Service]\\nExecStart=/bin/sleep %s\\n' "$f" "$(cat "$f")" > "$1/$n.service"
            done
            """, "/etc/systemd/system-generators/boxes");
        out("chmod 755 /etc/systemd/system-generators/boxes");
        put("1001\n", "/etc/containers/systemd/box.container");
        assertThat(run(started("box"))).containsExactly("CHANGE start");
        settled(started("box"));
        put("1002\n", "/etc/containers/systemd/box.container");
        assertThat(run(started("box"))).containsExactly("INTERRUPT restart");
        assertThat(out("tr '\\0' ' ' < /proc/$(systemctl show --value -p MainPID box)/cmdline"))
                .contains("1002");
        settled(started("box"));
    }

    @Test
    void a_folder_or_a_pattern_of_own_files_counts_as_all_of_them() throws Exception {
        install("folder", PROGRAM, "EnvironmentFile=-/etc/folder*.env");
        put("a\n", "/etc/folder.d/a.conf");
        var args = args(
                "folder", SystemdArguments.State.STARTED, Map.of(), List.of("/etc/folder.d", "/etc/folder/*.conf"));
        run(args);
        for (String path : List.of("/etc/folder.d/b.conf", "/etc/folder/c.conf", "/etc/folder1.env")) {
            put("A=b\n", path);
            assertThat(run(args)).as(path).containsExactly("INTERRUPT restart");
            settled(args);
        }
        out("rm /etc/folder.d/a.conf");
        assertThat(run(args)).containsExactly("INTERRUPT restart");
        settled(args);
    }

    @Test
    void a_service_that_ends_again_and_again_is_not_started() throws Exception {
        install("flap", "#!/bin/sh\nsleep 0.2\nexit 3\n", "RestartSec=10ms\nRestart=always");
        out("""
            sed -i 's/^.Unit.$/&\\nStartLimitIntervalSec=0/' "$1"
            systemctl daemon-reload
            systemctl start flap
            while [ "$(systemctl show --value -p NRestarts flap)" -lt 3 ]; do sleep 0.1; done
            """, unitPath("flap"));
        for (int i = 0; i < 5; i++) {
            assertThat(Rounds.diff(root, module, ModuleCall.of(started("flap"))))
                    .isInstanceOfSatisfying(
                            Change.Blocked.class,
                            b -> assertThat(b.why())
                                    .startsWith("flap.service is in a restart loop")
                                    .endsWith("its main process exited with status 3"));
        }
        out("systemctl stop flap");
    }

    @Test
    void a_fixed_service_does_not_wait_for_its_next_restart() throws Exception {
        install("mended", "#!/bin/sh\nexit 3\n", "RestartSec=25");
        out("systemctl start mended; sleep 0.5; systemctl show --value -p SubState mended");
        host.putText(PROGRAM, program("mended"), "755", "root:root");
        assertThat(run(started("mended"))).containsExactly("CHANGE start");
        settled(started("mended"));
    }

    @Test
    void a_service_that_is_starting_with_old_files_is_restarted() throws Exception {
        install("early", PROGRAM, "ExecStartPre=/bin/sleep 2");
        out("systemctl --no-block start early; sleep 0.3");
        host.putText(PROGRAM + "# new\n", program("early"), "755", "root:root");
        assertThat(run(started("early"))).containsExactly("INTERRUPT restart");
        settled(started("early"));
    }

    @Test
    void a_unit_that_only_keeps_others_together_fails_with_them() throws Exception {
        put(
                "[Unit]\nWants=many-main.service\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n",
                unitPath("many"));
        install("many-main", "#!/bin/sh\nexit 3\n", "Type=forking\nRestart=no");
        put("[Unit]\nPartOf=many.service\nBefore=many.service\n", unitPath("many-main") + ".d/part.conf");
        out("systemctl daemon-reload");
        ModuleCall<SystemdArguments> call = ModuleCall.of(started("many"));
        var start = (Change.Some<UnitState>) Rounds.diff(root, module, call);
        Failure failure = catchThrowableOfType(
                Failure.class, () -> module.act(root, call, start.acts().getFirst()));
        assertThat(failure).isNotNull();
        assertThat(failure.what()).isEqualTo("many-main.service failed when many.service was started");
    }

    @Test
    void a_condition_that_is_not_met_is_named() throws Exception {
        install("needs", PROGRAM, "");
        out("sed -i 's/^.Unit.$/&\\nConditionPathExists=\\/etc\\/needed/' \"$1\"", unitPath("needs"));
        ModuleCall<SystemdArguments> call = ModuleCall.of(started("needs"));
        var start = (Change.Some<UnitState>) Rounds.diff(root, module, call);
        Failure failure = catchThrowableOfType(
                Failure.class, () -> module.act(root, call, start.acts().getFirst()));
        assertThat(failure).isNotNull();
        assertThat(failure.why()).isEqualTo("ConditionPathExists=/etc/needed in the unit is not met");
        put("", "/etc/needed");
        run(started("needs"));
    }

    /** A service that needs another one, which takes a while to start. */
    private static void behind(String name, String needed) throws Exception {
        install(needed, PROGRAM, "ExecStartPre=/bin/sleep 4\nExecStartPre=/usr/bin/test ! -e /run/bad");
        install(name, PROGRAM, "");
        out("""
            mkdir -p "$1.d"
            printf '[Unit]\\nRequires=%s\\nAfter=%s\\n' "$2" "$2" > "$1.d/needs.conf"
            """, unitPath(name), needed + ".service");
    }

    @Test
    void a_service_may_wait_for_the_start_of_another_one() throws Exception {
        behind("front", "back");
        assertThat(run(started("front"))).containsExactly("CHANGE start");
        settled(started("front"));
    }

    @Test
    void a_service_that_another_one_keeps_from_starting_is_told_with_that_one() throws Exception {
        behind("roof", "wall");
        put("", "/run/bad");
        ModuleCall<SystemdArguments> call = ModuleCall.of(started("roof"));
        var start = (Change.Some<UnitState>) Rounds.diff(root, module, call);
        Failure failure = catchThrowableOfType(
                Failure.class, () -> module.act(root, call, start.acts().getFirst()));
        out("rm /run/bad; systemctl stop wall roof");
        assertThat(failure).isNotNull();
        assertThat(failure.getMessage()).contains("roof.service", "wall.service");
    }

    @Test
    void a_restart_may_take_as_long_as_systemd_lets_the_unit() throws Exception {
        install("slow", PROGRAM, "TimeoutStopSec=60\nTimeoutStartSec=60");
        var args = new SystemdArguments(
                Optional.of("slow"),
                Optional.of(SystemdArguments.State.STARTED),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                List.of(),
                true,
                Optional.empty());
        run(args);
        put(unit("slow", "ExecStartPre=/bin/sleep 48\nExecStop=/bin/sleep 48"), unitPath("slow"));
        out("systemctl daemon-reload");
        assertThat(run(args)).containsExactly("INTERRUPT restart");
        settled(args);
    }

    private static SystemdArguments inState(String name, SystemdArguments.State state) {
        return args(name, state, Map.of(), List.of());
    }

    @Test
    void restarted_starts_a_stopped_unit_and_restarts_a_running_one() throws Exception {
        install("forced", PROGRAM, "");
        SystemdArguments restarted = inState("forced", SystemdArguments.State.RESTARTED);
        assertThat(run(restarted)).containsExactly("CHANGE start");
        String pid = out("systemctl show --value -p MainPID forced");

        assertThat(run(restarted)).containsExactly("INTERRUPT restart");

        assertThat(out("systemctl show --value -p MainPID forced")).isNotIn(pid, "0");
        settled(started("forced"));
        assertThat(Rounds.diff(root, module, ModuleCall.of(inState("forced", SystemdArguments.State.RELOADED))))
                .isInstanceOf(Change.Blocked.class);
    }

    @Test
    void reloaded_keeps_the_process_and_its_rollback_reloads_again() throws Exception {
        install("reloads", PROGRAM, "ExecReload=/bin/sh -c 'echo reload >> /run/reloads.log'");
        SystemdArguments reloaded = inState("reloads", SystemdArguments.State.RELOADED);
        assertThat(run(reloaded)).containsExactly("CHANGE start");
        String pid = out("systemctl show --value -p MainPID reloads");

        var round = Rounds.run(root, module, ModuleCall.of(reloaded));
        assertThat(out("cat /run/reloads.log")).isEqualTo("reload");
        Rounds.undo(root, round.undo());

        assertThat(out("cat /run/reloads.log")).isEqualTo("reload\nreload");
        assertThat(out("systemctl show --value -p MainPID reloads")).isEqualTo(pid);
    }

    @Test
    void a_reload_that_kills_the_process_fails_and_its_rollback_starts_the_unit() throws Exception {
        install("hangup", PROGRAM, "ExecReload=/bin/sh -c 'kill -HUP $MAINPID'");
        run(started("hangup"));
        var call = ModuleCall.of(inState("hangup", SystemdArguments.State.RELOADED));
        UnitState before = Rounds.observe(root, module, call);
        Change.Some<UnitState> change = (Change.Some<UnitState>) module.diff(before, call);

        assertThatThrownBy(() -> module.act(root, call, change.acts().getLast()))
                .isInstanceOf(Failure.class);
        assertThat(out("systemctl is-active hangup")).isEqualTo("inactive");
        Rounds.undo(root, module.undo(before, call, change));

        assertThat(out("systemctl is-active hangup")).isEqualTo("active");
    }

    @Test
    void a_bare_daemon_reload_is_a_change_only_after_a_unit_file_changed() throws Exception {
        install("bare", PROGRAM, "");
        run(started("bare"));
        install("bare", PROGRAM, "LimitNOFILE=4321");
        SystemdArguments bare =
                Arguments.call(SystemdArguments.class, "{daemon_reload: true}").args();

        assertThat(run(bare)).containsExactly("CHANGE daemon-reload");

        assertThat(out("systemctl show --value -p LimitNOFILE bare")).isEqualTo("4321");
        assertThat(run(bare)).containsExactly("CHECK daemon-reload");
    }
}
