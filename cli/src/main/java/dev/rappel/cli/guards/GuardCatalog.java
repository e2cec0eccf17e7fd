package dev.rappel.cli.guards;

import dev.rappel.cli.session.ShippedFiles;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.LoadedGuardFile;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.syntax.ShellWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Lists and describes guards, without contacting a host. */
final class GuardCatalog {
    private final Modules modules;
    private final CommandOutput output;
    private final OutputSanitizer style;

    GuardCatalog(Modules modules, CommandOutput output) {
        this.modules = modules;
        this.output = output;
        this.style = OutputCapabilities.out(output.secrets());
    }

    /** Finds a built-in guard, or that of a plug-in. */
    Optional<ServiceGuard> javaGuard(String name) {
        return modules.guards().stream()
                .filter(guard -> guard.service().equalsIgnoreCase(name))
                .findFirst();
    }

    /** Returns the name of the shipped playbook that checks the guard's service. */
    static Optional<String> healthPlaybook(ServiceGuard guard) {
        String name = guard.service() + "-health";
        return ShippedFiles.installed().playbook(name).map(_ -> name);
    }

    void list() {
        SequencedMap<String, List<DeclaredGuard>> bundled = bundledGuards();
        List<ServiceGuard> active = modules.guards().stream()
                .sorted(Comparator.comparing(ServiceGuard::service, String.CASE_INSENSITIVE_ORDER))
                .toList();
        if (output.json()) {
            active.forEach(guard -> output.line(json(guard)));
            bundled.forEach((name, guards) -> guards.forEach(guard -> output.line(json(name, "bundled", guard))));
            return;
        }
        int width = Math.max(
                active.stream()
                        .mapToInt(guard -> guard.service().length())
                        .max()
                        .orElse(0),
                bundled.keySet().stream().mapToInt(String::length).max().orElse(0));
        List<String> lines = new ArrayList<>(List.of("Always enabled:"));
        active.forEach(guard -> lines.addAll(row(guard.service(), width, origin(guard))));
        lines.addAll(List.of("", "Bundled files, which apply wherever they detect a cluster:"));
        bundled.forEach((name, guards) -> lines.addAll(row(
                name,
                width,
                guards.stream()
                        .map(DeclaredGuard::description)
                        .filter(description -> !description.isEmpty())
                        .collect(Collectors.joining("; ")))));
        lines.addAll(List.of(
                "",
                "To add a file of your own, set this in an inventory, a play or -e:",
                "  rappel_guards: [guards/mine.yml]",
                "To see the clusters as a guard file sees them:",
                "  rappel guards NAME|PATH -i INVENTORY"));
        output.text(lines);
    }

    private SequencedMap<String, List<DeclaredGuard>> bundledGuards() {
        SequencedMap<String, List<DeclaredGuard>> byName = new LinkedHashMap<>();
        modules.guardFiles()
                .format()
                .ifPresent(format -> format.bundledNames()
                        .forEach(name -> byName.put(
                                name, format.read(format.bundled(name).orElseThrow(), new DiagnosticCollector()))));
        return byName;
    }

    void describe(ServiceGuard guard) {
        if (output.json()) {
            output.line(json(guard));
        } else {
            output.text(style.wrap(0, "", style.line(guard.service() + ": always enabled; " + origin(guard))));
        }
    }

    /** @param name the name or path by which the file is enabled */
    void describe(String name, LoadedGuardFile file) {
        List<DeclaredGuard> guards = file.guards();
        boolean bundled = file.bundledName().isPresent();
        if (output.json()) {
            guards.forEach(guard -> output.line(json(name, bundled ? "bundled" : "file", guard)));
            return;
        }
        List<String> lines = new ArrayList<>();
        for (DeclaredGuard guard : guards) {
            lines.addAll(style.wrap(
                    0,
                    "",
                    style.line(guard.service() + (guard.description().isEmpty() ? "" : ": " + guard.description()))));
            lines.addAll(style.wrap(0, "  variables: ", style.line(variables(guard))));
            lines.add("");
        }
        String command = "rappel guards " + ShellWords.join(List.of(name));
        lines.add(
                bundled
                        ? "It applies wherever it detects a cluster."
                        : style.line("Enable it:       rappel_guards: [" + name + "]"));
        lines.add(style.line("Query its hosts: " + command + " -i INVENTORY"));
        if (bundled) {
            lines.add("Print the file:  " + command + " --print");
        }
        output.text(lines);
    }

    private static String variables(DeclaredGuard guard) {
        return guard.variables().isEmpty()
                ? "none"
                : guard.variables().stream()
                        .map(name -> guard.secretVariables().contains(name) ? name + " (secret)" : name)
                        .collect(Collectors.joining(", "));
    }

    private List<String> row(String name, int width, String text) {
        return style.wrap(
                0, "  " + style.line(name) + " ".repeat(Math.max(0, width - name.length()) + 2), style.line(text));
    }

    private String origin(ServiceGuard guard) {
        return plugin(guard).map(jar -> "from the plug-in " + jar).orElse("built in")
                + healthPlaybook(guard)
                        .map(playbook -> "; check with `rappel run " + playbook + " -i INVENTORY`")
                        .orElse("");
    }

    private Optional<String> plugin(ServiceGuard guard) {
        return modules.plugins().stream()
                .filter(plugin -> plugin.guards().contains(guard))
                .map(plugin -> plugin.jar().toString())
                .findFirst();
    }

    private ObjectNode json(ServiceGuard guard) {
        ObjectNode line = json(guard.service(), plugin(guard).isPresent() ? "plugin" : "built_in", guard.service());
        plugin(guard).ifPresent(jar -> line.put("jar", jar));
        healthPlaybook(guard).ifPresent(playbook -> line.put("health_playbook", playbook));
        return line;
    }

    private static ObjectNode json(String name, String origin, DeclaredGuard guard) {
        ObjectNode line = json(name, origin, guard.service()).put("description", guard.description());
        guard.variables().forEach(line.putArray("variables")::add);
        guard.secretVariables().forEach(line.putArray("secret_variables")::add);
        return line;
    }

    private static ObjectNode json(String name, String origin, String service) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("event", "guard")
                .put("name", name)
                .put("origin", origin)
                .put("service", service);
    }
}
