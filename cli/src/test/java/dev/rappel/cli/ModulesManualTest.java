package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.value.TypeNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the module reference from the modules' declarations, and compares it with the pages in docs. */
final class ModulesManualTest {
    private final StringBuilder page = new StringBuilder();

    @Test
    void the_native_reference_matches_the_declarations() throws IOException {
        List<ModuleSpec<?>> specs = Modules.installed().all();
        page.append("""
            # Modules

            These are the modules of [native playbooks](language.md); roles and Ansible playbooks have [their own](ansible-modules.md).
            Every registered result also has `changed`, `skipped` and `failed`. This page is generated from the modules' declarations, and
            `rappel modules NAME` prints the same.

            """);
        index(specs.stream().map(ModuleSpec::name));
        for (ModuleSpec<?> spec : specs) {
            page.append("\n## ").append(spec.name()).append("\n\n");
            describe(spec, Map.of());
        }
        assertMatches("modules.md");
    }

    @Test
    void the_ansible_reference_matches_the_declarations() throws IOException {
        SortedMap<String, AnsibleModule> modules = new TreeMap<>();
        for (AnsibleModule module : Modules.installed().ansibleModules().values()) {
            String name = module.spec().name();
            AnsibleModule other = modules.put(name.substring(name.lastIndexOf('.') + 1), module);
            assertThat(other).as("another module named like %s", name).isIn(null, module);
        }
        page.append("""
            # Ansible's modules

            These are the modules of [roles and Ansible playbooks](ansible.md), and of `rappel exec`. An argument that is not listed needs
            [ansible-core](ansible-core.md). The last part of a name also selects the module, and [Rappel's own modules](modules.md), such as `etcd.health`, work
            too. This page is generated from the modules' declarations, and `rappel modules --ansible NAME` prints the same.

            """);
        index(modules.keySet().stream());
        modules.forEach((name, module) -> {
            page.append("\n## %s\n\n`%s`\n\n".formatted(name, String.join("`, `", module.names())));
            describe(module.spec(), module.aliases());
        });
        assertMatches("ansible-modules.md");
    }

    private void assertMatches(String name) throws IOException {
        Path file = ManualTest.TOP.resolve("docs/reference").resolve(name);
        if (Boolean.getBoolean("golden.update")) {
            Path _ = Files.writeString(file, page);
        }
        assertThat(Files.readString(file))
                .as("docs/reference/%s is out of date; -Dgolden.update=true regenerates it", name)
                .isEqualTo(page.toString());
    }

    private void index(Stream<String> names) {
        page.append(names.map(name -> "[`%s`](#%s)".formatted(name, name.replace(".", "")))
                .collect(Collectors.joining(", ", "", "\n")));
    }

    private void describe(ModuleSpec<?> spec, Map<String, String> aliases) {
        page.append(spec.doc().strip()).append('\n');
        if (!spec.arguments().isEmpty()) {
            page.append("\n| argument | value | meaning |\n| --- | --- | --- |\n");
            spec.arguments().forEach(argument -> row(spec, argument, aliases));
        }
        for (DeclaredOutput field : spec.result()) {
            if (field.equals(spec.result().getFirst())) {
                page.append("\n| result | value | meaning |\n| --- | --- | --- |\n");
            }
            row(field);
        }
        for (DeclaredOutput fact : spec.facts()) {
            if (fact.equals(spec.facts().getFirst())) {
                page.append("\n| fact | value | meaning |\n| --- | --- | --- |\n");
            }
            row(fact);
        }
        if (!spec.example().isBlank()) {
            page.append("\n```yaml\n").append(spec.example().strip()).append("\n```\n");
        }
    }

    private void row(ModuleSpec<?> spec, DeclaredArgument argument, Map<String, String> aliases) {
        List<String> value = new ArrayList<>();
        value.add(TypeNames.name(argument.type()));
        if (argument.required()) {
            value.add("required");
        }
        argument.byDefault().ifPresent(d -> value.add("default `" + d + "`"));
        List<String> meaning = new ArrayList<>();
        meaning.add(argument.doc());
        if (spec.freeForm().filter(argument.name()::equals).isPresent()) {
            meaning.add("May be given free-form, after the module name.");
        }
        argument.variable().ifPresent(v -> meaning.add("Defaults to the variable `" + v + "`, if set."));
        aliases.keySet().stream()
                .filter(alias -> argument.name().equals(aliases.get(alias)))
                .sorted()
                .forEach(alias -> meaning.add("Alias: `" + alias + "`."));
        row(argument.name(), String.join(", ", value), String.join(" ", meaning));
    }

    private void row(DeclaredOutput field) {
        row(field.name(), TypeNames.name(field.type()), field.doc());
    }

    private void row(String name, String value, String meaning) {
        page.append("| `%s` | %s | %s |\n".formatted(name, cell(value), cell(meaning)));
    }

    private static String cell(String text) {
        return text.replace("|", "\\|").replaceAll("\\s+", " ");
    }
}
