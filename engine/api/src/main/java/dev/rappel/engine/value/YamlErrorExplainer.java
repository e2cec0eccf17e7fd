package dev.rappel.engine.value;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCode;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/**
 * Converts a SnakeYAML parse error to a diagnostic. The parser reports the token where it failed,
 * but the cause is often on the line above, so nearby lines are checked for common mistakes first.
 */
final class YamlErrorExplainer {
    private static final Pattern TEMPLATE = Pattern.compile("(?:^|[:\\-] +)(\\{\\{.*)$");
    private static final Pattern NO_SPACE =
            Pattern.compile("^[ ]*(?:- +)*([A-Za-z_][A-Za-z0-9_.-]*)(:)([^\\s:/\\\\].*)$");
    private static final Pattern KEY_AND_VALUE = Pattern.compile("^[ ]*(?:- +)*[^\\s:#'\"][^:#]*:[ ]+(\\S.*)$");

    private final SourceText source;
    private final int problemAt;
    private final int contextAt;
    private final String problem;
    private final String context;

    YamlErrorExplainer(SourceText source, CodePointOffsets offsets, MarkedYAMLException e) {
        this.source = source;
        this.problem = e.getProblem() == null ? "" : e.getProblem();
        this.context = e.getContext() == null ? "" : e.getContext();
        int at = offsets.at(e.getProblemMark());
        this.contextAt = e.getContextMark() == null ? at : offsets.at(e.getContextMark());
        this.problemAt = e.getProblemMark() == null ? contextAt : at;
    }

    Diagnostic explained() {
        return quotes().or(this::tabs)
                .or(this::template)
                .or(this::characters)
                .or(this::colons)
                .or(this::brackets)
                .or(this::indentation)
                .or(this::marks)
                .orElseGet(this::unknown);
    }

    static Diagnostic unquotedTemplate(SourceText source, SourceSpan span) {
        return Diagnostic.error(YamlErrorCode.UNQUOTED_TEMPLATE, "a value that begins with `{{` must be quoted", span)
                .label("YAML reads this brace as the start of a mapping")
                .help("write it in quotes: " + quoted(span.text()));
    }

    private Optional<Diagnostic> quotes() {
        if (context.contains("quoted scalar") && problem.startsWith("found unexpected")) {
            char quote = charAt(contextAt);
            return Optional.of(Diagnostic.error(
                            YamlErrorCode.UNCLOSED_QUOTE,
                            "this quote is never closed",
                            source.span(contextAt, Math.min(contextAt + 1, length())))
                    .label("opened here")
                    .help(
                            quote == '\''
                                    ? "close it with `'`; an apostrophe inside single"
                                            + " quotes is written twice: `''`"
                                    : "close it with `\"`; a quote inside double quotes is" + " written `\\\"`"));
        }
        if (context.contains("double-quoted scalar")) {
            int from = Math.max(0, source.text().lastIndexOf('\\', problemAt));
            return Optional.of(Diagnostic.error(
                            YamlErrorCode.ESCAPE,
                            "invalid escape sequence in a double-quoted string",
                            source.span(from, Math.min(problemAt + 1, length())))
                    .help("a backslash is written `\\\\` in double quotes")
                    .help("in single quotes, a backslash is literal"));
        }
        int before = problemAt - 1;
        while (before > 0 && charAt(before) == ' ') {
            before--;
        }
        boolean scalar = problem.contains("<scalar>") || problem.contains("<alias>");
        if (scalar && before >= 0 && (charAt(before) == '"' || charAt(before) == '\'')) {
            return Optional.of(error(
                            YamlErrorCode.UNCLOSED_QUOTE,
                            "text follows the closing quote",
                            source.span(problemAt, lineEnd(problemAt)))
                    .label("unexpected text after the quoted value")
                    .help("quote the whole value; a `'` inside single quotes is written `''`"));
        }
        return Optional.empty();
    }

    private Optional<Diagnostic> tabs() {
        for (int line : lines()) {
            String text = source.lineText(line);
            int i = 0;
            while (i < text.length() && text.charAt(i) == ' ') {
                i++;
            }
            if (i < text.length() && text.charAt(i) == '\t') {
                return Optional.of(tab(source.lineStart(line) + i));
            }
        }
        return charAt(problemAt) == '\t' && problem.contains("cannot start")
                ? Optional.of(tab(problemAt))
                : Optional.empty();
    }

