package dev.rappel.ansible.modules.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.ansible.FileModulesFixture;
import dev.rappel.modules.file.path.StatFields;
import dev.rappel.testkit.Rounds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("shell")
class AnsibleStatModuleTest extends FileModulesFixture {
    private final AnsibleStatModule stat = new AnsibleStatModule();

    private Optional<Value.MapValue> stat(String yaml, List<Act> earlier) throws Exception {
        var call = call(stat, yaml);
        return stat.predict(Rounds.observe(host(), stat, call), call, earlier).fields();
    }

    @Test
    void reports_the_fields_of_ansible() throws Exception {
        sh("echo x >f; ln -s f l; ln -s none dangling");
        Value.MapValue file = stat("path: @/l, follow: true", List.of()).orElseThrow();
        assertThat(text(file, "checksum")).isEqualTo("6fcf9dfbd479ed82697fee719b9f8c610a11ff2a");
        assertThat(text(file, "mtime")).startsWith(sh("stat -c %Y f") + ".");
        assertThat(text(stat("path: @/l", List.of()).orElseThrow(), "lnk_target"))
                .isEqualTo("f");
        assertThat(stat("path: @/dangling, follow: true", List.of())).contains(StatFields.MISSING);
    }

    @Test
    void is_known_only_if_earlier_acts_are_predictable() throws Exception {
        sh("touch f g");
        List<Act> removal = acts(new AnsibleFileModule(), "path: @/f, state: absent", List.of());
        assertThat(stat("path: @/f", removal)).contains(StatFields.MISSING);
        assertThat(text(stat("path: @/g", removal).orElseThrow(), "exists")).isEqualTo("true");
        assertThat(stat("path: @/n", acts(new AnsibleCopyModule(), "dest: @/n, content: x", List.of())))
                .isEmpty();
        Act install = Act.quiet(Act.Kind.CREATE, "nginx", "install").withDetails(Map.of("version", "1"));
        assertThat(stat("path: @/n", List.of(install))).isEmpty();
    }

    @Test
    void resolves_a_relative_path_against_the_login_directory() throws Exception {
        sh("touch f");
        // A connection's shell stores the login directory in this variable, and runs scripts elsewhere.
        Value.MapValue file =
                stat("path: f, environment: {rappel_directory: @}", List.of()).orElseThrow();
        assertThat(text(file, "exists")).isEqualTo("true");
        assertThat(text(file, "path")).isEqualTo("f");
    }
}
