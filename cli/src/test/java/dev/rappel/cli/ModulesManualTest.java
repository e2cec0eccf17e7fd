package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.value.TypeNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The manual's page of modules, made of their declarations. */
final class ModulesManualTest {
    private static final Path PAGE = Path.of("../docs/modules.md");

    private final StringBuilder page = new StringBuilder();

    @Test
    void the_page_says_what_the_modules_declare() throws IOException {
        Collection<ModuleSpec<?>> specs = Modules.installed().all();
        page.append("""
            # Modules

            This page is made from the modules' own declarations; `rappel modules NAME` prints the same. Every registered result also has
            `changed` and `skipped`.

            """);
        page.append(specs.stream()
                .map(s -> "[`%s`](#%s)".formatted(s.name(), s.name().replace(".", "")))
                .collect(Collectors.joining(", ", "", "\n")));
        specs.forEach(this::describe);
        if (Boolean.getBoolean("golden.update")) {
            Path _ = Files.writeString(PAGE, page);
        }
        assertThat(Files.readString(PAGE))
                .as("docs/modules.md is out of date; -Dgolden.update=true makes it anew")
                .isEqualTo(page.toString());
    }

    private void describe(ModuleSpec<?> spec) {
        page.append("\n## ").append(spec.name()).append("\n\n");
        page.append(spec.doc().strip()).append('\n');
        if (!spec.arguments().isEmpty()) {
            page.append("\n| argument | value | meaning |\n| --- | --- | --- |\n");
            spec.arguments().forEach(argument -> row(spec, argument));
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

    private void row(ModuleSpec<?> spec, DeclaredArgument argument) {
        List<String> value = new ArrayList<>();
        value.add(TypeNames.name(argument.type()));
        if (argument.required()) {
            value.add("required");
        }
        argument.byDefault().ifPresent(d -> value.add("default `" + d + "`"));
        List<String> meaning = new ArrayList<>();
        meaning.add(argument.doc());
        if (spec.freeForm().filter(argument.name()::equals).isPresent()) {
            meaning.add("May stand right after the module's name.");
        }
        argument.variable().ifPresent(v -> meaning.add("Left out: the variable `" + v + "`, if set."));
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
