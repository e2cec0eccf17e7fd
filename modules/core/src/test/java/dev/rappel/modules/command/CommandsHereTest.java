package dev.rappel.modules.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.UndeclaredDisruption;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code command} with real programs. */
@Tag("shell")
class CommandsHereTest {
    @TempDir
    Path directory;

    private final LocalHost host = new LocalHost();
    private final CommandOrShellModule<CommandArguments> command = new CommandOrShellModule<>(CommandSpec.COMMAND);

    private ModuleCall<CommandArguments> call(String yaml, String... secret) {
        return Arguments.call(CommandArguments.class, yaml.replace("HERE", directory.toString()), secret);
    }

    private static String text(Value.MapValue result, String name) {
        return result.fields().get(name) instanceof Value.Scalar s ? s.written() : "";
    }

    @Test
    void words_reach_the_program_as_they_are() throws Exception {
        var round = Rounds.run(host, command, call("cmd: |\n  printf '<%s>' '$HOME' * \"a  b\" 'c|d' e\\ f \"\" ;\n"));
        assertThat(text(round.result(), "stdout")).isEqualTo("<$HOME><*><a  b><c|d><e f><><;>");
        assertThat(text(round.result(), "rc")).isEqualTo("0");
    }

    @Test
    void a_shell_reads_the_text_as_it_stands() throws Exception {
        ModuleCall<ShellArguments> call =
                Arguments.call(ShellArguments.class, """
            cmd: |
              cat > "a b"
              for i in 1 2; do echo "$N $i" >> "a b"; done
              wc -l < "a b" | tr -d ' '
            stdin: first
            chdir: HERE
            creates: a*b
            environment: {N: "it's"}
            """.replace("HERE", directory.toString()));
        var round = Rounds.run(host, new CommandOrShellModule<>(CommandSpec.SHELL), call);
        assertThat(text(round.result(), "stdout")).isEqualTo("3");
        assertThat(directory.resolve("a b")).hasContent("first\nit's 1\nit's 2\n");
        assertThat(Rounds.diff(host, new CommandOrShellModule<>(CommandSpec.SHELL), call))
                .isInstanceOf(Change.None.class);
    }

    @Test
    void input_environment_and_folder_are_the_programs() throws Exception {
        var round = Rounds.run(host, command, call("""
            argv: [sh, -c, 'cat; echo "$GREETING"; pwd; echo oops >&2; exit 3']
            stdin: "a\\n%s\\\\n"
            environment: {GREETING: "it's"}
            chdir: HERE
            ok: [3]
            """));
        assertThat(text(round.result(), "stdout")).isEqualTo("a\n%s\\n\nit's\n" + directory.toRealPath());
        assertThat(text(round.result(), "stderr")).isEqualTo("oops");
        assertThat(text(round.result(), "rc")).isEqualTo("3");
    }

    @Test
    void the_last_line_of_the_input_has_an_end() throws Exception {
        ModuleCall<CommandArguments> reads = call("{argv: [sh, -c, 'read x && echo \"<$x>\"'], stdin: yes}");
        assertThat(text(Rounds.run(host, command, reads).result(), "stdout")).isEqualTo("<yes>");
        ModuleCall<CommandArguments> nothing = call("{argv: [wc, -c], stdin: ''}");
        assertThat(text(Rounds.run(host, command, nothing).result(), "stdout")).isEqualTo("0");
    }

    @Test
    void what_creates_names_makes_a_second_run_unnecessary() throws Exception {
        ModuleCall<CommandArguments> call = call("{cmd: 'touch \"a b.1\"', chdir: HERE, creates: 'a b.*'}");
        Rounds.run(host, command, call);
        assertThat(Rounds.diff(host, command, call)).isInstanceOf(Change.None.class);
    }

    @Test
    void a_command_that_does_not_make_what_it_should_is_told_off() {
        ModuleCall<CommandArguments> call = call("{cmd: 'true', creates: HERE/never}");
        assertThatThrownBy(() -> Rounds.run(host, command, call))
                .hasMessageContaining("`creates` is still not satisfied");
    }

    /**
     * As with Ansible: many only need the file, such as a script of its own that stops a service.
     */
    @Test
    void what_removes_names_may_stay() throws Exception {
        Files.writeString(directory.resolve("x"), "kept");
        var round = Rounds.run(host, command, call("{cmd: cat HERE/x, removes: HERE/x}"));
        assertThat(text(round.result(), "stdout")).isEqualTo("kept");
    }

