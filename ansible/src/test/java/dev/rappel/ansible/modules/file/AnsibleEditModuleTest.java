package dev.rappel.ansible.modules.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.ansible.FileModulesFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("shell")
class AnsibleEditModuleTest extends FileModulesFixture {
    private final Module<AnsibleLineinfileArguments, ?> line = new AnsibleEditModule<>(AnsibleEditModule.LINEINFILE);
    private final Module<AnsibleBlockinfileArguments, ?> block = new AnsibleEditModule<>(AnsibleEditModule.BLOCKINFILE);
    private final Module<AnsibleReplaceArguments, ?> replace = new AnsibleEditModule<>(AnsibleEditModule.REPLACE);

    @Test
    void creates_the_file_and_its_directory() throws Exception {
        assertThat(blocker(line, "path: @/d/f, line: a")).contains("does not exist");
        assertThat(text(apply(line, "path: @/d/f, line: a, create: true, mode: '0600'"), "msg"))
                .isEqualTo("line added and ownership, perms or SE linux context changed");
        assertThat(modes(".")).isEqualTo("d/f:f600 d:d755");
    }

    @Test
    void reports_removed_lines_and_the_backup() throws Exception {
        sh("printf 'a\\nb\\na\\n' >f");
        Value.MapValue result = apply(line, "path: @/f, line: a, state: absent, backup: true");
        assertThat(text(result, "found")).isEqualTo("2");
        assertThat(Path.of(text(result, "backup"))).hasContent("a\nb\na\n");
    }

    @Test
    void keeps_crlf() throws Exception {
        sh("printf 'a=1\\r\\nb=2\\r\\n' >f");
        assertThat(plan(line, "path: @/f, line: a=1", List.of())).isInstanceOf(Change.None.class);
        apply(line, "path: @/f, regexp: ^b=, line: b=3");
        assertThat(Files.readString(directory.resolve("f"))).isEqualTo("a=1\r\nb=3\r\n");
    }

    @Test
    void makes_an_edit_that_is_not_idempotent_once_per_run() throws Exception {
        sh("echo a >f");
        Value.MapValue result = apply(replace, "path: @/f, regexp: a, replace: aa");
        assertThat(sh("cat f")).isEqualTo("aa");
        assertThat(result.fields()).containsOnlyKeys("msg", "rc");
        assertThat(text(result, "msg")).isEqualTo("1 replacements made");
    }

    @Test
    void manages_a_block_but_refuses_reversed_markers() throws Exception {
        sh("printf 'a\\nb\\n' >f; printf 'END\\nkeep\\nBEGIN\\n' >g");
        apply(block, "path: @/f, block: x, marker: '{mark}', insertafter: ^a");
        assertThat(sh("xargs <f")).isEqualTo("a BEGIN x END b");
        assertThat(blocker(block, "path: @/g, block: x, marker: '{mark}'")).contains("marker");
    }

    @Test
    void edits_an_ini_file() throws Exception {
        var ini = new AnsibleEditModule<>(AnsibleEditModule.INI_FILE);
        sh("printf '[a]\\n;k=0\\nk=1\\n\\n[b]\\nk=1\\n' >f");
        assertThat(text(apply(ini, "path: @/f, section: a, option: k, value: x"), "msg"))
                .isEqualTo("option changed");
        apply(ini, "path: @/f, section: a, option: n, values: [p, q], no_extra_spaces: true");
        apply(ini, "path: @/f, section: b, state: absent");
        assertThat(Files.readString(directory.resolve("f"))).isEqualTo("[a]\nk = x\nn=p\nn=q\n\n");
    }

    @Test
    void plans_an_edit_of_a_file_that_an_earlier_task_writes() throws Exception {
        List<Act> earlier = acts(new AnsibleCopyModule(), "dest: @/f, content: \"a\\n\"", List.of());
        assertThat(acts(line, "path: @/f, line: b", earlier).getFirst().difference())
                .contains(new Act.Difference(new Value.Text("a\n"), new Value.Text("a\nb\n")));
    }

    @Test
    void fails_with_the_rc_of_ansible() throws Exception {
        assertThat(text(blockedResult(replace, "path: @/none, regexp: a"), "rc"))
                .isEqualTo("257");
        assertThat(text(blockedResult(line, "path: @, line: a"), "rc")).isEqualTo("256");
    }
}
