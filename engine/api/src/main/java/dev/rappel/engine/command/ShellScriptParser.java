package dev.rappel.engine.command;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lists the simple commands of a shell script, including those in functions, branches and command substitutions.
 * Nothing is expanded: a word that depends on an expansion keeps a {@code $}. Invalid syntax is tolerated.
 */
final class ShellScriptParser {
    private static final Pattern BLANK = Pattern.compile("[ \\t\\r]+|\\\\\\n|#[^\\n]*|[<>](?=\\()");
    private static final Pattern REDIRECTION = Pattern.compile("(?:\\d*(?:<<<|<<-?|[<>]&|>[>|]|<>|[<>])|&>>?)[ \\t]*");
    private static final Pattern OPERATOR = Pattern.compile(";;&?|;&|(?:&&|\\|[|&]?)\\s*|[;&()\\n]");
    private static final String WORD_END = " \t\r\n;&|()<>";
    private static final Set<String> OPENING = Set.of("{", "if", "while", "until", "for", "select", "case");
    private static final Set<String> CLOSING = Set.of("}", "fi", "done", "esac");
    private static final Set<String> CONTINUING = Set.of("then", "else", "elif", "do", "!");
    private static final int MAX_NESTING = 50;

    /** A program and its arguments, without quotes and redirections. */
    static final class Command {
        private final List<String> words = new ArrayList<>();
        private final List<String> input = new ArrayList<>();
        private Optional<Command> pipedFrom = Optional.empty();
        private Optional<String> inputFile = Optional.empty();
        private final List<Command> substituted = new ArrayList<>();
        private List<Command> job = List.of();

        List<String> words() {
            return words;
        }

        /** The texts that may arrive on standard input: here-documents, and what the previous command is given. */
        List<String> input() {
            List<String> texts = new ArrayList<>(input);
            pipedFrom.ifPresent(previous -> {
                texts.addAll(previous.input);
                List<String> arguments = previous.words.stream().skip(1).toList();
                if (previous.words.indexOf("echo") == 0) {
                    texts.add(String.join(
                            " ",
                            arguments.stream()
                                    .dropWhile(word -> word.matches("-[neE]+"))
                                    .toList()));
                } else {
                    texts.addAll(arguments);
                }
            });
            return texts;
        }

        /** The file that is redirected to standard input. */
        Optional<String> inputFile() {
            return inputFile;
        }

        /** The commands before this one in its pipeline, in order. */
        List<Command> upstream() {
            List<Command> upstream = new ArrayList<>();
            for (Optional<Command> next = pipedFrom; next.isPresent(); next = next.get().pipedFrom) {
                upstream.add(next.get());
            }
            return upstream.reversed();
        }

        /** The commands whose output becomes part of its words. */
        List<Command> substituted() {
            return substituted;
        }

        /** The commands that a {@code &} puts in the background together with this one; empty in the foreground. */
        List<Command> job() {
            return job;
        }

        boolean isBackground() {
            return !job.isEmpty();
        }
    }

    private record HereDocument(String delimiter, Command reader) {}

    private final String text;
    private final List<Command> commands = new ArrayList<>();
    private final List<HereDocument> hereDocuments = new ArrayList<>();
    private int at;
    private int nesting;

    private ShellScriptParser(String text) {
        this.text = text;
    }

    static List<Command> parse(String script) {
        ShellScriptParser parser = new ShellScriptParser(script);
        parser.new CommandList().read();
        return parser.commands;
    }

    /** The commands up to the end of the script or of a command substitution. */
    private final class CommandList {
        /** For each open compound command, the {@link #listStart} around it. */
        private final Deque<Integer> compounds = new ArrayDeque<>();

        /** The index of the first command that a {@code &} would put in the background. */
        private int listStart = commands.size();

        private Command current = new Command();
        private int parentheses;
        private boolean inCasePattern;
        private boolean ended;

        void read() {
            while (at < text.length() && !ended) {
                if (take(BLANK).isEmpty()) {
                    take(REDIRECTION)
                            .ifPresentOrElse(
                                    this::redirect,
                                    () -> take(OPERATOR).ifPresentOrElse(this::operator, this::readWord));
                }
            }
            endCommand();
        }

        private void readWord() {
            int first = commands.size();
            String word = word();
            current.substituted.addAll(commands.subList(first, commands.size()));
            add(word);
        }