    @Test
    void several_commands_may_need_the_same_file() throws Exception {
        Files.writeString(directory.resolve("x"), "kept");
        ModuleCall<CommandArguments> call = call("{cmd: cat HERE/x, removes: HERE/x}");
        CommandState seen = Rounds.observe(host, command, call);
        List<Act> first = ((Change.Some<CommandState>) command.diff(seen, call)).acts();
        assertThat(command.diff(command.predict(seen, call, first), call)).isInstanceOf(Change.Some.class);
    }

    @Test
    void removes_and_unless_are_asked_on_the_host() throws Exception {
        ModuleCall<CommandArguments> clean = call("{cmd: rm HERE/x, removes: HERE/x}");
        assertThat(Rounds.diff(host, command, clean)).isInstanceOf(Change.None.class);
        Files.writeString(directory.resolve("x"), "");
        Rounds.run(host, command, clean);
        ModuleCall<CommandArguments> once = call("{argv: [sh, -c, echo ready > HERE/y], unless: grep -q ready HERE/y}");
        Rounds.run(host, command, once);
        assertThat(Rounds.diff(host, command, once)).isInstanceOf(Change.None.class);
    }

    @Test
    void a_failing_command_says_how_it_ended_and_what_it_said() {
        ModuleCall<CommandArguments> call = call("argv: [sh, -c, 'echo one; echo bad >&2; exit 7']\n");
        assertThatThrownBy(() -> Rounds.run(host, command, call)).isInstanceOfSatisfying(Failure.class, f -> {
            assertThat(f.what()).contains("exit 7").contains("status 7");
            assertThat(f.why()).isEqualTo("bad");
            assertThat(f.evidence()).containsExactly("one", "bad");
        });
        assertThatThrownBy(() -> Rounds.run(host, command, call("cmd: no-such-program-here")))
                .isInstanceOfSatisfying(Failure.class, f -> assertThat(f.help()).contains("not found"));
    }

    @Test
    void a_command_that_only_reads_is_run_to_look_and_never_changes_anything() throws Exception {
        Files.writeString(directory.resolve("x"), "hello\n");
        ModuleCall<CommandArguments> call = call("{cmd: cat HERE/x, read_only: true}");
        CommandState state = Rounds.observe(host, command, call);
        assertThat(command.diff(state, call)).isInstanceOf(Change.None.class);
        assertThat(text(command.result(state, call), "stdout")).isEqualTo("hello");
        ModuleCall<CommandArguments> missing = call("{cmd: cat HERE/z, read_only: true}");
        assertThat(Rounds.diff(host, command, missing)).isInstanceOfSatisfying(Change.Blocked.class, b -> {
            assertThat(b.lifted()).isEqualTo(Change.Lifted.BY_ACTS);
            assertThat(b.why()).contains("No such file");
        });
    }

    @Test
    void secrets_travel_as_secrets_and_are_told_nowhere() throws Exception {
        ModuleCall<CommandArguments> call = call("""
            argv: [sh, -c, 'test "$P" = hunter22 && cat && exit 5']
            stdin: hunter33
            environment: {P: hunter22}
            """, "stdin", "environment");
        var change = (Change.Some<CommandState>) Rounds.diff(host, command, call);
        assertThat(change.toString()).doesNotContain("hunter33");
        Script script = CommandScript.run(call);
        assertThat(script.toString()).doesNotContain("hunter33").contains("••••••");
        ModuleCall<CommandArguments> words = call("cmd: false --password hunter44", "cmd");
        assertThat(Rounds.diff(host, command, words).toString()).doesNotContain("hunter44");
        assertThatThrownBy(() -> Rounds.run(host, command, words)).hasMessage("the command exited with status 1");
    }

    @Test
    void a_command_declares_what_it_disrupts() throws Exception {
        assertThat(disruptions("{cmd: 'true'}")).isEmpty();
        assertThat(disruptions("{cmd: 'true', disrupts: etcd}"))
                .containsExactly(new Disruption(new Disruption.Unit("etcd.service"), Disruption.Extent.UNKNOWN));
        assertThat(disruptions("{cmd: 'true', disrupts: host, creates: HERE/x}"))
                .containsExactly(new Disruption(new Disruption.WholeHost(), Disruption.Extent.UNKNOWN));
        assertThatThrownBy(() -> call("{cmd: 'true', disrupts: etcd, read_only: true}"))
                .hasStackTraceContaining("mutually exclusive");
        assertThatThrownBy(() -> call("{cmd: 'true', disrupts: 'a b'}")).hasStackTraceContaining("one unit");
    }

    private List<Disruption> disruptions(String yaml) throws Exception {
        return act(yaml).effects(Disruption.class).toList();
    }

