package dev.rappel.cli.command;

import com.google.common.base.Strings;
import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ExclusiveArguments;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.registry.Plugin;
import dev.rappel.engine.text.WordWrap;
import dev.rappel.engine.value.TypeNames;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Prints the reference page of a module. */
final class ModulePage {
    private static final int MAX_WIDTH = 100;
    private static final Pattern WHITESPACE = Pattern.compile("\\s+");

    private final PrintWriter out;
    private final int width;

    ModulePage(PrintWriter out, int width) {
        this.out = out;
        this.width = Math.min(MAX_WIDTH, Math.max(40, width));
    }

    void list(Collection<ModuleSpec<?>> specs) {
        Map<String, ModuleSpec<?>> byName = new LinkedHashMap<>();
        specs.forEach(spec -> byName.put(spec.name(), spec));
        list(byName);
    }

    void list(Map<String, ModuleSpec<?>> specs) {
        int longest = specs.keySet().stream().mapToInt(String::length).max().orElse(0);
        specs.forEach((name, spec) -> printWrapped(Strings.padEnd(name, longest + 2, ' '), summary(spec.doc())));
    }

    void describe(ModuleSpec<?> spec) {
        describe(spec.name(), spec, Map.of());
    }

    void describe(AnsibleModule module) {
        describe(String.join(", ", module.names()), module.spec(), module.aliases());
    }

    void describe(Plugin plugin) {
        printHeading("Plug-in " + plugin.jar());
        plugin.modules()
                .forEach(module -> out.println("  module " + module.spec().name()));
        plugin.ansibleModules()
                .forEach(module ->
                        out.println("  Ansible module " + module.spec().name()));
        plugin.guards().forEach(guard -> out.println("  guard of " + guard.service()));
    }

    private void describe(String title, ModuleSpec<?> spec, Map<String, String> aliases) {
        out.println(title);
        out.println();
        printWrapped("  ", spec.doc());
        if (!spec.arguments().isEmpty()) {
            printHeading("Arguments");
            spec.arguments().forEach(a -> argument(spec, a, aliases));
        }
        spec.anyName().ifPresent(_ -> {
            out.println();
            printWrapped("  ", "Any other argument defines a value that the task sets.");
        });
        for (ExclusiveArguments choice : spec.choices()) {
            out.println();
            String names = String.join(", ", choice.names());
            printWrapped("  ", (choice.required() ? "Exactly" : "At most") + " one of: " + names + ".");
        }
        facts("Result, with `register`", all(spec));
        facts("Facts", spec.facts());
        if (!spec.example().isBlank()) {
            printHeading("Example");
            spec.example().stripTrailing().lines().forEach(l -> out.println("    " + l));
        }
        out.println();
    }

    private static List<DeclaredOutput> all(ModuleSpec<?> spec) {
        List<DeclaredOutput> facts = new ArrayList<>(ModuleSpec.EVERY_RESULT);
        facts.addAll(spec.result());
        return facts;
    }

    private void argument(ModuleSpec<?> spec, DeclaredArgument argument, Map<String, String> aliases) {
        List<String> kind = new ArrayList<>();
        kind.add(TypeNames.name(argument.type()));
        if (argument.required()) {
            kind.add("required");
        }
        argument.byDefault().ifPresent(d -> kind.add("default " + d));
        switch (argument.meaning()) {
            case VALUE -> {}
            case CONDITION -> kind.add("each a condition");
            case EXPRESSION -> kind.add("an expression");
            case FILE -> kind.add("a file on the controller");
            case FILE_OR_URL -> kind.add("a file on the controller, or an HTTPS URL");
            case LOCAL_OR_REMOTE_FILE -> kind.add("a file on the controller, or on an rclone remote");
            case TEMPLATE -> kind.add("a template on the controller");
        }
        if (spec.freeForm().filter(argument.name()::equals).isPresent()) {
            kind.add("may be given free-form, after the module name");
        }
        aliases.keySet().stream()
                .filter(alias -> argument.name().equals(aliases.get(alias)))
                .sorted()
                .forEach(alias -> kind.add("alias " + alias));
        printWrapped("  " + argument.name() + "  ", String.join("; ", kind));
        printWrapped("      ", argument.doc());
        argument.variable().ifPresent(v -> printWrapped("      ", "Defaults to the variable " + v + ", if set."));
        argument.example().ifPresent(e -> printWrapped("      ", "Example: " + e));
    }

    private void facts(String title, List<DeclaredOutput> facts) {
        if (facts.isEmpty()) {
            return;
        }
        printHeading(title);
        for (DeclaredOutput fact : facts) {
            printWrapped("  " + fact.name() + "  ", TypeNames.name(fact.type()));
            printWrapped("      ", fact.doc());
        }
    }

    private void printHeading(String title) {
        out.println();
        out.println("  " + title);
        out.println();
    }

    private static String summary(String doc) {
        int end = doc.indexOf(". ");
        return end < 0 ? doc.strip() : doc.substring(0, end + 1);
    }

    private void printWrapped(String prefix, String text) {
        WordWrap.hanging(prefix, List.of(WHITESPACE.split(text.strip(), -1)), width)
                .forEach(out::println);
    }
}
