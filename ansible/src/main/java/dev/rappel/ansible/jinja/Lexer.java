package dev.rappel.ansible.jinja;

import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Strings;
import dev.rappel.ansible.jinja.runtime.Syntax;
import dev.rappel.engine.value.EmbeddedPosition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Splits a template into tokens and applies whitespace control. */
final class Lexer {
    private static final Pattern WORD = Pattern.compile("(?<name>[A-Za-z_]\\w*)"
            + "|(?<number>0[xX][\\da-fA-F_]+|0[oO][0-7_]+|0[bB][01_]+|(?<!\\.)\\d[\\d_]*(?:\\.\\d[\\d_]*)?(?:[eE][-+]?\\d+)?|\\d+)"
            + "|//|\\*\\*|[=!<>]=|[-+*/%~\\[\\](){}<>=.:|,]");
    private static final Pattern NUMERIC_ESCAPE =
            Pattern.compile("[0-7]{1,3}|x\\p{XDigit}{2}|u\\p{XDigit}{4}|U000\\p{XDigit}{5}");

    private final String text;
    private final EmbeddedPosition position;
    private final List<Token> tokens = new ArrayList<>();
    private Syntax syntax;
    private int at;

    /** Like Jinja, reads every kind of line break as a line feed. */
    Lexer(String source, EmbeddedPosition position, Syntax syntax) {
        int[] dropped = Pattern.compile("\r\n")
                .matcher(source)
                .results()
                .mapToInt(MatchResult::start)
                .toArray();
        Arrays.setAll(dropped, i -> dropped[i] - i);
        this.text = source.replace("\r\n", "\n").replace('\r', '\n');
        this.position = (from, to) -> position.span(sourceOffset(from, dropped), sourceOffset(to, dropped));
        this.syntax = syntax;
    }

    private static int sourceOffset(int offset, int[] dropped) {
        int found = Arrays.binarySearch(dropped, offset);
        return offset + (found < 0 ? -found - 1 : found);
    }

    /** Returns the syntax, including the header of a template that has been read. */
    Syntax syntax() {
        return syntax;
    }

    List<Token> expression() {
        while (skipWhitespace()) {
            word(false);
        }
        add(Token.Kind.END, "", at);
        return tokens;
    }

    /** Reads a template without its final newline. Ansible keeps backslashes in the print tags of playbook strings. */
    List<Token> template(boolean literalBackslashes) {
        header();
        List<Syntax.Tag> tags = Arrays.stream(Syntax.Tag.values())
                .sorted(Comparator.comparingInt(tag -> -syntax.start(tag).length()))
                .toList();
        Matcher open = Pattern.compile(tags.stream()
                        .map(syntax::start)
                        .map(Pattern::quote)
                        .collect(Collectors.joining("|", "(", ")([-+]?)")))
                .matcher(text);
        while (open.find(at)) {
            Syntax.Tag tag = tags.stream()
                    .filter(t -> syntax.start(t).equals(open.group(1)))
                    .findFirst()
                    .orElseThrow();
            data(open.start(), open.group(2), tag != Syntax.Tag.VARIABLE);
            at = open.end();
            if (tag == Syntax.Tag.COMMENT) {
                Matcher end = find(endPattern(tag), "comment");
                close(end.end(), end.group(1), true);
            } else if (tag == Syntax.Tag.VARIABLE || !rawBlock()) {
                tag(tag, open.start(), literalBackslashes && tag == Syntax.Tag.VARIABLE);
            }
        }
        boolean dropNewline = text.endsWith("\n") && !syntax.isEnabled("keep_trailing_newline");
        data(Math.max(at, text.length() - (dropNewline ? 1 : 0)), "", false);
        add(Token.Kind.END, "", at);
        return tokens;
    }

    private void header() {
        if (!text.startsWith(Syntax.HEADER)) {
            return;
        }
        int end = text.indexOf('\n');
        if (end < 0) {
            throw here(JinjaException.syntax("missing newline after the `#jinja2:` header"));
        }
        try {
            syntax = syntax.withHeader(text.substring(0, end));
        } catch (JinjaException e) {
            throw e.at(position.span(0, end));
        }
        at = end + 1;
    }

    private Pattern endPattern(Syntax.Tag tag) {
        return Pattern.compile((tag == Syntax.Tag.VARIABLE ? "(-?)" : "([-+]?)") + Pattern.quote(syntax.end(tag)));
    }