    private Act act(String yaml) throws Exception {
        return ((Change.Some<CommandState>) Rounds.diff(withSystemctl("return 1"), command, call(yaml)))
                .acts()
                .getFirst();
    }

    @Test
    void a_command_that_declares_nothing_may_disrupt_anything() throws Exception {
        assertThat(act("{cmd: 'true'}").effects())
                .filteredOn(effect -> !(effect instanceof CommandOutline))
                .containsExactly(HiddenContent.ARGUMENTS, new UndeclaredDisruption());
        assertThat(act("{cmd: 'true', disrupts: a}").effects()).doesNotContain(new UndeclaredDisruption());
        Act harmless = act("{cmd: 'true', disrupts: none}");
        assertThat(harmless.effects()).hasOnlyElementsOfTypes(CommandOutline.class, HiddenContent.class);
        assertThat(harmless.kind()).isEqualTo(Act.Kind.CHANGE);
    }

    @Test
    void only_what_a_command_names_is_inferred_and_its_act_stays_the_same() throws Exception {
        assertThat(inferred("systemctl stop a"))
                .containsExactly(new Disruption(new Disruption.Unit("a.service"), Disruption.Extent.LASTING));
        assertThat(inferred("docker restart a"))
                .containsExactly(new Disruption(new Disruption.Container("a"), Disruption.Extent.UNKNOWN));
        assertThat(inferred("systemctl reboot"))
                .containsExactly(new Disruption(new Disruption.WholeHost(), Disruption.Extent.UNKNOWN));
        assertThat(inferred("pkill a")).isEmpty();
        assertThat(inferred("systemctl reload a")).isEmpty();
    }

    private List<Effect> inferred(String line) throws Exception {
        Act act = act("{cmd: " + line + "}");
        assertThat(act.disrupts()).isFalse();
        return act.effects(InferredEffects.class)
                .flatMap(found -> found.effects().stream())
                .toList();
    }

    @Test
    void the_locale_of_the_task_applies_to_the_command() throws Exception {
        assertThat(text(
                        Rounds.run(host, command, call("{cmd: locale charmap, environment: {LANG: C.UTF-8}}"))
                                .result(),
                        "stdout"))
                .isEqualTo("UTF-8");
        assertThat(text(
                        Rounds.run(
                                        host,
                                        command,
                                        call("{cmd: printenv LC_ALL, environment: {LANG: C.UTF-8, LC_ALL: C}}"))
                                .result(),
                        "stdout"))
                .isEqualTo("C");
        assertThat(Rounds.diff(
                        host,
                        command,
                        call("{cmd: 'false', unless: 'locale charmap | grep UTF-8', environment: {LANG: C.UTF-8}}")))
                .isInstanceOf(Change.None.class);
    }

    @Test
    void a_disrupted_unit_must_exist_on_some_host_of_the_play() throws Exception {
        String missing = "echo LoadState=not-found; echo ActiveState=inactive";
        ModuleCall<CommandArguments> call = call("{cmd: 'true', disrupts: ectd}");

        assertThat(Rounds.diff(withSystemctl(missing, withSystemctl(missing)), command, call))
                .isInstanceOfSatisfying(Change.Blocked.class, blocked -> {
                    assertThat(blocked.why()).contains("ectd.service");
                    assertThat(blocked.lifted()).isEqualTo(Change.Lifted.BY_ACTS);
                });
        assertThat(Rounds.diff(withSystemctl(missing, withSystemctl("echo LoadState=loaded")), command, call))
                .isInstanceOf(Change.Some.class);
        assertThat(Rounds.diff(withSystemctl(missing), command, call("{cmd: 'true', disrupts: ectd, creates: HERE}")))
                .isInstanceOf(Change.None.class);

        Files.createFile(directory.resolve("ectd.yaml"));
        assertThat(Rounds.diff(withSystemctl(missing), command, call))
                .as("a static pod")
                .isInstanceOf(Change.Some.class);
    }

    /** Returns a host whose {@code systemctl} runs the given code, and whose static pods are in the test's directory. */
    private HostAccess withSystemctl(String code, HostAccess... others) {
        return new LocalHost() {
            @Override
            public String name() {
                return "host with " + others.length + " others";
            }

            @Override
            public List<HostAccess> partitionHosts() {
                return Stream.concat(Stream.of(this), Stream.of(others)).toList();
            }

            @Override
            public ScriptResult run(Script script) throws InterruptedException {
                return super.run(new Script(
                        "systemctl() { " + code + "; }\n"
                                + script.text().replace("/etc/kubernetes/manifests", directory.toString()),
                        script.parameters(),
                        script.environment(),
                        script.deadline()));
            }
        };
    }
}
