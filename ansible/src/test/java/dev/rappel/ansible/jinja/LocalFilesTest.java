package dev.rappel.ansible.jinja;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.ansible.jinja.lookup.Lookups;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.JinjaContext;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.Vault;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalFilesTest {
    @TempDir
    Path root;

    private final Map<String, Binding> variables = new HashMap<>();
    private final LocalFiles files = new LocalFiles(new Vault(List.of()));
    private final JinjaContext context =
            new JinjaContext(Templates.context(variables).variables(), files, _ -> Optional.empty());

    @BeforeEach
    void setSearchPath() {
        variables.put("ansible_search_path", Templates.yaml("['" + root.resolve("role") + "', '" + root + "']"));
    }

    private Path write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return Files.writeString(file, text);
    }

    private Binding render(String text, Map<String, Value> options) throws IOException {
        return files.render(
                write("role/templates/main.j2", text), context, new LinkedHashMap<>(options), Templates.SPAN);
    }

    private Binding evaluate(String expression) {
        return Templates.evaluate(JinjaTemplate.Kind.EXPRESSION, expression, context);
    }

    @Test
    void the_search_prefers_the_role_and_the_subdirectory() throws IOException {
        for (String name : List.of("a", "files/a", "role/a", "role/files/a")) {
            Path file = write(name, "");
            assertThat(Lookups.findFile(List.of(root.resolve("role"), root), "files", "a"))
                    .contains(file);
        }
    }

    @Test
    void includes_see_local_variables_and_imports_do_not() throws IOException {
        variables.put("v", Templates.text("V"));
        write("templates/item.j2", "<{{ i }}>\n");
        write("role/templates/macros.j2", "{% macro m() %}{{ v | default('-') }}{% endmacro %}");
        String text = """
                # {{ ansible_managed }}
                {% for i in [1, 2] %}{% include 'item.j2' %}{% endfor %}{% include 'no.j2' ignore missing %}
                {% import 'macros.j2' as lib %}{% from 'macros.j2' import m as seen with context %}
                {{ lib.m() }}{{ seen() }}
                """;
        assertThat(render(text, Map.of())).isEqualTo(Templates.text("# Ansible managed\n<1><2>-V\n"));
        assertThat(files.used()).hasSize(3);
    }

    @Test
    void options_change_the_syntax() throws IOException {
        Map<String, Value> options = Map.of(
                "variable_start_string",
                new Value.Text("[%"),
                "variable_end_string",
                new Value.Text("%]"),
                "newline_sequence",
                new Value.Text("\\r\\n"),
                "lstrip_blocks",
                new Value.Text("yes"));
        assertThat(render("{{ a }}\n  {% if 1 %}[% [1][0] %]{% endif %}\n", options))
                .isEqualTo(Templates.text("{{ a }}\r\n1\r\n"));
    }

    @Test
    void an_undefined_variable_is_reported_at_its_line() throws IOException {
        assertThat(render("a\r\nb\r\n{{ missing }}", Map.of()))
                .isInstanceOfSatisfying(
                        Binding.Failed.class,
                        failed -> assertThat(
                                        failed.diagnostic().span().orElseThrow().at())
                                .endsWith("main.j2:3:4"));
    }

    @Test
    void lookups_read_the_current_files() throws IOException {
        write("role/files/a.txt", "one\n");
        write("role/files/.b.txt", "");
        write("role/templates/t.j2", "{{ [x] }}\n");
        assertThat(evaluate("lookup('file', 'a.txt')")).isEqualTo(Templates.text("one"));
        Path file = write("role/files/a.txt", "three\n");
        assertThat(evaluate("lookup('file', 'a.txt', rstrip=false)")).isEqualTo(Templates.text("three\n"));
        assertThat(evaluate("lookup('fileglob', '*.t[w-y]t')")).isEqualTo(Templates.text(file.toString()));
        assertThat(evaluate("lookup('template', 't.j2', template_vars={'x': 1})"))
                .isEqualTo(Templates.yaml("[1]"));
        assertThat(evaluate("query('file', 'no', errors='ignore')")).isEqualTo(Templates.yaml("[]"));
    }

    @Test
    void a_first_found_loop_skips_undefined_names_and_searches_by_action() throws IOException {
        write("role/files/a.yml", "");
        Path file = write("role/vars/a.yml", "");
        variables.put("ansible_task_action", Templates.text("include_vars"));
        Binding terms = new Binding.Sequence(List.of(() -> new Binding.Undefined("os"), () -> Templates.text("a.yml")));
        assertThat(Lookups.loop("first_found", terms, context, Templates.SPAN))
                .isEqualTo(Templates.yaml("['" + file + "']"));
        assertThat(Lookups.loop("items", terms, context, Templates.SPAN)).isEqualTo(new Binding.Undefined("os"));
    }

    @Test
    void an_encrypted_template_renders_a_secret() throws IOException {
        Path file = write("secret.j2", """
                $ANSIBLE_VAULT;1.1;AES256
                35643062643431396233663134333363383838613664336635343830646635393064613263383233
                3163643734333939316537613862346663356232656162330a616637313538656364303864313335
                34656339333534376336613262366538353530323534616263393566666631393734383064353163
                3233663438363938660a336239363463633933356535646238303365363737373637323866343063
                6335
                """);
        LocalFiles unlocked = new LocalFiles(new Vault(List.of("pw".getBytes(StandardCharsets.UTF_8))));
        assertThat(unlocked.render(
                        file,
                        new JinjaContext(context.variables(), unlocked, context.environment()),
                        new LinkedHashMap<>(),
                        Templates.SPAN))
                .isEqualTo(new Binding.Known(new Value.Secret(new Value.Text("a2"))));
        assertThat(files.text(file, Templates.SPAN)).isInstanceOf(Binding.Failed.class);
    }
}
