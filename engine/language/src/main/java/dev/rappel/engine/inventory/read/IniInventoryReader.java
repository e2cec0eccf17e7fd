package dev.rappel.engine.inventory.read;

import dev.rappel.engine.inventory.ConnectionVariables;
import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.HostNameAndPort;
import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.SecretConnectionVariables;
import dev.rappel.engine.inventory.VariableNameCheck;
import dev.rappel.engine.inventory.VaultDetector;
import dev.rappel.engine.inventory.read.InventoryDraft.DraftGroup;
import dev.rappel.engine.inventory.read.InventoryDraft.DraftHost;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads Ansible's INI inventory format: hosts at the top or under {@code [group]}, child groups
 * under {@code [group:children]} and variables under {@code [group:vars]}.
 */
final class IniInventoryReader {
    private static final Pattern SECTION = Pattern.compile("\\[([^:\\]\\s]+)(?::(\\w+))?\\]\\s*(?:#.*)?");
    private static final Pattern GROUP = Pattern.compile("([^:\\]\\s]+)\\s*(?:#.*)?");

    private enum State {
        HOSTS,
        CHILDREN,
        VARS,
        /** Skipping the lines of an invalid section, which would only cause follow-on errors. */
        SKIP
    }

    /** A group that is referenced as a child or given variables, but not yet defined. */
    private record Pending(State state, SourceSpan place, List<DraftGroup> parents) {}

    private final SourceText source;
    private final InventoryDraft draft;
    private final DiagnosticCollector problems;
    private final SequencedMap<String, Pending> pending = new LinkedHashMap<>();
    private DraftGroup group;
    private State state = State.HOSTS;
    private boolean hidden;

    private IniInventoryReader(SourceText source, InventoryDraft draft) {
        this.source = source;
        this.draft = draft;
        this.problems = draft.problems;
        this.group = draft.known(HostGroup.UNGROUPED);
    }

    static void read(SourceText source, InventoryDraft draft) {
        new IniInventoryReader(source, draft).read();
    }

    private void read() {
        for (int number = 1; number <= source.lineCount(); number++) {
            SourceSpan line = stripped(number);
            if (line.start() == line.end() || isComment(line)) {
                continue;
            }
            String text = line.text();
            Matcher section = SECTION.matcher(text);
            if (section.matches()) {
                section(line, section);
            } else if (text.startsWith("[") && text.endsWith("]")) {
                hideLines();
                badSection(line);
            } else {
                switch (state) {
                    case HOSTS -> host(line);
                    case CHILDREN -> child(line);
                    case VARS -> variable(line);
                    case SKIP -> {}
                }
            }
        }
        pending.forEach((name, waiting) -> draft.undefined.add(
                new UndefinedGroups.Mention(name, waiting.place(), waiting.state() == State.VARS, waiting.parents())));
    }

    private SourceSpan stripped(int number) {
        int start = source.lineStart(number);
        String text = source.lineText(number);
        int from = 0;
        int to = text.length();
        while (from < to && isBlank(text.charAt(from))) {
            from++;
        }
        while (to > from && isBlank(text.charAt(to - 1))) {
            to--;
        }
        return source.span(start + from, start + to);
    }

