package dev.rappel.dist;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.playbook.read.PlaybookSchema;
import dev.rappel.engine.registry.Modules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The schema for editors, tried with a validator. */
final class PlaybookSchemaTest {
    private static final Pattern PLAY = Pattern.compile("(?m)^[- ] (hosts|import_playbook):");

    private final Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
            .getSchema(PlaybookSchema.of(Modules.installed()).toString());

    private List<String> mistakes(String playbook) {
        JsonNode node = JsonMapper.shared().valueToTree(new Yaml().load(playbook));
        return schema.validate(node.toString(), InputFormat.JSON).stream()
                .map(Object::toString)
                .toList();
    }

    @Test
    void every_shipped_playbook_fits() throws Exception {
        try (Stream<Path> files = Files.walk(Path.of("../playbooks"))) {
            List<Path> playbooks = files.filter(f -> f.toString().endsWith(".yml"))
                    .filter(f -> !f.endsWith("hosts.yml"))
                    .toList();
            assertThat(playbooks).hasSizeGreaterThan(8);
            for (Path playbook : playbooks) {
                String text = Files.readString(playbook);
                boolean taskFile = !PLAY.matcher(text).find();
                assertThat(mistakes(taskFile ? "- hosts: all\n  tasks:\n" + text.indent(4) : text))
                        .as(playbook.toString())
                        .isEmpty();
            }
        }
    }

    @Test
    void the_example_of_every_module_fits() {
        for (ModuleSpec<?> module : Modules.installed().all()) {
            String play = "- hosts: all\n  tasks:\n" + module.example().indent(4);
            assertThat(mistakes(play)).as(module.name() + "\n" + play).isEmpty();
        }
    }

    @Test
    void ansibles_words_that_a_playbook_may_have_are_no_mistakes() {
        assertThat(mistakes("""
            - hosts: all
              tasks:
                - ansible.builtin.copy: {content: a, dest: /a}
                - ansible.builtin.apt: {pkg: nginx, force_apt_get: true}
                - yum: {name: nginx, state: installed}
                - copy: {src: /a, dest: /b, remote_src: true}
                - shell: make install
                  args: {chdir: /src}
            """)).isEmpty();
    }

    @Test
    void mistakes_are_found() {
        assertThat(mistakes("- hosts: all\n  taks: []\n")).isNotEmpty();
        assertThat(mistakes("- hosts: all\n  tasks: [{copy: {source: x}}]\n")).isNotEmpty();
        assertThat(mistakes("- hosts: all\n  tasks: [{coppy: {dest: x}}]\n")).isNotEmpty();
    }

    @Test
    void every_keyword_is_explained() {
        JsonNode definitions = PlaybookSchema.of(Modules.installed()).get("definitions");
        for (String kind : List.of("play", "task")) {
            definitions
                    .get(kind)
                    .get("properties")
                    .properties()
                    .forEach(p -> assertThat(p.getValue().has("description"))
                            .as(p.getKey())
                            .isTrue());
        }
    }
}
