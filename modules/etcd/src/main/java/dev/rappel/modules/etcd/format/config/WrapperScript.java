package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.config.UnitEnvironment.Assigned;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Works out the commands of a shell script without running it. It follows assignments, defaults and sourced files. A
 * variable that depends on a condition or on a command's output is {@link CommandWord#UNKNOWN}.
 */
final class WrapperScript {
    private static final String NAME = "[A-Za-z_][A-Za-z0-9_]*";
    private static final Pattern ASSIGNMENT = Pattern.compile("(" + NAME + ")=(.*)", Pattern.DOTALL);
    private static final Pattern BARE_VARIABLE = Pattern.compile("\\$(" + NAME + "|[0-9@*])");
    private static final Pattern BRACED_VARIABLE =
            Pattern.compile("\\$\\{(" + NAME + "|[0-9])(?::?([-=])(.*))?}", Pattern.DOTALL);
    private static final Pattern ALL_ARGUMENTS = Pattern.compile("\"?\\$(@|\\{@})\"?|\\$\\*");
    private static final Pattern WHOLE_VARIABLE = Pattern.compile("\\$" + NAME + "|\\$\\{" + NAME + "(:?-)?}");
    private static final Set<String> OPENING = Set.of("if", "case", "for", "while", "until", "{");
    private static final Set<String> CLOSING = Set.of("fi", "esac", "done", "}");
    private static final Set<String> PREFIXES = Set.of("then", "do", "else", "elif", "!", "exec", "readonly", "local");
    private static final Pattern IMPLICIT = Pattern.compile(
            "HOME|HOSTNAME|HOSTTYPE|LANG|LOGNAME|PATH|PP?ID|PWD|RANDOM|SHELL|TERM|USER|E?UID|BASH.*|.*_DIRECTORY|INVOCATION_ID|MAINPID|NOTIFY_SOCKET|PIDFILE|XDG_.*");
    private static final int MAX_SOURCED_FILES = 16;

    private final Map<String, String> files;
    private final Map<String, String> variables;
    private final Map<String, Assigned> exported = new LinkedHashMap<>();
    private final List<Command> commands = new ArrayList<>();
    private List<CommandWord> arguments;
    private int depth;
    private int sourcedFiles;
    private boolean understood = true;
    private boolean exportsAll;

    /** A command of the script, with the variables that it inherits. */
    record Command(List<CommandWord> words, UnitEnvironment environment) {}

    private WrapperScript(Map<String, String> files, UnitEnvironment environment, List<CommandWord> arguments) {
        this.files = files;
        this.variables = environment.values();
        this.arguments = arguments;
        environment.all().forEach(variable -> exported.put(variable.name(), variable));
    }

    /**
     * Returns the commands that a script may run; none if it cannot be followed.
     *
     * @param path the script's path; empty if it is an argument of {@code sh -c}
     * @param files the content of the files that it may source, by path
     */
    static List<Command> commands(
            String path,
            String text,
            List<CommandWord> arguments,
            UnitEnvironment environment,
            Map<String, String> files) {
        WrapperScript script = new WrapperScript(files, environment, arguments);
        script.read(path, text);
        return script.understood ? script.commands : List.of();
    }

    private void read(String path, String text) {
        understood &= text.lines().noneMatch(line -> line.matches("[^#]*<<.*")); // a here-document
        for (ShellLexer.Command command : ShellLexer.commands(text)) {
            List<UnitWord> words = withoutKeywords(command.words());
            if (!words.isEmpty()) {
                evaluate(path, text, words, command.guarded() || depth > 0);
            }
        }
    }

