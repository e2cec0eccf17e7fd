package dev.rappel.engine.inventory;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import dev.rappel.engine.value.ScalarPositions;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlErrorCode;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlReader;
import java.nio.file.Path;
import java.util.Optional;

/** YAML parsing helpers for inventories and variable files. */
public final class InventoryYamlParser {
    private InventoryYamlParser() {}

    /** Reads a file, or returns empty if it is unreadable or cannot be decrypted. */
    public static Optional<SourceText> source(Path file, DiagnosticCollector problems) {
        return new SourceTextReader()
                .read(file, DirectoryListing.shown(file), problems)
                .flatMap(s -> VaultDetector.plaintext(s, problems));
    }

    /**
     * Parses a single YAML document with merge keys, anchors and aliases, as Ansible does. An
     * encrypted value only becomes an error when it is used.
     */
    public static Optional<YamlNode> read(SourceText source, DiagnosticCollector problems) {
        DiagnosticCollector found = new DiagnosticCollector();
        Optional<YamlNode> root = YamlReader.read(source, YamlReader.Dialect.VARIABLES, found);
        found.removeIf(d -> d.code() == YamlErrorCode.VAULT);
        if (found.hasErrors()) {
            SecretConnectionVariables.hideLines(source);
        }
        problems.addAll(found);
        return root;
    }

    public static boolean isEmpty(SourceText source) {
        return source.text()
                .lines()
                .map(String::strip)
                .allMatch(l -> l.isEmpty() || l.startsWith("#") || l.equals("---"));
    }

    public static boolean isNothing(YamlNode.Scalar scalar) {
        return value(scalar) instanceof Value.Nothing;
    }

    static Value value(YamlNode node) {
        return UntypedDecoder.fromNode(node);
    }

    /** Checks that a key is a string, and reports an error otherwise. */
    public static boolean isText(YamlNode.Scalar key, String what, DiagnosticCollector problems) {
        Value value = value(key);
        if (value instanceof Value.Text || value instanceof Value.Secret) {
            return true;
        }
        problems.add(Diagnostic.error(
                        InventoryErrorCode.NAME_NOT_TEXT,
                        "the name of "
                                + what
                                + " must be a string, but YAML reads `"
                                + key.text()
                                + "` as "
                                + kind(value),
                        key.span())
                .help("put it in quotes: `\"" + key.text() + "\":`"));
        return false;
    }

    private static String kind(Value value) {
        return switch (value) {
            case Value.Int _, Value.Decimal _ -> "a number";
            case Value.Bool bool -> bool.truth() ? "true" : "false";
            case Value.Nothing _ -> "null";
            case Value.ListValue _ -> "a list";
            case Value.MapValue _ -> "a mapping";
            case Value.Secret _ -> "a secret";
            case Value.Scalar _ -> "a string";
        };
    }

    /** Maps offsets in a scalar to source positions. */
    public static TextPositions positions(YamlNode.Scalar scalar) {
        return (from, to) -> ScalarPositions.within(scalar, from, to);
    }
}
