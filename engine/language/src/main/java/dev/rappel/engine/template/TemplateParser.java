package dev.rappel.engine.template;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EmbeddedPosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses a template into parts for Mustache.java. The library's own parser is not used because it
 * reports no columns, drops lone carriage returns, and stops at the first error.
 *
 * <p>As the Mustache specification requires, a line that contains only a section tag, comment or
 * delimiter change is removed entirely.
 */
final class TemplateParser {
    /** The maximum nesting of sections, which bounds recursion during rendering. */
    static final int MAX_DEPTH = 50;

    /** The number of unclosed tags after which parsing stops. */
    private static final int MAX_UNCLOSED = 20;

    private static final int MAX_NAME_LENGTH = 200;

    private static final Pattern NAME = Pattern.compile("\\.|[A-Za-z_][A-Za-z0-9_-]*(?:\\.[A-Za-z0-9_-]+)*");

    private final String text;
    private final EmbeddedPosition place;
    private final DiagnosticCollector problems;
    private final Deque<Open> open = new ArrayDeque<>();
    private TagDelimiters delimiters = TagDelimiters.DEFAULT;
    private final Map<String, Integer> closings = new HashMap<>();
    private int at;
    private int unclosed;
    private boolean stopped;

    TemplateParser(String text, EmbeddedPosition place, DiagnosticCollector problems) {
        this.text = text;
        this.place = place;
        this.problems = problems;
        open.push(new Open(new TemplatePart.Name("", 0, 0), false, new ArrayList<>()));
    }

    /** A section that is not yet closed. The outermost one is the template itself. */
    private record Open(TemplatePart.Name name, boolean inverted, List<TemplatePart> parts) {}

    /**
     * One tag.
     *
     * @param sigil the character after the opening delimiter, or a space if there is none
     * @param from offset of the opening delimiter
     * @param to offset after the closing delimiter
     * @param inner offset of the content
     */
    private record Tag(char sigil, int from, int to, int inner, String content) {}

    List<TemplatePart> parse() {
        while (at < text.length()) {
            stopped |= unclosed >= MAX_UNCLOSED;
            int start = stopped ? -1 : text.indexOf(delimiters.open(), at);
            int end = start < 0 ? text.length() : start;
            if (start < 0) {
                literal(at, end);
                break;
            }
            Optional<Tag> tag = tag(start);
            if (tag.isEmpty()) {
                literal(at, end);
                at = start + delimiters.open().length();
                continue;
            }
            use(tag.get());
        }
        while (open.size() > 1) {
            Open section = open.pop();
            problems.add(error(
                            TemplateErrorCode.UNCLOSED_SECTION,
                            "the section `" + section.name.path() + "` is never closed",
                            section.name.from(),
                            section.name.to())
                    .help("write `{{/" + section.name.path() + "}}` to close it"));
            close(section);
        }
        return open.element().parts;
    }

    private Optional<Tag> tag(int start) {
        int after = start + delimiters.open().length();
        char sign = after < text.length() ? text.charAt(after) : ' ';
        boolean triple = sign == '{' && delimiters.areDefault();
        boolean known = triple || "#^/!>&=<$".indexOf(sign) >= 0;
        String close = triple ? "}" + delimiters.close() : sign == '=' ? "=" + delimiters.close() : delimiters.close();
        int inner = known ? after + 1 : after;
        int end = closing(close, inner);
        int next = sign == '!' || sign == '=' ? -1 : text.indexOf(delimiters.open(), inner);
        if (end < 0 || (next >= 0 && next < end)) {
            unclosed(start, Math.max(next, after), close);
            stopped = end < 0;
            return Optional.empty();
        }
        String content = text.substring(inner, end);
        return Optional.of(new Tag(known ? sign : ' ', start, end + close.length(), inner, content));
    }

    /**
     * Finds the next closing delimiter. The result is cached to avoid quadratic time when many unclosed tags precede
     * the delimiter.
     */
    private int closing(String close, int from) {
        int known = closings.getOrDefault(close, -1);
        if (known < from) {
            known = text.indexOf(close, from);
            closings.put(close, known);
        }
        return known;
    }

    private void unclosed(int start, int next, String close) {
        int line = text.indexOf('\n', start);
        int stop = line < 0 ? text.length() : line;
        if (next > start + delimiters.open().length()) {
            stop = Math.min(stop, next);
        }
        problems.add(error(
                        TemplateErrorCode.UNCLOSED_TAG,
                        "this tag is never closed",
                        start,
                        Math.max(stop, start + delimiters.open().length()))
                .help("write `"
                        + close
                        + "` after the name; for a literal `{{`, change the delimiters: `{{=<% %>=}}`"));
        unclosed++;
    }