    private Diagnostic tab(int at) {
        int end = at;
        while (end < length() && charAt(end) == '\t') {
            end++;
        }
        boolean indent = source.lineText(source.line(at))
                .substring(0, at - lineStart(at))
                .isBlank();
        return Diagnostic.error(
                        YamlErrorCode.TAB_INDENTATION,
                        indent ? "tab used for indentation" : "tab before a value",
                        source.span(at, end))
                .label("tab")
                .note("YAML allows only spaces, because tabs have no fixed width")
                .help("replace tabs with spaces: expand -t 2 " + source.name() + " > new-file");
    }

    private Optional<Diagnostic> template() {
        for (int line : lines()) {
            Matcher found = TEMPLATE.matcher(source.lineText(line));
            if (found.find()) {
                int from = source.lineStart(line) + found.start(1);
                int to = source.lineStart(line) + found.group().stripTrailing().length() + found.start();
                return Optional.of(unquotedTemplate(source, source.span(from, to)));
            }
        }
        return Optional.empty();
    }

    private Optional<Diagnostic> characters() {
        if (problem.contains("cannot start any token")
                || (context.equals("while scanning a directive") && charAt(contextAt) == '%')) {
            int at = problem.contains("cannot start") ? problemAt : contextAt;
            int end = lineEnd(at);
            String rest = source.text().substring(at, end);
            String value = SyntaxErrorMasking.isIn(source.lineText(source.line(at))) ? "…" : rest;
            return Optional.of(error(
                            YamlErrorCode.RESERVED_CHARACTER,
                            "a value cannot begin with `" + rest.substring(0, rest.isEmpty() ? 0 : 1) + "`",
                            source.span(at, Math.min(at + 1, length())))
                    .label("this character is reserved in YAML")
                    .help(
                            rest.startsWith("```")
                                    ? "remove this line: it is a Markdown code fence"
                                    : "quote the value: " + quoted(value)));
        }
        return Optional.empty();
    }

    private Optional<Diagnostic> colons() {
        boolean values = problem.startsWith("mapping values are not allowed");
        boolean expected = problem.startsWith("could not find expected");
        if (!values && !expected) {
            return Optional.empty();
        }
        for (int line : lines()) {
            Matcher key = NO_SPACE.matcher(source.lineText(line));
            if (key.matches() && !key.group(3).startsWith("/")) {
                int start = source.lineStart(line);
                Optional<Diagnostic> odd =
                        NonBreakingSpaceCheck.afterColon(source.span(start + key.start(1), start + key.end(3)));
                if (odd.isPresent()) {
                    return odd.map(Diagnostic::asError);
                }
                return Optional.of(Diagnostic.error(
                                YamlErrorCode.NO_SPACE_AFTER_COLON,
                                "no space after the `:`",
                                source.span(start + key.start(2), start + key.end(2)))
                        .label("a space is missing here")
                        .note("without the space, YAML reads this as a string instead of a key")
                        .help("write `"
                                + key.group(1)
                                + ": "
                                + (SyntaxErrorMasking.isIn(key.group()) ? "…" : shown(key.group(3)))
                                + "`"));
            }
        }
        int start = lineStart(problemAt);
        String line = source.lineText(source.line(problemAt));
        if (values) {
            Matcher before = KEY_AND_VALUE.matcher(line);
            if (before.matches() && start + before.start(1) <= problemAt) {
                String value =
                        SyntaxErrorMasking.isIn(line) ? "…" : before.group(1).stripTrailing();
                return Optional.of(error(
                                YamlErrorCode.COLON_IN_VALUE,
                                "`: ` inside an unquoted value",
                                source.span(problemAt, Math.min(problemAt + 1, length())))
                        .label("YAML reads this as a second key on the line")
                        .help("quote the value: " + quoted(value)));
            }
            return Optional.of(withPreviousLineHint(error(
                            YamlErrorCode.INDENTATION,
                            "a key is not allowed here",
                            source.span(indentEnd(problemAt), problemAt))
                    .label("the indentation does not match any preceding line")
                    .help("keys of the same mapping must start in the same column")));
        }
        return Optional.of(
                error(YamlErrorCode.MISSING_COLON, "a key without `:`", source.span(contextAt, lineEnd(contextAt)))
                        .label("read as a key because it is aligned with other keys")
                        .help("write `key: value`, or indent it further if it continues the value above"));
    }

