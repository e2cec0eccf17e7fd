package dev.rappel.ansible.modules.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.MayStart;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.UndeclaredDisruption;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.command.CommandState;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ansible's command modules with real programs. The expected results are those of ansible-core 2.19. */
@Tag("shell")
class AnsibleCommandsHereTest {
    @TempDir
    Path directory;

    private final LocalHost host = new LocalHost();

    private <A extends Record> ModuleCall<A> call(ModuleSpec<A> spec, String yaml, String... secret) {
        return Arguments.call(spec.record(), yaml.replace("HERE", directory.toString()), secret);
    }

    private <A extends Record & AnsibleCommand> Map<String, Value> run(ModuleSpec<A> spec, String yaml)
            throws Exception {
        return Rounds.run(host, new AnsibleCommandModule<>(spec), call(spec, yaml))
                .result()
                .fields();
    }

    /** Returns the result of a task that needs no act. */
    private <A extends Record & AnsibleCommand> Map<String, Value> observe(ModuleSpec<A> spec, String yaml)
            throws Exception {
        var module = new AnsibleCommandModule<>(spec);
        var state = Rounds.observe(host, module, call(spec, yaml));
        assertThat(module.diff(state, call(spec, yaml))).isInstanceOf(Change.None.class);
        return module.result(state, call(spec, yaml)).fields();
    }

    private <A extends Record & AnsibleCommand> Act plan(ModuleSpec<A> spec, String yaml, String... secret)
            throws Exception {
        var change = Rounds.diff(host, new AnsibleCommandModule<>(spec), call(spec, yaml, secret));
        return ((Change.Some<CommandState>) change).acts().getFirst();
    }

    private static Value text(String text) {
        return new Value.Text(text);
    }

    @Test
    void arguments_are_split_and_expanded_as_in_python() throws Exception {
        String task = """
            cmd: |
              printf <%s> '$A' ${A}b $Ab $rappel_mode "\\\\$ \\" \\x" * | ~/x a~ $ ${A ""
            environment: {A: "1 2", HOME: /h/}
            """;
        assertThat(run(AnsibleCommandModule.COMMAND, task))
                .containsEntry("stdout", text("<1 2><1 2b><$Ab><$rappel_mode><\\$ \" \\x><*><|></h/x><a~><$><${A><>"));
        assertThat(run(AnsibleCommandModule.COMMAND, "{argv: [echo, $HOME, 'a\\nb'], expand_argument_vars: false}"))
                .containsEntry("stdout", text("$HOME a\\nb"));
    }

    @Test
    void a_failure_is_a_result() throws Exception {
        assertThat(run(AnsibleCommandModule.SHELL, "cmd: echo a; echo; echo; echo e >&2; exit 3"))
                .containsEntry("failed", new Value.Bool(true))
                .containsEntry("rc", new Value.Int(3))
                .containsEntry("stdout", text("a"))
                .containsEntry("stderr_lines", new Value.ListValue(List.of(text("e"))))
                .containsKeys("cmd", "start", "end", "delta", "msg");
    }

    @Test
    void a_program_that_cannot_start_reports_its_errno() throws Exception {
        Files.writeString(directory.resolve("plain"), "echo no interpreter line\n");
        assertThat(run(AnsibleCommandModule.COMMAND, "cmd: no-such-program"))
                .containsEntry("rc", new Value.Int(2))
                .containsEntry("changed", new Value.Bool(false));
        assertThat(run(AnsibleCommandModule.COMMAND, "cmd: HERE/plain")).containsEntry("rc", new Value.Int(13));
        assertThat(directory.resolve("plain").toFile().setExecutable(true)).isTrue();
        assertThat(run(AnsibleCommandModule.COMMAND, "{cmd: ./plain, chdir: HERE}"))
                .containsEntry("rc", new Value.Int(8));
        assertThat(run(AnsibleCommandModule.SHELL, "cmd: no-such-program")).containsEntry("rc", new Value.Int(127));
        assertThat(run(AnsibleCommandModule.COMMAND, "{cmd: ls, chdir: HERE/missing}"))
                .containsEntry("rc", new Value.Nothing())
                .containsEntry("failed", new Value.Bool(true));
    }

    @Test
    void input_always_gets_a_line_break_unless_told_otherwise() throws Exception {
        assertThat(run(AnsibleCommandModule.COMMAND, "{cmd: cat, stdin: \"a\\n\", strip_empty_ends: false}"))
                .containsEntry("stdout", text("a\n\n"))
                .containsEntry("stdout_lines", new Value.ListValue(List.of(text("a"), text(""))));
        assertThat(run(AnsibleCommandModule.COMMAND, "{cmd: wc -c, stdin: a, stdin_add_newline: false}"))
                .containsEntry("stdout", text("1"));
    }

    @Test
    void the_c_locale_becomes_utf_8_and_any_path_works() throws Exception {
        assertThat(run(
                        AnsibleCommandModule.SHELL,
                        "{cmd: echo $LC_CTYPE $PATH, environment: {LANG: C, LC_ALL: '', LC_CTYPE: '', PATH: /none}}"))
                .containsEntry("stdout", text("C.UTF-8 /none"));
    }