    private void use(Tag tag) {
        boolean alone = "#^/!=".indexOf(tag.sigil) >= 0 && isStandalone(tag);
        literal(at, alone ? lineStart(tag.from) : tag.from);
        at = alone ? nextLine(tag.to) : tag.to;
        switch (tag.sigil) {
            case '!' -> {}
            case '=' -> change(tag);
            case '>', '<', '$' -> refusePartial(tag);
            case '/' -> end(tag);
            case '#', '^' ->
                name(tag).ifPresentOrElse(n -> open(n, tag.sigil == '^'), () -> open(broken(tag), tag.sigil == '^'));
            default -> name(tag).ifPresent(n -> add(new TemplatePart.Value(n)));
        }
    }

    /**
     * Returns a placeholder name for an invalid section tag, so that its closing tag still matches.
     */
    private static TemplatePart.Name broken(Tag tag) {
        return new TemplatePart.Name(tag.content.strip(), tag.from, tag.to);
    }

    private void open(TemplatePart.Name name, boolean inverted) {
        if (open.size() == MAX_DEPTH + 1) {
            problems.add(error(
                    TemplateErrorCode.TOO_DEEP, "more than " + MAX_DEPTH + " nested sections", name.from(), name.to()));
        }
        open.push(new Open(name, inverted, new ArrayList<>()));
    }

    private void end(Tag tag) {
        String name = tag.content.strip();
        Open section = open.element();
        if (open.size() > 1 && section.name.path().equals(name)) {
            close(open.pop());
            return;
        }
        Diagnostic error = error(
                TemplateErrorCode.STRAY_END,
                open.size() == 1
                        ? "this closes a section that was never opened"
                        : "this closes `" + name + "`, but the open section is `" + section.name.path() + "`",
                tag.from,
                tag.to);
        if (open.size() > 1) {
            error = error.related(place.span(section.name.from(), section.name.to()), "opened here");
        }
        problems.add(error);
        boolean outer = open.stream()
                .limit(open.size() - 1L)
                .anyMatch(o -> o.name.path().equals(name));
        boolean found = open.size() == 1;
        while (!found) {
            Open inner = open.pop();
            found = !outer || inner.name.path().equals(name);
            close(inner);
        }
    }

    /**
     * Closes a section. Sections beyond the depth limit have already been reported and are dropped, because they
     * would overflow the stack later.
     */
    private void close(Open section) {
        if (open.size() <= MAX_DEPTH) {
            add(new TemplatePart.Section(section.name, section.inverted, section.parts));
        }
    }

    private void change(Tag tag) {
        TagDelimiters.read(tag.content)
                .ifPresentOrElse(
                        changed -> delimiters = changed,
                        () -> problems.add(
                                error(TemplateErrorCode.BAD_DELIMITERS, "invalid delimiters", tag.from, tag.to)
                                        .help("write two delimiters separated by a space: `{{=<% %>=}}`")));
    }

    private void refusePartial(Tag tag) {
        problems.add(error(TemplateErrorCode.PARTIAL, "partials are not supported", tag.from, tag.to)
                .note("a template must be self-contained so that it can be checked")
                .help("inline the text, or put it in a variable"));
    }

    static boolean isName(String text) {
        return text.length() <= MAX_NAME_LENGTH && NAME.matcher(text).matches();
    }

    private Optional<TemplatePart.Name> name(Tag tag) {
        String name = tag.content.strip();
        int from = tag.inner + tag.content.indexOf(name);
        if (isName(name)) {
            return Optional.of(new TemplatePart.Name(name, from, from + name.length()));
        }
        SourceSpan span = name.isEmpty() ? place.span(tag.from, tag.to) : place.span(from, from + name.length());
        problems.add(JinjaHints.in(name, span));
        return Optional.empty();
    }

    private void literal(int from, int to) {
        if (from >= to) {
            return;
        }
        String piece = text.substring(from, to);
        if (delimiters.areDefault()) {
            JinjaHints.inText(piece, (start, end) -> place.span(from + start, from + end), problems);
        }
        add(new TemplatePart.Literal(piece));
    }

    private void add(TemplatePart part) {
        open.element().parts.add(part);
    }

    private boolean isStandalone(Tag tag) {
        return lineStart(tag.from) >= 0 && nextLine(tag.to) >= 0;
    }

    /**
     * Returns the start of the line if only whitespace precedes the offset, or -1. Never scans past
     * the previous tag.
     */
    private int lineStart(int offset) {
        int start = offset;
        while (start > at && (text.charAt(start - 1) == ' ' || text.charAt(start - 1) == '\t')) {
            start--;
        }
        return start == 0 || text.charAt(start - 1) == '\n' ? start : -1;
    }

    /** Returns the start of the next line if only whitespace follows the offset, or -1. */
    private int nextLine(int offset) {
        int end = offset;
        while (end < text.length() && (text.charAt(end) == ' ' || text.charAt(end) == '\t')) {
            end++;
        }
        if (text.startsWith("\r\n", end)) {
            return end + 2;
        }
        if (end == text.length()) {
            return end;
        }
        return text.charAt(end) == '\n' ? end + 1 : -1;
    }

    private Diagnostic error(TemplateErrorCode code, String title, int from, int to) {
        return Diagnostic.error(code, title, place.span(from, to));
    }
}
