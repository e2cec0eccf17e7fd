package dev.rappel.ansible.jinja;

import dev.rappel.engine.value.EmbeddedPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a template into tokens and applies whitespace control. */
final class Lexer {
    private static final Pattern OPEN = Pattern.compile("\\{([{%#])([-+]?)");
    private static final Pattern RAW = Pattern.compile("\\s*raw\\s*(?:-%}\\s*|%})");
    private static final Pattern END_RAW = Pattern.compile("\\{%([-+]?)\\s*endraw\\s*([-+]?)%}");
    private static final Pattern END_COMMENT = Pattern.compile("([-+]?)#}");
    private static final Pattern END_PRINT = Pattern.compile("(-?)}}");
    private static final Pattern END_STATEMENT = Pattern.compile("([-+]?)%}");
    private static final Pattern WORD = Pattern.compile("(?<name>[A-Za-z_]\\w*)"
            + "|(?<number>(?<!\\.)\\d[\\d_]*(?:\\.\\d[\\d_]*)?(?:[eE][-+]?\\d+)?|\\d+)"
            + "|//|\\*\\*|[=!<>]=|[-+*/%~\\[\\](){}<>=.:|,]");
    private static final Pattern HEADER_OPTION =
            Pattern.compile("\\s*(trim_blocks|lstrip_blocks)\\s*:\\s*(True|False)\\s*");
    static final String HEADER = "#jinja2:";

    private final String text;
    private final EmbeddedPosition position;
    private final List<Token> tokens = new ArrayList<>();
    private boolean trimBlocks = true;
    private boolean lstripBlocks;
    private int at;

    Lexer(String text, EmbeddedPosition position) {
        this.text = text;
        this.position = position;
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
        if (text.indexOf('\r') >= 0) {
            at = text.indexOf('\r');
            throw here(JinjaException.unsupported("a carriage return in a template"));
        }
        header();
        Matcher open = OPEN.matcher(text);
        while (open.find(at)) {
            String kind = open.group(1);
            data(open.start(), open.group(2), !kind.equals("{"));
            at = open.end();
            Matcher raw = RAW.matcher(text).region(at, text.length());
            if (kind.equals("#")) {
                Matcher end = find(END_COMMENT, "comment");
                close(end.end(), end.group(1), true);
            } else if (kind.equals("%") && raw.lookingAt()) {
                at = raw.end();
                Matcher end = find(END_RAW, "raw block");
                data(end.start(), end.group(1), true);
                close(end.end(), end.group(2), true);
            } else {
                tag(kind.equals("%"), open.start(), literalBackslashes && kind.equals("{"));
            }
        }
        data(Math.max(at, text.length() - (text.endsWith("\n") ? 1 : 0)), "", false);
        add(Token.Kind.END, "", at);
        return tokens;
    }

    private void header() {
        if (!text.startsWith(HEADER)) {
            return;
        }
        int end = text.indexOf('\n');
        if (end < 0) {
            throw here(JinjaException.syntax("missing newline after the `#jinja2:` header"));
        }
        for (String option : text.substring(HEADER.length(), end).split(",", -1)) {
            Matcher matcher = HEADER_OPTION.matcher(option);
            if (!matcher.matches()) {
                throw here(JinjaException.unsupported("the header option `" + option.strip() + "`"));
            }
            boolean enabled = matcher.group(2).equals("True");
            if (matcher.group(1).equals("trim_blocks")) {
                trimBlocks = enabled;
            } else {
                lstripBlocks = enabled;
            }
        }
        at = end + 1;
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
        } else if (sign.isEmpty() && block && lstripBlocks) {
            int line = text.lastIndexOf('\n', end - 1) + 1;
            if (line >= start && text.substring(line, end).chars().allMatch(Strings::isSpace)) {
                data = text.substring(start, line);
            }
        }
        at = end;
        if (!data.isEmpty()) {
            add(Token.Kind.DATA, data, start);
        }
    }

    private void close(int end, String sign, boolean block) {
        at = end;
        if (sign.equals("-")) {
            skipWhitespace();
        } else if (sign.isEmpty() && block && trimBlocks && text.startsWith("\n", at)) {
            at++;
        }
    }

    private void tag(boolean block, int start, boolean literalBackslashes) {
        add(block ? Token.Kind.STATEMENT : Token.Kind.PRINT, "", start);
        Matcher end = (block ? END_STATEMENT : END_PRINT).matcher(text);
        int braces = 0;
        while (skipWhitespace()) {
            if (braces == 0 && end.region(at, text.length()).lookingAt()) {
                add(Token.Kind.CLOSE, "", at);
                close(end.end(), end.group(1), block);
                return;
            }
            braces += text.charAt(at) == '{' ? 1 : text.charAt(at) == '}' ? -1 : 0;
            word(literalBackslashes);
        }
        throw JinjaException.syntax("unclosed tag").at(position.span(start, start + 2));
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
                out.append(c);
                continue;
            }
            char escaped = text.charAt(at++);
            int known = "\\'\"ntrabfv".indexOf(escaped);
            if (literalBackslashes) {
                out.append(c).append(escaped);
            } else if (known >= 0) {
                out.append("\\'\"\n\t\r\007\b\f\013".charAt(known));
            } else if ("01234567xuUN\n".indexOf(escaped) >= 0 || escaped > 127) {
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
