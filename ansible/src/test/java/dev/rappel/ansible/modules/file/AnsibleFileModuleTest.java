package dev.rappel.ansible.modules.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.modules.file.ansible.FileModulesFixture;
import dev.rappel.modules.file.ansible.ModeExpression;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("shell")
class AnsibleFileModuleTest extends FileModulesFixture {
    private final AnsibleFileModule file = new AnsibleFileModule();

    @Test
    void creates_parents_like_the_kernel() throws Exception {
        sh("mkdir s; chmod 2775 s");
        apply(file, "path: @/s/a/b, state: directory");
        apply(file, "path: @/s/c/d, state: directory, mode: '750'");
        assertThat(modes("s")).isEqualTo("a/b:d2755 a:d2755 c/d:d750 c:d750");
    }

    @Test
    void recurses_with_a_symbolic_mode_and_through_links() throws Exception {
        sh("mkdir -p d/e o; touch d/f d/x o/g far near; chmod 755 d/x; ln -s far hop;"
                + " ln -s ../o d/l; ln -s ../hop d/m; ln -s ../near d/n; ln -s none d/z");
        apply(file, "path: @/d, recurse: true, mode: 'u=rwX,g=rX,o='");
        assertThat(modes("."))
                .isEqualTo("d/e:d750 d/f:f640 d/l:l777 d/m:l777 d/n:l777 d/x:f750 d/z:l777 d:d750 far:f644"
                        + " hop:l777 near:f640 o/g:f640 o:d750");
    }

    @Test
    void leaves_backups_out_of_a_recursion() throws Exception {
        sh("mkdir -p d/.rappel-backup; touch d/f d/.rappel-backup/f");
        apply(file, "path: @/d, recurse: true, mode: '0777'");
        assertThat(modes("d")).isEqualTo(".rappel-backup/f:f644 .rappel-backup:d755 f:f777");
    }

    @Test
    void defers_a_task_on_an_entry_whose_directory_changes_recursively() throws Exception {
        sh("mkdir d; touch d/f");
        List<Act> earlier = acts(file, "path: @/d, recurse: true, mode: '0700'", List.of());
        assertThat(plan(file, "path: @/d/f, mode: '0644'", earlier)).isInstanceOf(Change.Blocked.class);
    }

    @Test
    void links_and_sets_the_mode_of_the_target() throws Exception {
        sh("touch t f; mkdir empty full; touch full/x");
        assertThat(blocker(file, "path: @/l, src: none, state: link")).contains("does not exist");
        assertThat(blocker(file, "path: @/f, src: t, state: link")).contains("refusing");
        assertThat(blocker(file, "path: @/full, src: @/t, state: link, force: true"))
                .contains("refusing");
        apply(file, "path: @/l, src: t, state: link, mode: '0600'");
        apply(file, "path: @/empty, src: @/t, state: link, force: true");
        apply(file, "path: @/f, src: @/t, state: hard, force: true");
        apply(file, "path: @/full, state: absent");
        assertThat(modes(".")).isEqualTo("empty:l777 f:f600 l:l777 t:f600");
    }

    @Test
    void touches_on_every_run() throws Exception {
        apply(file, "path: @/t, state: touch, mode: g+w");
        apply(file, "path: @/t, state: touch");
        apply(file, "path: @/t, modification_time: '202001020304.05'");
        assertThat(sh("stat -c %y t | cut -c 1-19; stat -c %a t")).isEqualTo("2020-01-02 03:04:05\n664");
        // YAML reads an unquoted 202101020304.00 as a number, which loses a zero.
        apply(file, "path: @/t, modification_time: '202101020304.0'");
        assertThat(sh("stat -c %y t | cut -c 1-19")).isEqualTo("2021-01-02 03:04:00");
    }

    @Test
    void evaluates_symbolic_modes() {
        assertThat(new ModeExpression("u+s,g=u-w,o+t").apply(0640, false, 0)).isEqualTo(05640);
        assertThat(new ModeExpression("+wX").apply(0400, true, 027)).isEqualTo(0711);
        assertThatThrownBy(() -> new ModeExpression("0999")).hasMessageContaining("not a mode");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "path: @/s/new, state: link, src: f",
                "path: @/s/old, state: link, src: g",
                "path: @/s/g, state: link, src: f, force: true",
                "path: @/s/new, state: hard, src: @/s/f",
                "path: @/s/new, state: touch, mode: '0600'",
                "path: @/s/a/b, state: directory, mode: '0750'"
            })
    void resumes_below_a_setgid_directory_with_the_same_result(String arguments) throws Exception {
        assertResumable(
                new AnsibleFileModule(),
                arguments,
                "mkdir s; [ $(id -u) != 0 ] || chgrp 1 s; chmod 2755 s; echo 1 >s/f; echo 2 >s/g; ln -s f s/old");
    }
}
