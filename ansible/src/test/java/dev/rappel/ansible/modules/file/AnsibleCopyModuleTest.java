package dev.rappel.ansible.modules.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.ansible.FileModulesFixture;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class AnsibleCopyModuleTest extends FileModulesFixture {
    private final AnsibleCopyModule copy = new AnsibleCopyModule();

    @Test
    void writes_structured_content_as_json() throws Exception {
        Value.MapValue result = apply(copy, "dest: @/f, content: {a: [1, 2.5, true, null], b: ü}");
        assertThat(sh("cat f")).isEqualTo("{\"a\": [1, 2.5, true, null], \"b\": \"\\u00fc\"}");
        assertThat(text(result, "checksum")).isEqualTo(sh("sha1sum <f | cut -c-40"));
        assertThat(text(result, "mode")).isEqualTo("0644");
    }

    @Test
    void copies_into_existing_and_new_directories() throws Exception {
        sh("echo x >a; chmod 751 a; mkdir -p out/d; ln -s d out/l");
        apply(copy, "src: @/a, dest: @/out/l, mode: preserve");
        apply(copy, "src: @/a, dest: @/out/n/m/, directory_mode: '0750'");
        assertThat(modes("out")).isEqualTo("d/a:f751 d:d755 l:l777 n/m/a:f644 n/m:d750 n:d750");
        assertThat(blocker(copy, "src: @/a, dest: @/none/a")).contains("no such directory");
        assertThat(blocker(copy, "content: x, dest: @/out")).contains("is a directory");
    }

    @Test
    void creates_all_parents_before_it_sets_their_mode() throws Exception {
        sh("echo x >a; mkdir s; chmod 2755 s");
        apply(copy, "src: @/a, dest: @/s/n/m/, directory_mode: o-rx");
        assertThat(modes("s")).isEqualTo("n/m/a:f644 n/m:d2750 n:d2750");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "src: @/t/a, dest: @/s/n/m/, directory_mode: '0750'",
                "src: @/t, dest: @/s/n/m, directory_mode: '0750'"
            })
    void resumes_below_a_setgid_directory_with_the_same_result(String arguments) throws Exception {
        assertResumable(
                copy,
                arguments,
                "mkdir -p s t/d/e t/empty; echo 1 >t/a; echo 2 >t/d/e/b; [ $(id -u) != 0 ] || chgrp 1 s; chmod 2755 s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"src: @/t, dest: @/s/n/m/, remote_src: true", "src: @/t/, dest: @/s/n, remote_src: true"})
    @Tag("slow")
    void so_does_a_copy_on_the_host(String arguments) throws Exception {
        resumes_below_a_setgid_directory_with_the_same_result(arguments);
    }

    @Test
    void copies_directories() throws Exception {
        sh("mkdir -p t/s/e out; echo 1 >t/a; echo 2 >t/s/b; chmod 700 t/a t/s; ln -s a t/l; ln -s none t/x");
        apply(copy, "src: @/t, dest: @/out, mode: '0640'");
        assertThat(modes("out/t")).isEqualTo("a:f640 l:f640 s/b:f640 s/e:d755 s:d755 x:l777");
        sh("rm t/l t/x");
        apply(copy, "src: @/t/, dest: @/remote, remote_src: true");
        assertThat(modes("remote")).isEqualTo("a:f700 s/b:f644 s/e:d755 s:d700");
    }

    @Test
    void keeps_a_backup_and_the_old_mode() throws Exception {
        sh("echo old >f; chmod 600 f");
        Value.MapValue result = apply(copy, "content: new, dest: @/f, backup: true, validate: 'grep -q new %s'");
        assertThat(Path.of(text(result, "backup_file"))).hasContent("old");
        assertThat(text(result, "mode")).isEqualTo("0600");
    }

    @Test
    void leaves_nothing_behind_when_validation_fails() throws Exception {
        assertThatThrownBy(() -> run(copy, "content: new, dest: @/f, validate: 'grep -q other %s'"))
                .isInstanceOf(Failure.class);
        assertThat(modes(".")).isEmpty();
    }

    @Test
    void follows_or_replaces_a_link() throws Exception {
        sh("echo old >f; ln -s f l");
        assertThat(plan(copy, "content: a, dest: @/l, force: false", List.of())).isInstanceOf(Change.None.class);
        apply(copy, "content: a, dest: @/l, follow: true");
        apply(copy, "content: b, dest: @/l");
        assertThat(sh("cat f l")).isEqualTo("ab");
    }

    @Test
    void gives_a_replaced_file_the_mode_of_its_source_on_the_host() throws Exception {
        sh("echo 1 >a; echo 2 >b; chmod 710 a");
        apply(copy, "src: @/a, dest: @/b, remote_src: true");
        apply(copy, "src: @/a, dest: @/c, remote_src: true");
        assertThat(modes(".")).isEqualTo("a:f710 b:f710 c:f644");
    }

    @Test
    void plans_into_a_directory_that_an_earlier_task_creates() throws Exception {
        sh("echo x >a");
        List<Act> earlier = acts(new AnsibleFileModule(), "path: @/d, state: directory", List.of());
        assertThat(acts(new AnsibleTemplateModule(), "src: @/a, content: y, dest: @/d", earlier))
                .extracting(Act::subject)
                .containsExactly(directory + "/d/a");
    }

    @Test
    void expands_paths() throws Exception {
        sh("mkdir -p a/b; ln -s a/b l");
        apply(copy, "content: x, dest: '~/l/../${N}-$N-$UNSET', environment: {HOME: @, N: n}");
        assertThat(modes("a")).isEqualTo("b:d755 n-n-$UNSET:f644");
    }
}