    private Optional<Diagnostic> brackets() {
        boolean flow = context.startsWith("while parsing a flow");
        if (!flow) {
            return Optional.empty();
        }
        int bracket = bracketBefore(problemAt);
        SourceSpan open = source.span(bracket, Math.min(bracket + 1, length()));
        if (problemAt >= source.text().stripTrailing().length() || problem.contains("<stream end>")) {
            return Optional.of(
                    Diagnostic.error(YamlErrorCode.UNCLOSED_BRACKET, "`" + open.text() + "` is never closed", open)
                            .label("opened here")
                            .help("close it with `" + (open.text().equals("[") ? "]" : "}") + "`"));
        }
        return Optional.of(error(
                        YamlErrorCode.UNCLOSED_BRACKET,
                        "`,` or `" + (open.text().equals("[") ? "]" : "}") + "` is missing",
                        source.span(problemAt, Math.min(problemAt + 1, length())))
                .label("before this")
                .related(open, "opened here")
                .help("a string that contains brackets or commas must be quoted"));
    }

    private Optional<Diagnostic> indentation() {
        SourceSpan here = source.span(problemAt, Math.max(problemAt, lineEnd(problemAt)));
        if (problem.startsWith("sequence entries are not allowed")) {
            return Optional.of(error(YamlErrorCode.INDENTATION, "a list item is not allowed here", here)
                    .help("put each `- item` on its own line, in the same column")
                    .help("if this is a string that begins with `-`, quote it"));
        }
        if (problem.startsWith("mapping keys are not allowed")) {
            return Optional.of(
                    error(YamlErrorCode.RESERVED_CHARACTER, "`?` starts a key, which is not allowed here", here)
                            .help("if this is a string that begins with `?`, quote it"));
        }
        if (!problem.startsWith("expected <block end>") && !problem.startsWith("expected '<document start>'")) {
            return Optional.empty();
        }
        char c = charAt(problemAt);
        if (c == ':') {
            return Optional.of(
                    error(YamlErrorCode.KEY_NOT_TEXT, "a key is missing", source.span(problemAt, problemAt + 1))
                            .label("expected a key before the `:`"));
        }
        if (c == '}' || c == ']' || c == ',') {
            return Optional.of(error(
                            YamlErrorCode.UNCLOSED_BRACKET,
                            "`" + c + "` without an opening bracket",
                            source.span(problemAt, problemAt + 1))
                    .help("remove it, or quote the value that it belongs to"));
        }
        Diagnostic wrong = error(YamlErrorCode.INDENTATION, "this line does not match the structure above it", here)
                .label("in column " + source.column(problemAt));
        if (problem.startsWith("expected <block end>")) {
            String kind = context.contains("mapping") ? "mapping" : "list";
            wrong = wrong.related(
                    source.span(contextAt, contextAt),
                    "the " + kind + " begins here, in column " + source.column(contextAt));
        }
        return Optional.of(wrong.help("align sibling keys or items in the same column, and indent with spaces"));
    }

    /**
     * Explains anchor, alias, tag and block scalar indicators, which are often used by accident.
     */
    private Optional<Diagnostic> marks() {
        char c = charAt(contextAt);
        if (context.startsWith("while scanning an") && (c == '*' || c == '&')) {
            return Optional.of(error(
                            YamlErrorCode.RESERVED_CHARACTER,
                            "`" + c + "` is a YAML indicator here",
                            source.span(contextAt, Math.min(contextAt + 1, length())))
                    .label(c == '*' ? "read as an alias" : "read as an anchor")
                    .help("if this is a string, quote it: "
                            + quoted(source.text().substring(contextAt, lineEnd(contextAt)))));
        }
        if (context.startsWith("while scanning a tag") || problem.startsWith("found undefined tag handle")) {
            int at = c == '!' ? contextAt : problemAt;
            return Optional.of(error(YamlErrorCode.TAG, "invalid tag", source.span(at, lineEnd(at)))
                    .note("supported tags: `!secret`, `!unsafe` and `!!str`")
                    .help("if this is a string that begins with `!`, quote it"));
        }
        if (context.startsWith("while scanning a block scalar")) {
            return Optional.of(error(
                            YamlErrorCode.YAML_SYNTAX,
                            "unexpected text after `|` or `>`",
                            source.span(problemAt, lineEnd(problemAt)))
                    .label("the content must start on the next line, indented")
                    .help("if this is a string that begins with `|` or `>`, quote it"));
        }
        if (problem.startsWith("expected the node content")) {
            return Optional.of(error(
                            YamlErrorCode.YAML_SYNTAX,
                            "a value is missing",
                            source.span(problemAt, Math.min(problemAt + 1, length())))
                    .label("before this")
                    .help("if this is a string that begins with this character, quote it"));
        }
        return Optional.empty();
    }