        private void redirect(String operator) {
            String target = word();
            if (operator.contains("<<<")) {
                current.input.add(target);
            } else if (operator.contains("<<")) {
                hereDocuments.add(new HereDocument(target, current));
            } else if (operator.strip().equals("<")) {
                current.inputFile = Optional.of(target);
            }
        }

        private void operator(String operator) {
            if (operator.contains("\n")) {
                readHereDocuments();
            }
            if (inCasePattern) {
                inCasePattern = !operator.equals(")");
                return;
            }
            Command previous = current;
            endCommand();
            switch (operator.strip()) {
                case "&&", "||" -> {}
                case "|", "|&" -> current.pipedFrom = Optional.of(previous);
                case "(" -> {
                    parentheses++;
                    open();
                }
                case ")" -> {
                    ended = parentheses == 0 && nesting > 0;
                    parentheses = Math.max(0, parentheses - 1);
                    close();
                }
                case "&" -> {
                    List<Command> job = List.copyOf(commands.subList(listStart, commands.size()));
                    job.forEach(command -> command.job = job);
                    listStart = commands.size();
                }
                default -> {
                    inCasePattern = operator.length() > 1;
                    listStart = commands.size();
                }
            }
        }

        private void add(String word) {
            List<String> words = current.words;
            if (inCasePattern && !word.equals("esac")) {
                return;
            }
            inCasePattern = false;
            if (words.size() == 2 && words.getFirst().equals("case")) {
                inCasePattern = true;
                words.clear();
            } else if (words.equals(List.of("function"))) {
                words.clear();
            } else if (!words.isEmpty()) {
                words.add(word);
            } else if (OPENING.contains(word)) {
                open();
                if (word.equals("case") || word.equals("for") || word.equals("select")) {
                    words.add(word);
                }
            } else if (CLOSING.contains(word)) {
                close();
            } else if (!CONTINUING.contains(word)) {
                words.add(word);
            }
        }

        private void open() {
            compounds.push(listStart);
            listStart = commands.size();
        }

        private void close() {
            if (!compounds.isEmpty()) {
                listStart = compounds.pop();
            }
        }

        private void endCommand() {
            if (current.words.isEmpty() && current.inputFile.isPresent() && nesting > 0) {
                current.words.add("cat"); // $(< FILE)
            }
            if (!current.words.isEmpty()) {
                commands.add(current);
            }
            current = new Command();
        }
    }

    private Optional<String> take(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        at = matcher.end();
        return Optional.of(matcher.group());
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        boolean quoted = false;
        while (at < text.length() && (quoted || WORD_END.indexOf(text.charAt(at)) < 0)) {
            char c = text.charAt(at++);
            if (c == '"') {
                quoted = !quoted;
            } else if (c == '\'' && !quoted) {
                word.append(until('\''));
            } else if (c == '\\' && at < text.length()) {
                char next = text.charAt(at++);
                if (quoted && "\"\\$`\n".indexOf(next) < 0) {
                    word.append(c);
                }
                if (next != '\n') {
                    word.append(next);
                }
            } else if (c == '`') {
                commands.addAll(parse(until('`')));
                word.append('$');
            } else if (c == '$' && text.startsWith("(", at) && nesting < MAX_NESTING) {
                at++;
                nesting++;
                new CommandList().read();
                nesting--;
                word.append('$');
            } else {
                word.append(c);
            }
        }
        return word.toString();
    }

    /** Consumes the text up to a closing quote. An unclosed quote is dropped, so that it hides no command. */
    private String until(char quote) {
        int end = text.indexOf(quote, at);
        if (end < 0) {
            return "";
        }
        String inside = text.substring(at, end);
        at = end + 1;
        return inside;
    }

    /** Consumes the pending here-documents. A {@code <<} without a delimiter line is an arithmetic shift. */
    private void readHereDocuments() {
        for (HereDocument document : hereDocuments) {
            Matcher end = Pattern.compile("(?m)^\\t*" + Pattern.quote(document.delimiter()) + "$\\n?")
                    .matcher(text);
            if (end.find(at)) {
                document.reader().input.add(text.substring(at, end.start()));
                at = end.end();
            }
        }
        hereDocuments.clear();
    }
}