    private List<UnitWord> withoutKeywords(List<UnitWord> words) {
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i).value();
            if (OPENING.contains(word)) {
                depth++;
            } else if (CLOSING.contains(word)) {
                depth--;
            } else if (word.equals("function")) {
                i++;
            } else if (!PREFIXES.contains(word)) {
                return words.subList(i, words.size());
            }
        }
        return List.of();
    }

    private void evaluate(String path, String text, List<UnitWord> words, boolean conditional) {
        List<String> written = words.stream().map(UnitWord::value).toList();
        List<String> operands = written.subList(1, written.size());
        switch (written.getFirst()) {
            case "export" -> operands.forEach(operand -> export(path, operand, conditional));
            case "unset" ->
                operands.forEach(name -> {
                    variables.put(name, conditional ? CommandWord.UNKNOWN : "");
                    exported.remove(name);
                });
            case ".", "source" -> operands.stream().limit(1).map(this::expand).forEach(this::source);
            case "eval" -> understood = false;
            case "shift" -> arguments = List.of(CommandWord.of(CommandWord.UNKNOWN));
            case "set" -> set(operands);
            default -> {
                if (written.stream().allMatch(ASSIGNMENT.asMatchPredicate())) {
                    written.forEach(assignment -> {
                        if (exportsAll) {
                            export(path, assignment, conditional);
                        } else {
                            assign(path, assignment, conditional);
                        }
                    });
                } else {
                    commands.add(new Command(
                            words.stream()
                                    .flatMap(word -> fields(path, text, word))
                                    .toList(),
                            new UnitEnvironment(List.copyOf(exported.values()))));
                }
            }
        }
    }

    private void set(List<String> operands) {
        String options = String.join(" ", operands);
        if (operands.contains("--")) {
            arguments = List.of(CommandWord.of(CommandWord.UNKNOWN));
        } else if (options.matches("(.* )?[-+]([a-z]*a[a-z]*|[a-z]*o allexport)( .*)?")) {
            exportsAll = options.startsWith("-");
        }
    }

    private void source(String path) {
        // Discovery reports every such file that exists.
        understood &= path.startsWith("/") && !path.contains("$") && ++sourcedFiles <= MAX_SOURCED_FILES;
        if (understood) {
            read(path, files.getOrDefault(path, ""));
        }
    }

    private void export(String path, String operand, boolean conditional) {
        assign(path, operand, conditional);
        String name = operand.replaceFirst("(?s)=.*", "");
        exported.putIfAbsent(
                name, new Assigned(name, variables.getOrDefault(name, ""), new SettingLocation.Running(path)));
    }

    private void assign(String path, String assignment, boolean conditional) {
        Matcher parts = ASSIGNMENT.matcher(assignment);
        if (parts.matches()) {
            String value = conditional || parts.group(2).startsWith("(") ? CommandWord.UNKNOWN : expand(parts.group(2));
            variables.put(parts.group(1), value);
            exported.computeIfPresent(
                    parts.group(1), (name, _) -> new Assigned(name, value, new SettingLocation.Running(path)));
        }
    }

    /** Returns the arguments that a word expands to. */
    private Stream<CommandWord> fields(String path, String text, UnitWord word) {
        String written = word.value();
        if (ALL_ARGUMENTS.matcher(written).matches()) {
            return arguments.stream();
        }
        if (WHOLE_VARIABLE.matcher(written).matches()) {
            return Stream.of(variables
                            .getOrDefault(written.replaceAll("[^A-Za-z0-9_]", ""), "")
                            .split("\\s+"))
                    .filter(field -> !field.isEmpty())
                    .map(CommandWord::of);
        }
        String value = written.startsWith("<(") ? written : expand(written);
        return Stream.of(
                path.isEmpty() || ConfigSources.isPackaged(path)
                        ? CommandWord.of(value)
                        : CommandWord.at(value, path, text, word));
    }

    /** Removes the quotes of a word and expands its variables. */
    private String expand(String word) {
        StringBuilder value = new StringBuilder();
        boolean quoted = false;
        int at = 0;
        while (at < word.length()) {
            char c = word.charAt(at);
            Matcher bare = BARE_VARIABLE.matcher(word).region(at, word.length());
            int end = c == '"' || (c == '\'' && quoted) ? at + 1 : ShellLexer.skip(word, at);
            String part = word.substring(at, end);
            if (c == '"') {
                quoted = !quoted;
            } else if (bare.lookingAt()) {
                value.append(lookUp(bare.group(1)).orElseGet(() -> unset(bare.group(1))));
                end = bare.end();
            } else if (part.length() == 1) {
                value.append(c);
            } else {
                value.append(
                        switch (c) {
                            case '\\' -> part.substring(1).replace("\n", "");
                            case '\'' -> part.substring(1, part.length() - 1);
                            default -> substitute(part);
                        });
            }
            at = end;
        }
        return value.toString();
    }

    private String substitute(String expansion) {
        Matcher braced = BRACED_VARIABLE.matcher(expansion);
        if (!braced.matches()) {
            return CommandWord.UNKNOWN;
        }
        Optional<String> current = lookUp(braced.group(1));
        if (braced.group(2) == null) {
            return current.orElseGet(() -> unset(braced.group(1)));
        }
        String value = current.filter(set -> !set.isEmpty()).orElseGet(() -> expand(braced.group(3)));
        if (braced.group(2).equals("=")) {
            variables.put(braced.group(1), value);
        }
        return value;
    }

    /** A variable that nothing sets is empty, unless the shell, systemd or a command may have set it. */
    private String unset(String name) {
        boolean unknown = IMPLICIT.matcher(name).matches()
                || commands.stream()
                        .flatMap(command -> command.words().stream())
                        .anyMatch(word ->
                                word.value().equals(name) || word.value().startsWith(name + "="));
        return unknown ? "${" + name + "}" : "";
    }

    private Optional<String> lookUp(String name) {
        return name.matches("[0-9@*]") ? Optional.of(CommandWord.UNKNOWN) : Optional.ofNullable(variables.get(name));
    }
}