    /** Reads the rest of a raw block, if the open tag starts one. */
    private boolean rawBlock() {
        String blockStart = Pattern.quote(syntax.start(Syntax.Tag.BLOCK));
        String blockEnd = Pattern.quote(syntax.end(Syntax.Tag.BLOCK));
        Matcher raw = Pattern.compile("\\s*raw\\s*(?:-" + blockEnd + "\\s*|" + blockEnd + ")")
                .matcher(text);
        if (!raw.region(at, text.length()).lookingAt()) {
            return false;
        }
        at = raw.end();
        Matcher end = find(Pattern.compile(blockStart + "([-+]?)\\s*endraw\\s*([-+]?)" + blockEnd), "raw block");
        data(end.start(), end.group(1), true);
        close(end.end(), end.group(2), true);
        return true;
    }

    private Matcher find(Pattern pattern, String what) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.find(at)) {
            throw here(JinjaException.syntax("unclosed " + what));
        }
        return matcher;
    }

    private void data(int end, String sign, boolean block) {
        int start = at;
        String data = text.substring(start, end);
        if (sign.equals("-")) {
            data = Strings.strip(data, Strings::isSpace, false, true);
        } else if (sign.isEmpty() && block && syntax.isEnabled("lstrip_blocks")) {
            int line = text.lastIndexOf('\n', end - 1) + 1;
            if (line >= start && text.substring(line, end).chars().allMatch(Strings::isSpace)) {
                data = text.substring(start, line);
            }
        }
        at = end;
        if (!data.isEmpty()) {
            add(Token.Kind.DATA, data.replace("\n", syntax.newline()), start);
        }
    }

    private void close(int end, String sign, boolean block) {
        at = end;
        if (sign.equals("-")) {
            skipWhitespace();
        } else if (sign.isEmpty() && block && syntax.isEnabled("trim_blocks") && text.startsWith("\n", at)) {
            at++;
        }
    }

    private void tag(Syntax.Tag tag, int start, boolean literalBackslashes) {
        boolean block = tag == Syntax.Tag.BLOCK;
        add(block ? Token.Kind.STATEMENT : Token.Kind.PRINT, "", start);
        Matcher end = endPattern(tag).matcher(text);
        int brackets = 0;
        while (skipWhitespace()) {
            if (brackets <= 0 && end.region(at, text.length()).lookingAt()) {
                add(Token.Kind.CLOSE, "", at);
                close(end.end(), end.group(1), block);
                return;
            }
            brackets += "([{".indexOf(text.charAt(at)) >= 0 ? 1 : ")]}".indexOf(text.charAt(at)) >= 0 ? -1 : 0;
            word(literalBackslashes);
        }
        throw JinjaException.syntax("unclosed tag")
                .at(position.span(start, start + syntax.start(tag).length()));
    }

    private boolean skipWhitespace() {
        while (at < text.length() && Strings.isSpace(text.charAt(at))) {
            at++;
        }
        return at < text.length();
    }

    private void word(boolean literalBackslashes) {
        int start = at;
        if (text.charAt(at) == '\'' || text.charAt(at) == '"') {
            add(Token.Kind.STRING, string(literalBackslashes), start);
            return;
        }
        Matcher word = WORD.matcher(text).region(at, text.length()).useTransparentBounds(true);
        if (!word.lookingAt()) {
            throw here(JinjaException.syntax("unexpected character"));
        }
        at = word.end();
        Token.Kind kind = word.group("number") != null ? Token.Kind.NUMBER : Token.Kind.OPERATOR;
        add(word.group("name") != null ? Token.Kind.NAME : kind, word.group(), start);
    }

    private String string(boolean literalBackslashes) {
        char quote = text.charAt(at++);
        StringBuilder out = new StringBuilder();
        while (at < text.length()) {
            char c = text.charAt(at++);
            if (c == quote) {
                return out.toString();
            }
            if (c != '\\' || at == text.length()) {
                out.append(c == '\n' ? syntax.newline() : String.valueOf(c));
                continue;
            }
            char escaped = text.charAt(at++);
            int known = "\\'\"ntrabfv".indexOf(escaped);
            Matcher numeric = NUMERIC_ESCAPE.matcher(text).region(at - 1, text.length());
            if (literalBackslashes) {
                out.append(c).append(escaped);
            } else if (known >= 0) {
                out.append("\\'\"\n\t\r\007\b\f\013".charAt(known));
            } else if (numeric.lookingAt()) {
                boolean octal = Character.isDigit(escaped);
                out.appendCodePoint(Integer.parseInt(numeric.group().substring(octal ? 0 : 1), octal ? 8 : 16));
                at = numeric.end();
            } else if ("xuUN\n".indexOf(escaped) >= 0 || escaped > 127) {
                throw here(JinjaException.unsupported("this escape sequence"));
            } else {
                out.append(c).append(escaped);
            }
        }
        throw here(JinjaException.syntax("unclosed string"));
    }

    private void add(Token.Kind kind, String value, int start) {
        tokens.add(new Token(kind, value, position.span(start, at)));
    }

    private JinjaException here(JinjaException error) {
        return error.at(position.span(at, Math.min(at + 1, text.length())));
    }
}
