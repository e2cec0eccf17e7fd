package dev.rappel.engine.playbook.read;

import dev.rappel.engine.inventory.ConnectionVariables;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableFile;
import dev.rappel.engine.playbook.check.VariableNameRules;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.io.File;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses the argument of {@code -e}: space-separated {@code name=value} pairs (quoted if they
 * contain spaces), {@code @FILE}, or a YAML or JSON mapping.
 */
public final class ExtraVariables {
    /** The name shown in place of a file name for variables given directly on the command line. */
    static final String COMMAND_LINE = "-e";

    private ExtraVariables() {}

    /** Returns the variables of all arguments. {@code !NAME} withdraws what the earlier ones have set. */
    public static List<InventoryVariable> parseAll(List<String> arguments, DiagnosticCollector problems) {
        List<InventoryVariable> variables = new ArrayList<>();
        for (String argument : arguments) {
            if (argument.matches("!\\w+")) {
                variables.removeIf(variable -> variable.name().equals(argument.substring(1)));
            } else {
                variables.addAll(parse(argument, problems));
            }
        }
        return variables;
    }

    /** Returns the variables defined by one {@code -e}. */
    public static List<InventoryVariable> parse(String text, DiagnosticCollector problems) {
        SourceText source = new SourceText(COMMAND_LINE, text);
        String trimmed = text.strip();
        if (trimmed.startsWith("@")) {
            return file(trimmed.substring(1).strip(), source, problems);
        }
        if (trimmed.startsWith("{") || trimmed.startsWith("[")) {
            return VariableFile.read(source, problems);
        }
        VariableFile.hidePasswords(source);
        List<InventoryVariable> variables = new ArrayList<>();
        ShellWords split = ShellWords.split(source.all(), ShellWords.Dialect.QUOTES_ONLY);
        int complete = split.words().size() - (split.unclosed().isPresent() ? 1 : 0);
        split.words().subList(0, complete).forEach(word -> pair(word.span(), variables, problems));
        split.unclosed().ifPresent(quote -> problems.add(unclosed(quote)));
        return variables;
    }

    private static List<InventoryVariable> file(String path, SourceText source, DiagnosticCollector problems) {
        if (path.isEmpty()) {
            problems.add(Diagnostic.error(PlaybookErrorCode.EXTRA_VARIABLE, "`-e @` needs a file name", source.all())
                    .help("write `-e @FILE`"));
            return List.of();
        }
        try {
            return VariableFile.read(LocalPaths.of(path), problems);
        } catch (InvalidPathException e) {
            problems.add(Diagnostic.error(PlaybookErrorCode.NO_SUCH_FILE, "invalid path", source.all())
                    .note("it contains characters that the current locale cannot encode")
                    .help("run it with `LC_ALL=C.UTF-8`"));
            return List.of();
        }
    }

    private static void pair(SourceSpan word, List<InventoryVariable> variables, DiagnosticCollector problems) {
        String text = word.text();
        int equals = text.indexOf('=');
        if (equals <= 0) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.EXTRA_VARIABLE, "`-e` takes name=value, @FILE or a mapping", word)
                    .help(
                            namesFile(unquoted(text))
                                    ? "to read variables from this file, write `-e "
                                            + ShellWords.quote("@" + unquoted(text)) + "`"
                                    : "write `-e NAME=VALUE`"));
            return;
        }
        SourceSpan name = word.part(0, equals);
        YamlNode.Scalar key = new YamlNode.Scalar(name.text(), YamlNode.Style.PLAIN, false, name);
        if (VariableNameRules.check(key, "this variable", problems)) {
            variables.add(
                    new InventoryVariable(name.text(), new Value.Text(unquoted(text.substring(equals + 1))), name));
            ConnectionVariables.checkSpelling(variables.getLast(), problems);
        }
    }

    private static boolean namesFile(String word) {
        return word.matches(".+\\.(ya?ml|json)") || new File(word).isFile();
    }

    /** Strips quotes only if they enclose the whole value, so {@code {"a": 1}} is unchanged. */
    private static String unquoted(String text) {
        int last = text.length() - 1;
        return last > 0 && isQuote(text.charAt(0)) && text.charAt(last) == text.charAt(0)
                ? text.substring(1, last)
                : text;
    }

    private static boolean isQuote(char c) {
        return c == '"' || c == '\'';
    }

    private static Diagnostic unclosed(SourceSpan quote) {
        return Diagnostic.error(PlaybookErrorCode.EXTRA_VARIABLE, "unclosed quote", quote)
                .help("close the quote, or give the value as a mapping: `-e '{\"NAME\": \"it is\"}'`");
    }
}
