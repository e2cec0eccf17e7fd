package dev.rappel.modules.etcd.format.config;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares Rappel's reading of a unit's files with what systemd has loaded from the same files. */
public final class UnitComparison {
    private static final Pattern ARGUMENTS = Pattern.compile("argv\\[]=(.*) ; ignore_errors=");
    private static final Pattern UNKNOWN_SPECIFIER = Pattern.compile("%[A-Za-z]");
    private static final Pattern VARIABLE = Pattern.compile("(?:^|[ \"'])(ETCD_\\w+)=");

    private static final Pattern UNPRINTABLE = Pattern.compile("\\[unprintable]");
    private static final Pattern WHITE_SPACE = Pattern.compile("\\s");

    private UnitComparison() {}

    /**
     * Returns the first directive that differs. Its values are left out, since they may hold secrets.
     *
     * @param loaded returns a property as {@code systemctl show} prints it
     */
    public static Optional<String> difference(UnitSettings read, UnaryOperator<String> loaded) {
        if (commandDiffers(read, loaded.apply("ExecStart"))) {
            return Optional.of("ExecStart");
        }
        List<String> variables = read.list("Service", "Environment");
        Set<String> own = names(String.join(" ", variables));
        Set<String> shown = names(loaded.apply("Environment"));
        // systemd 239 to 245 print this in place of a variable with white space in its value.
        long unnamed =
                UNPRINTABLE.matcher(loaded.apply("Environment")).results().count();
        Set<String> missing = new HashSet<>(own);
        missing.removeAll(shown);
        boolean explained = missing.size() <= unnamed
                && missing.stream()
                        .allMatch(name -> WHITE_SPACE
                                .matcher(read.variables(List.of()).getOrDefault(name, " "))
                                .find());
        if (!own.containsAll(shown) || !explained) {
            return Optional.of("Environment");
        }
        // systemd quotes any other value, in a way that depends on its version.
        boolean valueDiffers = read.variables(List.of()).entrySet().stream()
                .filter(variable -> variable.getKey().startsWith("ETCD_")
                        && variable.getValue().matches("[\\w./:,=@-]+"))
                .anyMatch(variable -> !(loaded.apply("Environment") + " ").contains(variable + " "));
        return valueDiffers ? Optional.of("Environment") : Optional.empty();
    }

    private static boolean commandDiffers(UnitSettings read, String shown) {
        Matcher loaded = ARGUMENTS.matcher(shown);
        List<List<String>> commands = read.assignments("Service", "ExecStart");
        if (!loaded.find()) {
            return false;
        } else if (commands.isEmpty()) {
            return true;
        }
        String command = String.join(" ", commands.getLast());
        // With the prefix @, the first word is not among the arguments. A semicolon separates several commands.
        if (UNKNOWN_SPECIFIER.matcher(command).find() || command.matches("(?s)[-:+!]*[@|].*|.*[;\\\\\\n].*")) {
            return false;
        }
        return !words(command.replaceFirst("^[-:+!]+", "")).equals(words(loaded.group(1)));
    }

    /** systemd prints arguments without their quotes. */
    private static List<String> words(String command) {
        return List.of(command.strip().split("\\s+"));
    }

    private static Set<String> names(String assignments) {
        return VARIABLE.matcher(assignments)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
    }
}