    private static boolean isBlank(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c);
    }

    private boolean isComment(SourceSpan line) {
        char first = source.text().charAt(line.start());
        return first == '#' || first == ';';
    }

    private void section(SourceSpan line, Matcher section) {
        String name = section.group(1);
        SourceSpan place = line.part(section.start(1), section.end(1));
        String kind = section.group(2);
        if (kind == null) {
            state = State.HOSTS;
        } else if (kind.equals("children")) {
            state = State.CHILDREN;
        } else if (kind.equals("vars")) {
            state = State.VARS;
        } else {
            state = State.SKIP;
            hideLines();
            SourceSpan bad = line.part(section.start(2), section.end(2));
            Diagnostic unknown =
                    Diagnostic.error(InventoryErrorCode.BAD_SECTION, "unknown section type `" + kind + "`", bad);
            problems.add(
                    isDigits(kind)
                            ? unknown.help("for a host with a port, omit the brackets: `" + name + ":" + kind + "`")
                            : unknown.help(
                                    "write `[" + name + "]`, `[" + name + ":children]` or `[" + name + ":vars]`"));
            return;
        }
        if (!draft.hasGroup(name) && state == State.VARS && !pending.containsKey(name)) {
            pending.put(name, new Pending(State.VARS, place, new ArrayList<>()));
        }
        group = state == State.VARS ? draft.mentioned(name, place) : draft.group(name, place);
        Pending waiting = pending.get(name);
        if (waiting != null && state != State.VARS) {
            if (waiting.state() == State.CHILDREN) {
                attach(name, waiting);
            } else {
                pending.remove(name);
            }
        }
    }

    /**
     * Links a child group to its parents. Called when the child's own section starts, so children are ordered by
     * their sections.
     */
    private void attach(String child, Pending waiting) {
        pending.remove(child);
        for (DraftGroup parent : waiting.parents()) {
            draft.child(parent, child, waiting.place());
        }
    }

    private static boolean isDigits(String text) {
        return text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    private void badSection(SourceSpan line) {
        state = State.SKIP;
        String inner = line.text().substring(1, line.text().length() - 1);
        Diagnostic bad = Diagnostic.error(
                InventoryErrorCode.BAD_SECTION, "`" + line.text() + "` is not a valid section header", line);
        problems.add(
                HostNameAndPort.isIpv6(inner)
                        ? bad.note("a line in brackets starts a section")
                                .help("write the address without brackets: `"
                                        + inner
                                        + "`; brackets are only needed with a port: `["
                                        + inner
                                        + "]:22`")
                        : bad.note("a header cannot contain spaces or more than one `:`")
                                .help("write `[group]`, `[group:children]` or `[group:vars]`"));
    }

    private void host(SourceSpan line) {
        ShellWords split = ShellWords.split(line, ShellWords.Dialect.SHLEX_WITH_COMMENTS);
        if (split.unclosed().isPresent()) {
            hideLines();
            boolean quote = !split.hasTrailingBackslash();
            problems.add(Diagnostic.error(
                            InventoryErrorCode.BAD_HOST_LINE,
                            quote ? "unclosed quote" : "trailing backslash",
                            split.unclosed().get())
                    .note("a host line is split by shell rules and cannot continue on the next line")
                    .help(
                            quote
                                    ? "close the quote on the same line, or escape it with a backslash"
                                    : "remove the backslash, or escape it with a second one"));
            return;
        }
        ShellWords.Word name = split.words().getFirst();
        split.words().forEach(IniInventoryReader::hide);
        split.comment()
                .filter(comment ->
                        comment.start() == split.words().getLast().span().end())
                .ifPresent(cut -> cutWarning(split, cut));
        List<DraftHost> hosts = draft.hosts(name.text(), name::part, group);
        Map<String, SourceSpan> seen = new LinkedHashMap<>();
        for (ShellWords.Word word : split.words().subList(1, split.words().size())) {
            if (word.text().indexOf('=') <= 0) {
                badWord(split, word, line);
                return;
            }
            hostVariable(word, hosts, seen);
        }
    }

    /** Masks passwords in the whole file, at most once. */
    private void hideLines() {
        if (!hidden) {
            hidden = true;
            SecretConnectionVariables.hideLines(source);
        }
    }

    private static void hide(ShellWords.Word word) {
        int equals = word.text().indexOf('=');
        if (equals > 0) {
            SecretConnectionVariables.hide(
                    word.text().substring(0, equals),
                    word.part(equals + 1, word.text().length()));
        }
    }

    private void cutWarning(ShellWords split, SourceSpan cut) {
        ShellWords.Word last = split.words().getLast();
        String value = last.text().substring(last.text().indexOf('=') + 1);
        boolean secret = SecretConnectionVariables.contains(
                last.text().substring(0, Math.max(0, last.text().indexOf('='))));
        if (secret) {
            source.hide(cut.start(), cut.end());
        }
        problems.add(Diagnostic.warning(
                        InventoryErrorCode.HASH_IN_VALUE,
                        "`#` starts a comment, so the rest is not part of the value",
                        cut)
                .note(secret ? "the secret is truncated at the `#`" : "the value is `" + value + "`")
                .help("quote the value to keep it (`name=\"a#b\"`), or put a space before the comment"));
    }

    /**
     * Reports one error for the rest of the line, since later words probably belong to the same
     * mistake.
     */
    private void badWord(ShellWords split, ShellWords.Word word, SourceSpan line) {
        List<ShellWords.Word> words = split.words();
        int next = words.indexOf(word) + 1;
        boolean spaceAroundEquals = word.text().startsWith("=")
                || (next < words.size() && words.get(next).text().startsWith("="));
        String help;
        if (spaceAroundEquals) {
            help = "remove the spaces around `=`";
        } else if (word.text().startsWith(";")) {
            help = "`;` starts a comment only at the beginning of a line; use `#`";
        } else {
            help = "write one host per line, and quote values that contain spaces: `name=\"two words\"`";
        }
        ShellWords.Word last = spaceAroundEquals && next < words.size() ? words.getLast() : word;
        hideLines();
        problems.add(Diagnostic.error(
                        InventoryErrorCode.BAD_HOST_LINE,
                        "expected `name=value` after the host",
                        line.source().span(word.span().start(), last.span().end()))
                .help(help));
    }

    private void hostVariable(ShellWords.Word word, List<DraftHost> hosts, Map<String, SourceSpan> seen) {
        int equals = word.text().indexOf('=');
        String name = word.text().substring(0, equals);
        String value = word.text().substring(equals + 1);
        SourceSpan place = word.part(0, equals);
        SourceSpan first = seen.putIfAbsent(name, place);
        if (first != null) {
            problems.add(Diagnostic.warning(
                            InventoryErrorCode.SET_TWICE,
                            "`" + name + "` is set twice on this line; the last value is used",
                            place)
                    .related(first, "first set here")
                    .help("remove the duplicate"));
        }
        InventoryVariable variable =
                variable(name, value, place, word.part(equals + 1, word.text().length()));
        hosts.forEach(host -> draft.set(host, variable));
    }

    private InventoryVariable variable(String name, String value, SourceSpan nameSpan, SourceSpan valueSpan) {
        boolean broken = (value.startsWith("[") && value.endsWith("]") && !HostNameAndPort.isInBrackets(value))
                || (value.startsWith("{") && value.endsWith("}") && !value.startsWith("{{") && !value.startsWith("{%"));
        Value read = PythonLiteral.literal(value).orElseGet(() -> {
            if (broken && !SecretConnectionVariables.contains(name)) {
                problems.add(brokenLiteral(value, valueSpan));
            }
            return new Value.Text(value);
        });
        VariableNameCheck.check(name, nameSpan, problems);
        SecretConnectionVariables.hide(name, valueSpan);
        InventoryVariable variable = new InventoryVariable(name, VaultDetector.guard(nameSpan, read), nameSpan);
        ConnectionVariables.checkSpelling(variable, problems);
        return variable;
    }

    private static Diagnostic brokenLiteral(String value, SourceSpan place) {
        return Diagnostic.warning(
                        InventoryErrorCode.BROKEN_LITERAL,
                        "this looks like a "
                                + (value.startsWith("[") ? "list" : "mapping")
                                + " but is read as a string",
                        place)
                .note("values are Python literals: quote nested strings, and use `True`, `False` and `None`")
                .help("write `['a', 1, True]` or `{'key': 'value'}`; on a host line, wrap the whole value in double"
                        + " quotes");
    }

    private void child(SourceSpan line) {
        Matcher match = GROUP.matcher(line.text());
        if (!match.matches()) {
            problems.add(Diagnostic.error(InventoryErrorCode.BAD_SECTION, "expected a group name", line)
                    .help("under `[" + group.name + ":children]`, list one group per line, without variables"));
            return;
        }
        String child = match.group(1);
        SourceSpan place = line.part(match.start(1), match.end(1));
        Pending waiting = pending.get(child);
        if (draft.hasGroup(child)) {
            draft.child(group, child, place);
        } else if (waiting == null) {
            pending.put(child, new Pending(State.CHILDREN, place, new ArrayList<>(List.of(group))));
        } else {
            waiting.parents().add(group);
        }
    }

    private void variable(SourceSpan line) {
        String text = line.text();
        int equals = text.indexOf('=');
        String name = equals < 0 ? "" : text.substring(0, equals).strip();
        if (name.isEmpty()) {
            problems.add(Diagnostic.error(InventoryErrorCode.BAD_VARIABLE_LINE, "expected `name = value`", line)
                    .note("this line is in section `[" + group.name + ":vars]`")
                    .help(
                            text.contains(":")
                                    ? "use `=`, not `:`, between a name and its value"
                                    : "hosts belong under `[" + group.name + "]`"));
            return;
        }
        String rest = text.substring(equals + 1);
        String value = rest.strip();
        int from = equals + 1 + rest.indexOf(value);
        SourceSpan place = line.part(from, from + value.length());
        InventoryVariable variable = variable(name, value, line.part(0, name.length()), place);
        if (variable.value() instanceof Value.Text(String kept) && kept.equals(value) && value.contains(" #")) {
            problems.add(Diagnostic.warning(
                            InventoryErrorCode.HASH_IN_VALUE,
                            "this `#` is part of the value",
                            place.part(value.indexOf(" #") + 1, value.length()))
                    .note("in a `:vars` section, a comment must be on its own line")
                    .help("move the comment to its own line, or quote the value to keep the `#`"));
        }
        draft.set(group, variable);
    }
}
