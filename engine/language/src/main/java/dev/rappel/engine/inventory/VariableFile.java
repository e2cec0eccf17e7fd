package dev.rappel.engine.inventory;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.YamlErrorCode;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads a variable file: a YAML or JSON mapping from names to values, as used by {@code
 * group_vars/}, {@code host_vars/}, {@code -e @FILE} and {@code vars_files}.
 */
public final class VariableFile {
    private VariableFile() {}

    /** Reads the variables in a file and reports its errors. An empty file has no variables. */
    public static List<InventoryVariable> read(Path file, DiagnosticCollector problems) {
        return InventoryYamlParser.source(file, problems)
                .map(source -> read(source, problems))
                .orElse(List.of());
    }

    /** Masks passwords in any diagnostic that quotes this source. Used for input that is not YAML. */
    public static void hidePasswords(SourceText source) {
        SecretConnectionVariables.hideLines(source);
    }

    /** Reads the variables in an in-memory source. */
    public static List<InventoryVariable> read(SourceText source, DiagnosticCollector problems) {
        if (InventoryYamlParser.isEmpty(source)) {
            return List.of();
        }
        DiagnosticCollector found = new DiagnosticCollector();
        Optional<YamlNode> root = InventoryYamlParser.read(source, found);
        found.sorted().stream().map(VariableFile::tolerateDuplicateKey).forEach(problems::add);
        if (root.isEmpty()) {
            return List.of();
        }
        return switch (root.get()) {
            case YamlNode.Mapping mapping -> variables(mapping, problems);
            case YamlNode.Scalar scalar when InventoryYamlParser.isNothing(scalar) -> List.of();
            case YamlNode.Scalar scalar -> reportNotMapping(source, scalar, problems);
            case YamlNode.Sequence sequence -> reportNotMapping(source, sequence, problems);
        };
    }

    /**
     * Downgrades a duplicate key error to a warning. Ansible only warns about duplicate keys, so many projects
     * contain them.
     */
    private static Diagnostic tolerateDuplicateKey(Diagnostic found) {
        return found.code() == YamlErrorCode.DUPLICATE_KEY ? found.asWarning().note("the last value is used") : found;
    }

    private static List<InventoryVariable> reportNotMapping(
            SourceText source, YamlNode node, DiagnosticCollector problems) {
        problems.add(Diagnostic.error(
                        InventoryErrorCode.BAD_VARS_FILE,
                        "`" + source.name() + "` is not a variable file",
                        node.span().firstLine())
                .note("a variable file must be a mapping, but this is "
                        + (node instanceof YamlNode.Sequence ? "a list" : "a single value"))
                .help("write one `name: value` per line"));
        return List.of();
    }

    /** Converts the entries of a mapping to variables, and reports names that are not strings. */
    public static List<InventoryVariable> variables(YamlNode.Mapping mapping, DiagnosticCollector problems) {
        List<InventoryVariable> variables = new ArrayList<>();
        for (YamlNode.Entry entry : mapping.entries()) {
            if (!InventoryYamlParser.isText(entry.key(), "a variable", problems)) {
                continue;
            }
            String name = entry.key().text();
            YamlNode node = UntypedDecoder.ofKey(name, entry.value());
            VariableNameCheck.check(name, entry.key().span(), problems);
            SecretConnectionVariables.hide(name, entry.value().span());
            variables.add(new InventoryVariable(
                    name,
                    SecretConnectionVariables.guard(
                            name, VaultDetector.guard(entry.key().span(), InventoryYamlParser.value(node))),
                    entry.key().span(),
                    Optional.of(node)));
            ConnectionVariables.checkSpelling(variables.getLast(), problems);
        }
        return variables;
    }
}
