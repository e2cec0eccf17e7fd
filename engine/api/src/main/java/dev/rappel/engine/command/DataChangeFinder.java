package dev.rappel.engine.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the {@link DataChanges} of commands. It follows {@code cd} and plain assignments, ignores branches, and looks
 * for a known program at any position, so that wrappers need not be known.
 */
final class DataChangeFinder {
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)(\\w+)=(.*)");
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:(\\w+)|\\{(\\w+)(?::?[-?][^}]*)?})");
    private static final Pattern SHELL = Pattern.compile("(?:ba|da|a|k|z)?sh|su|runuser");
    private static final Pattern SCRIPT_OPTION = Pattern.compile("-[a-z]*c|--command");
    private static final Pattern PROGRAM = Pattern.compile(
            SHELL + "|cd|rm|unlink|shred|truncate|find|mv|cp|rsync|install|tar|sed|echo|printf|cat|tee|e?grep");
    private static final Pattern SUBSTITUTION = Pattern.compile("(?s).*?\\bs([/|#@,!:]).*?(?<!\\\\)\\1(.*)\\1\\w*");
    private static final Pattern DELETION = Pattern.compile("(?s).*/ *d");
    private static final int MAX_DEPTH = 10;

    private final List<List<String>> commands = new ArrayList<>();
    private final List<String> writtenLines = new ArrayList<>();
    private final List<String> removed = new ArrayList<>();
    private final List<String> overwritten = new ArrayList<>();
    private final Map<String, String> variables;
    private String directory = "";

    private DataChangeFinder(Map<String, String> variables) {
        this.variables = new HashMap<>(variables);
    }

    static DataChanges find(List<UserCommand> commands, Map<String, String> variables) {
        DataChangeFinder finder = new DataChangeFinder(variables);
        for (UserCommand command : commands) {
            finder.directory = command.directory();
            finder.variables.putAll(command.environment());
            finder.command(command.arguments(), List.of(command.input()), 0);
        }
        return new DataChanges(finder.commands, finder.writtenLines, finder.removed, finder.overwritten);
    }

    private void command(List<String> words, List<String> input, int depth) {
        int start = (int) words.stream()
                .takeWhile(word -> !PROGRAM.matcher(name(word)).matches()
                        || ASSIGNMENT.matcher(word).matches())
                .count();
        for (String word : words.subList(0, start)) {
            Matcher assignment = ASSIGNMENT.matcher(word);
            if (assignment.matches()) {
                variables.put(assignment.group(1), expand(assignment.group(2)));
            }
        }
        commands.add(expand(words.subList(0, start)));
        if (start == words.size()) {
            return;
        }
        String program = name(words.get(start));
        List<String> arguments = words.subList(start + 1, words.size());
        if (!SHELL.matcher(program).matches()) {
            program(program, expand(arguments), input);
        } else if (depth < MAX_DEPTH) {
            shell(arguments, input, depth + 1);
        }
    }

    private void shell(List<String> arguments, List<String> input, int depth) {
        Optional<String> script = arguments.stream()
                .dropWhile(SCRIPT_OPTION.asMatchPredicate().negate())
                .skip(1)
                .findFirst();
        if (script.isEmpty()) {
            command(arguments, List.of(), depth);
        }
        for (String text : script.map(List::of).orElse(input)) {
            for (ShellScriptParser.Command command : ShellScriptParser.parse(text)) {
                command(
                        command.words(),
                        command.input().isEmpty() && script.isPresent() ? input : command.input(),
                        depth);
            }
        }
    }

    private void program(String program, List<String> arguments, List<String> input) {
        List<String> operands =
                CommandArgumentList.parse(arguments, Set.of("-t", "--exclude")).operands();
        switch (program) {
            case "cd" -> directory = operands.isEmpty() ? "" : resolve(operands.getFirst());
            case "rm", "unlink", "shred", "truncate" -> operands.forEach(path -> removed.add(resolve(path)));
            case "find" -> find(arguments);
            case "mv", "cp", "rsync", "install" -> transfer(program, arguments, operands);
            case "tar" -> {
                if (arguments.contains("--extract")
                        || arguments.stream().limit(1).anyMatch(mode -> mode.matches("\\w*x\\w*"))
                        || arguments.stream().anyMatch(option -> option.matches("-[a-zA-Z]*x[a-zA-Z]*"))) {
                    overwritten.add(
                            resolve(value(arguments, "-C", "--directory").orElse(".")) + "/*");
                }
            }
            case "sed" -> operands.forEach(this::sed);
            case "echo", "printf" ->
                writtenLines.addAll(String.join(" ", arguments).lines().toList());
            case "cat", "tee" ->
                input.forEach(text -> writtenLines.addAll(expand(text).lines().toList()));
            default -> {}
        }
    }

    /** A {@code find} with a name filter removes only entries of that name, at any depth. */
    private void find(List<String> arguments) {
        if (arguments.contains("-delete")
                || arguments.stream().map(DataChangeFinder::name).anyMatch("rm"::equals)) {
            Optional<String> name = value(arguments, "-name", "-iname")
                    .filter(_ -> !arguments.contains("!") && !arguments.contains("-not"));
            arguments.stream()
                    .takeWhile(word -> !word.startsWith("-"))
                    .map(this::resolve)
                    .forEach(root -> name.ifPresentOrElse(
                            glob -> Stream.of("/", "/*/", "/*/*/").forEach(levels -> removed.add(root + levels + glob)),
                            () -> removed.add(root)));
        }
    }

    private void transfer(String program, List<String> arguments, List<String> operands) {
        Optional<String> target = value(arguments, "-t", "--target-directory").filter(_ -> !program.equals("rsync"));
        if (operands.size() < (target.isPresent() ? 1 : 2) || (program.equals("install") && arguments.contains("-d"))) {
            return;
        }
        String destination = resolve(target.orElse(operands.getLast()));
        for (String source : target.isPresent() ? operands : operands.subList(0, operands.size() - 1)) {
            if (program.equals("mv")) {
                removed.add(resolve(source));
            }
            boolean contents = source.endsWith("/.") || (program.equals("rsync") && source.endsWith("/"));
            overwritten.add(destination + "/" + (contents ? "*" : name(source.replaceFirst("/+$", ""))));
        }
    }

    private void sed(String expression) {
        Matcher substitution = SUBSTITUTION.matcher(expression);
        if (substitution.matches()) {
            writtenLines.add(substitution.group(2));
        } else if (!DELETION.matcher(expression).matches()) {
            writtenLines.add(expression);
        }
    }

    private static Optional<String> value(List<String> arguments, String... options) {
        for (int i = 0; i < arguments.size(); i++) {
            String[] parts = arguments.get(i).split("=", 2);
            if (List.of(options).contains(parts[0])) {
                return parts.length == 2
                        ? Optional.of(parts[1])
                        : arguments.stream().skip(i + 1L).findFirst();
            }
        }
        return Optional.empty();
    }

    private String resolve(String path) {
        return path.startsWith("/") || path.startsWith("$") || directory.isEmpty() ? path : directory + "/" + path;
    }

    private List<String> expand(List<String> words) {
        return words.stream().map(this::expand).toList();
    }

    private String expand(String word) {
        return VARIABLE.matcher(word)
                .replaceAll(variable -> Matcher.quoteReplacement(
                        variables.getOrDefault(Objects.requireNonNullElse(variable.group(1), variable.group(2)), "$")));
    }

    private static String name(String path) {
        return path.contains(" ") ? path : path.substring(path.lastIndexOf('/') + 1);
    }
}
