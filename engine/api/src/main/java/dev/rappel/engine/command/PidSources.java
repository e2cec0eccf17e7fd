package dev.rappel.engine.command;

import dev.rappel.engine.command.ProcessSelector.Kind;
import dev.rappel.engine.command.ShellScriptParser.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Traces the process IDs that one command of a script is given back to where they come from: through variables, command
 * substitutions and pipes, to a program such as {@code pidof}. What cannot be traced is {@link ProcessSelector#ANY}.
 */
final class PidSources {
    /** For a command line that is not part of a script. */
    static final PidSources NONE = new PidSources(List.of(), new Command());

    private static final List<ProcessSelector> ANY = List.of(ProcessSelector.ANY);

    /** The script's own shell, process group and jobs. */
    private static final Pattern OWN = Pattern.compile("-?\\$\\{?(?:[!$]|BASHPID)}?|%.*|0|");

    private static final Pattern VARIABLE = Pattern.compile("\\$(?:([A-Za-z_]\\w*)|\\{([A-Za-z_]\\w*)(?:\\[[@*]])?})");

    /** An expansion, as opposed to the {@code $} that ends a regular expression. */
    private static final Pattern EXPANSION = Pattern.compile("^\\$|\\$[^)|]|\\{}");

    private static final Pattern AWK_PATTERN = Pattern.compile("\\s*/([^/]+)/\\s*(?:&&|\\{).*", Pattern.DOTALL);

    /** The programs that pass on some of the process IDs on their standard input. */
    private static final Pattern FILTER = Pattern.compile("e?grep|awk|cut|sed|sort|uniq|tr|head|tail|true");

    /** Ends the search among variables that are assigned to each other. */
    private static final int MAX_DEPTH = 4;

    private final List<Command> script;
    private final Command command;
    private final int depth;

    PidSources(List<Command> script, Command command) {
        this(script, command, 0);
    }

    private PidSources(List<Command> script, Command command, int depth) {
        this.script = script;
        this.command = command;
        this.depth = depth;
    }

    private PidSources at(Command other) {
        return new PidSources(script, other, depth + 1);
    }

    /** Returns the processes that an argument stands for; none if the script has started them itself. */
    List<ProcessSelector> of(String word) {
        if (OWN.matcher(word).matches()) {
            return List.of();
        }
        if (word.matches("\\d+")) {
            return List.of(ProcessSelector.of(Kind.PID, word));
        }
        if (depth > MAX_DEPTH) {
            return ANY;
        }
        Matcher variable = VARIABLE.matcher(word);
        if (variable.matches()) {
            return ofVariable(nameOf(variable));
        }
        if (!word.equals("$") && !word.equals("{}")) {
            return ANY;
        }
        // Without a substitution, the word is one that xargs fills in.
        return command.substituted().isEmpty() ? ofInput() : printedBy(command.substituted());
    }

    private static String nameOf(Matcher variable) {
        return variable.group(1) != null ? variable.group(1) : variable.group(2);
    }

    private List<ProcessSelector> ofVariable(String name) {
        List<ProcessSelector> selectors = new ArrayList<>();
        boolean isSet = false;
        for (Command setter : script) {
            for (String value : valuesOf(name, setter)) {
                selectors.addAll(at(setter).of(value));
                isSet = true;
            }
        }
        return isSet ? selectors : ANY;
    }

    /** Returns the words that a command may assign to a variable. */
    private static List<String> valuesOf(String name, Command setter) {
        List<String> words = setter.words();
        if (words.size() > 3 && words.subList(0, 3).equals(List.of("for", name, "in"))) {
            return words.subList(3, words.size());
        }
        if (words.contains("read") && words.contains(name)) {
            return List.of("$");
        }
        return words.stream()
                .filter(word -> word.startsWith(name + "=") || word.startsWith(name + "+="))
                .map(word -> word.substring(word.indexOf('=') + 1))
                // The elements of an array follow as a command of their own.
                .map(value -> value.isEmpty() ? "?" : value)
                .toList();
    }

    private List<ProcessSelector> ofInput() {
        return command.inputFile()
                .map(file -> List.of(select(Kind.PID_FILE, List.of(file))))
                .orElseGet(() -> printedBy(command.upstream()));
    }

    private List<ProcessSelector> printedBy(List<Command> commands) {
        List<ProcessSelector> selectors = new ArrayList<>();
        boolean hasSource = false;
        for (Command printer : commands) {
            List<String> words = programAndArguments(printer);
            boolean isFilter = !words.isEmpty()
                    && FILTER.matcher(words.getFirst()).matches()
                    && (!printer.upstream().isEmpty() || words.getFirst().equals("true"));
            if (!isFilter) {
                selectors.addAll(at(printer).printed(words, commands));
                hasSource = true;
            }
        }
        return hasSource ? selectors : ANY;
    }

    private static List<String> programAndArguments(Command command) {
        List<String> words = new ArrayList<>(
                command.words().stream().dropWhile("sudo"::equals).toList());
        if (!words.isEmpty()) {
            words.set(0, words.getFirst().replaceFirst(".*/", ""));
        }
        return words;
    }

    /** Returns the processes whose IDs this command prints. */
    private List<ProcessSelector> printed(List<String> words, List<Command> pipeline) {
        if (words.isEmpty()) {
            return ANY;
        }
        List<String> rest = words.subList(1, words.size());
        return switch (words.getFirst()) {
            case "jobs" -> List.of();
            case "echo" -> rest.stream().flatMap(word -> of(word).stream()).toList();
            case "pgrep" -> pgrep(rest);
            case "pidof" -> List.of(select(Kind.PIDOF, operands(rest, "-o")));
            case "fuser" -> List.of(fuser(rest));
            case "lsof" -> List.of(select(Kind.LSOF, rest));
            case "cat", "head", "tail" -> {
                List<String> files = operands(rest, "-n");
                yield files.isEmpty() ? ofInput() : List.of(select(Kind.PID_FILE, files));
            }
            case "systemctl" -> List.of(mainProcess(rest));
            case "ps" -> List.of(ps(rest, pipeline));
            default -> ANY;
        };
    }

    private static List<String> operands(List<String> arguments, String... valued) {
        return CommandArgumentList.parse(arguments, Set.of(valued)).operands();
    }

    /** Returns the processes that these arguments of {@code pgrep} or {@code pkill} select. */
    List<ProcessSelector> pgrep(List<String> arguments) {
        int parent = arguments.indexOf("-P");
        boolean hasOwnParent = parent >= 0
                && parent + 1 < arguments.size()
                && of(arguments.get(parent + 1)).isEmpty();
        if (hasOwnParent) {
            return List.of();
        }
        List<String> selecting = arguments.stream()
                .filter(word -> !word.matches("-[ec]|--echo|--count"))
                .toList();
        return List.of(select(Kind.PGREP, selecting));
    }

    /** Returns the processes that these arguments of {@code fuser} select. The selector must never kill. */
    ProcessSelector fuser(List<String> arguments) {
        CommandArgumentList parsed = CommandArgumentList.parse(arguments, Set.of("-n", "--namespace"));
        List<String> selecting = new ArrayList<>();
        if (parsed.options().stream().anyMatch(option -> option.matches("-[a-z]*[mc][a-z]*|--mount"))) {
            selecting.add("-m");
        }
        Stream.of("tcp", "udp").filter(arguments::contains).forEach(space -> selecting.addAll(List.of("-n", space)));
        parsed.operands().stream().filter(name -> !name.matches("tcp|udp")).forEach(selecting::add);
        return select(Kind.FUSER, selecting);
    }

    private ProcessSelector mainProcess(List<String> arguments) {
        List<String> operands = operands(arguments, "-p", "-P", "--property");
        ProcessSelector unit = select(Kind.UNIT, operands.stream().skip(1).toList());
        return operands.size() == 2 && operands.getFirst().equals("show") && unit.kind() == Kind.UNIT
                ? ProcessSelector.ofUnit(Optional.of(unit.arguments().getFirst()))
                : ProcessSelector.ANY;
    }

    /** Only the first filter of {@code ps} is applied, so the result may have more processes than the pipeline prints. */
    private ProcessSelector ps(List<String> arguments, List<Command> pipeline) {
        int name = arguments.indexOf("-C");
        if (name >= 0 && name + 1 < arguments.size()) {
            return select(Kind.PIDOF, List.of(arguments.get(name + 1).split(",", -1)));
        }
        for (Command filter : pipeline) {
            Optional<String> pattern = filter.upstream().contains(command) ? patternOf(filter) : Optional.empty();
            if (pattern.isPresent()) {
                return at(filter).select(Kind.PGREP, List.of("-i", "-f", pattern.get()));
            }
        }
        return ProcessSelector.ANY;
    }

    /** Returns the pattern of the lines that a filter keeps, if it means the same to {@code pgrep}. */
    private static Optional<String> patternOf(Command filter) {
        List<String> words = programAndArguments(filter);
        CommandArgumentList arguments = CommandArgumentList.parse(words, Set.of());
        if (arguments.operands().size() != 2 || arguments.operand(1).matches("(?s).*[\\\\^].*")) {
            return Optional.empty();
        }
        if (arguments.operand(0).matches("e?grep")) {
            boolean inverts = arguments.options().stream().anyMatch(option -> option.contains("v"));
            return inverts ? Optional.empty() : Optional.of(arguments.operand(1));
        }
        Matcher awk = AWK_PATTERN.matcher(arguments.operand(1));
        return arguments.operand(0).equals("awk") && awk.matches() ? Optional.of(awk.group(1)) : Optional.empty();
    }

    /** Returns a selector with this command's arguments, unless one of them is known only when it runs. */
    ProcessSelector select(Kind kind, List<String> arguments) {
        List<String> expanded = arguments.stream().map(this::withConstants).toList();
        for (String word : expanded) {
            boolean isSubstituted = word.contains("$") && !command.substituted().isEmpty();
            if (isSubstituted || EXPANSION.matcher(word).find()) {
                return ProcessSelector.ANY;
            }
        }
        return expanded.isEmpty() ? ProcessSelector.ANY : new ProcessSelector(kind, expanded);
    }

    /** Replaces the variables that the script sets once, to a literal. */
    private String withConstants(String word) {
        Matcher variable = VARIABLE.matcher(word);
        return variable.replaceAll(_ -> {
            String name = nameOf(variable);
            List<String> values = script.stream()
                    .flatMap(setter -> valuesOf(name, setter).stream())
                    .toList();
            boolean isConstant = values.size() == 1 && values.getFirst().matches("[^$?\\s]+");
            return Matcher.quoteReplacement(isConstant ? values.getFirst() : variable.group());
        });
    }
}