    /**
     * Adds a pointer to the previous line if the key on that line already has a value and therefore cannot have
     * nested keys.
     */
    private Diagnostic withPreviousLineHint(Diagnostic wrong) {
        int[] lines = lines();
        if (lines.length < 2
                || !KEY_AND_VALUE.matcher(source.lineText(lines[1])).matches()) {
            return wrong;
        }
        int start = source.lineStart(lines[1]);
        String text = source.lineText(lines[1]).stripTrailing();
        int indent = text.length() - text.stripLeading().length();
        return wrong.related(source.span(start + indent, start + text.length()), "this key already has a value");
    }

    private Diagnostic unknown() {
        if (problem.startsWith("found incompatible") || problem.startsWith("found duplicate YAML")) {
            return error(
                            YamlErrorCode.YAML_SYNTAX,
                            "unsupported `%YAML` directive",
                            source.span(problemAt, lineEnd(problemAt)))
                    .help("remove this line: files are read as YAML 1.1");
        }
        return error(
                        YamlErrorCode.YAML_SYNTAX,
                        context.contains("directive") ? "invalid `%` directive" : "invalid YAML",
                        source.span(problemAt, Math.min(problemAt + 1, length())))
                .help("quote strings that begin with or contain special characters");
    }

    private static Diagnostic error(DiagnosticCode code, String title, SourceSpan span) {
        return Diagnostic.error(code, title, span);
    }

    /**
     * Returns the opening bracket that the parser reported, or else the last one before the error.
     */
    private int bracketBefore(int at) {
        if (charAt(contextAt) == '[' || charAt(contextAt) == '{') {
            return contextAt;
        }
        int i = Math.min(at, length()) - 1;
        while (i > 0 && charAt(i) != '[' && charAt(i) != '{') {
            i--;
        }
        return Math.max(i, 0);
    }

    /**
     * Returns the lines to inspect: the line of the error, the previous non-blank line, and the line where the
     * enclosing construct begins.
     */
    private int[] lines() {
        int last = source.line(problemAt);
        int before = last - 1;
        while (before > 1 && source.lineText(before).isBlank()) {
            before--;
        }
        int first = source.line(contextAt);
        return first < before && before > 0
                ? new int[] {last, before, first}
                : before > 0 ? new int[] {last, before} : new int[] {last};
    }

    private static String quoted(String text) {
        String shown = shown(text.strip());
        return shown.contains("\"") ? "'" + shown.replace("'", "''") + "'" : "\"" + shown + "\"";
    }

    private static String shown(String text) {
        int comment = text.indexOf(" #");
        String value = (comment > 0 ? text.substring(0, comment) : text).strip();
        if (SyntaxErrorMasking.isIn(value)) {
            return "…";
        }
        return value.length() > 60
                ? value.substring(0, value.offsetByCodePoints(0, Math.min(50, value.codePointCount(0, value.length()))))
                        + "…"
                : value;
    }

    private int length() {
        return source.text().length();
    }

    private char charAt(int at) {
        return at < length() ? source.text().charAt(at) : '\0';
    }

    private int lineStart(int at) {
        return source.lineStart(source.line(at));
    }

    private int indentEnd(int at) {
        int i = lineStart(at);
        while (i < at && charAt(i) == ' ') {
            i++;
        }
        return i;
    }

    private int lineEnd(int at) {
        int end =
                lineStart(at) + source.lineText(source.line(at)).stripTrailing().length();
        return Math.max(at, end);
    }
}