    @Test
    void creates_and_removes_skip_the_command_and_are_not_verified() throws Exception {
        run(AnsibleCommandModule.COMMAND, "{cmd: touch 'a b', chdir: HERE, creates: other}");
        assertThat(observe(AnsibleCommandModule.COMMAND, "{cmd: 'false', chdir: HERE, creates: a *}"))
                .containsEntry("rc", new Value.Int(0))
                .containsEntry("stdout", text("skipped, since a * exists"));
        assertThat(observe(AnsibleCommandModule.SHELL, "{cmd: 'false', chdir: HERE, creates: other, removes: gone}"))
                .containsEntry("stdout", text("skipped, since gone does not exist"));
    }

    @Test
    void a_read_only_command_runs_while_planning_unless_it_interrupts() throws Exception {
        assertThat(observe(AnsibleCommandModule.SHELL, "{cmd: exit 4, read_only: true}"))
                .containsEntry("rc", new Value.Int(4))
                .containsEntry("failed", new Value.Bool(true));
        Act act = plan(AnsibleCommandModule.SHELL, "{cmd: 'touch HERE/ran; exit; service a restart', read_only: true}");
        assertThat(act.disrupts()).isTrue();
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    @Test
    void a_command_that_declares_nothing_may_disrupt_anything() throws Exception {
        assertThat(plan(AnsibleCommandModule.RAW, "cmd: service a restart; ./b").effects())
                .contains(new UndeclaredDisruption());
        assertThat(plan(AnsibleCommandModule.SHELL, "{cmd: pkill b, disrupts: none}")
                        .effects())
                .hasOnlyElementsOfTypes(CommandOutline.class, MayStart.class, HiddenContent.class);
        assertThat(plan(AnsibleCommandModule.SHELL, "{cmd: service a restart, disrupts: none}")
                        .disrupts())
                .isTrue();
        assertThat(plan(AnsibleCommandModule.SHELL, "cmd: docker restart a").effects())
                .contains(new InferredEffects(
                        List.of(new Disruption(new Disruption.Container("a"), Disruption.Extent.UNKNOWN))));
    }

    @Test
    void the_command_line_determines_the_disruptions() throws Exception {
        assertThat(plan(AnsibleCommandModule.COMMAND, "cmd: systemctl stop a b.socket")
                        .effects(Disruption.class))
                .containsExactly(
                        new Disruption(new Disruption.Unit("a.service"), Disruption.Extent.LASTING),
                        new Disruption(new Disruption.Unit("b.socket"), Disruption.Extent.LASTING));
        assertThat(plan(AnsibleCommandModule.RAW, "cmd: test -e x && service a stop; systemctl stop $b")
                        .effects(Disruption.class))
                .containsExactly(
                        new Disruption(new Disruption.Unit("a.service"), Disruption.Extent.UNKNOWN),
                        new Disruption(new Disruption.WholeHost(), Disruption.Extent.UNKNOWN));
        Act start = plan(AnsibleCommandModule.SHELL, "cmd: systemctl start a");
        assertThat(start.disrupts()).isFalse();
        assertThat(start.startsService()).isTrue();
    }

    @Test
    void a_command_that_does_nothing_but_reload_is_marked() throws Exception {
        assertThat(plan(AnsibleCommandModule.COMMAND, "cmd: systemctl reload a").effects())
                .contains(new Disruption.Reload());
        assertThat(plan(AnsibleCommandModule.SHELL, "cmd: systemctl reload a || systemctl restart a")
                        .effects())
                .doesNotContain(new Disruption.Reload());
    }

    @Test
    void a_restart_in_the_background_is_marked_as_detached() throws Exception {
        assertThat(plan(AnsibleCommandModule.SHELL, "cmd: (sleep 1; service a restart) &")
                        .effects())
                .contains(new Disruption.Detached());
        assertThat(plan(AnsibleCommandModule.SHELL, "cmd: service a stop; nohup a &")
                        .effects())
                .doesNotContain(new Disruption.Detached());
    }

    @Test
    void a_command_that_is_known_later_is_judged_by_its_source() {
        var module = new AnsibleCommandModule<>(AnsibleCommandModule.SHELL);
        assertThat(module.mayDisrupt(Map.of("cmd", "\"systemctl restart {{ found.stdout }}\"")))
                .isTrue();
        assertThat(module.mayDisrupt(Map.of("cmd", "echo {{ found.stdout }}"))).isFalse();
    }

    @Test
    void a_secret_command_is_guarded_but_not_shown() throws Exception {
        Act act = plan(AnsibleCommandModule.SHELL, "cmd: login hunter2 && systemctl restart a", "cmd");
        assertThat(act.disrupts()).isTrue();
        assertThat(act.toString()).doesNotContain("hunter2");
    }

    @Test
    void a_script_is_uploaded_run_and_removed() throws Exception {
        Files.writeString(directory.resolve("my script"), "#!/bin/sh\necho \"${0##*/} $1 $2 $PWD\"\n");
        assertThat(run(
                        AnsibleCommandModule.SCRIPT,
                        "{cmd: \"'HERE/my script' 'a b' $A\", chdir: /, environment: {A: c, HOME: HERE}}"))
                .containsEntry("stdout", text("my script a b c /\n"));
        assertThat(directory.toFile().list()).containsExactly("my script");
        assertThat(observe(AnsibleCommandModule.SCRIPT, "{cmd: x, creates: /}"))
                .containsEntry("skipped", new Value.Bool(true));

        Files.writeString(directory.resolve("restart"), "#!/bin/bash\nsystemctl restart a\n");
        assertThat(plan(AnsibleCommandModule.SCRIPT, "{cmd: HERE/restart, read_only: true}")
                        .disrupts())
                .isTrue();
    }
}
