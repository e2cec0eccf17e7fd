package dev.rappel.engine.template;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EmbeddedPosition;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Hints for templates written in Ansible's Jinja syntax. */
final class JinjaHints {
    private static final Pattern STATEMENT =
            Pattern.compile("\\{%[-+]?\\s*(if|elif|else|endif|for|endfor|set|endset|raw|endraw|block|macro"
                    + "|include|import|from|with|filter|extends)\\b[^%\\n]{0,200}(?:%\\})?");
    private static final Pattern COMMENT = Pattern.compile("\\{#[- ][^\\n]{0,200}?#\\}");
    private static final Pattern FILTER = Pattern.compile(".*?\\|\\s*([A-Za-z_0-9.]*).*", Pattern.DOTALL);
    private static final Pattern CALL = Pattern.compile("([A-Za-z_][A-Za-z0-9_.]*)\\s*\\(.*", Pattern.DOTALL);
    private static final Pattern INDEX = Pattern.compile("([A-Za-z_][A-Za-z0-9_.]*)\\[\\s*['\"]([^'\"]*)['\"]\\s*\\]");

    static final String THROUGH_LIST =
            "iterate with `{{#list}}{{.}}{{/list}}`, or select the item in an earlier task: `debug: {var:"
                    + " \"list[0]\"}` with `register: first` gives `{{first.msg}}`";

    static final String AS_LIST =
            "rewrite the mapping as a list, `- {key: …, value: …}`, and use `{{item.key}}` in the loop";

    private static final String LITERAL_BRACES = "for literal braces, change the delimiters first: `{{=<% %>=}}`";

    private static final int MAX_LENGTH = 1000;

    private JinjaHints() {}

    /** Returns the diagnostic for a tag whose content is not a valid name. */
    static Diagnostic in(String content, SourceSpan span) {
        if (content.length() > MAX_LENGTH) {
            return Diagnostic.error(TemplateErrorCode.BAD_NAME, "this variable name is too long", span);
        }
        if (content.isEmpty()) {
            return Diagnostic.error(TemplateErrorCode.BAD_NAME, "this tag has no name", span)
                    .help("write the name of a variable between the braces");
        }
        Matcher filter = FILTER.matcher(content);
        if (filter.matches() && !content.contains("||")) {
            return filter(filter.group(1), span);
        }
        if (content.matches("(?s).*\\sif\\s.*")) {
            return jinja("inline conditionals are not supported in templates", span)
                    .help("write `{{#name}}a{{/name}}{{^name}}b{{/name}}`, with a boolean variable");
        }
        if (CALL.matcher(content).matches()) {
            return jinja("functions cannot be called in a template", span).help("a tag can only contain a name");
        }
        Matcher index = INDEX.matcher(content);
        if (index.matches()) {
            return jinja("fields are accessed with a dot", span)
                    .help("write `" + index.group(1) + "." + index.group(2) + "`");
        }
        if (content.contains("[")) {
            return jinja("lists cannot be indexed in a template", span).help(THROUGH_LIST);
        }
        if (content.startsWith("-") || content.endsWith("-")) {
            return jinja("whitespace control is not supported in templates", span)
                    .help("remove the `-`");
        }
        if (content.startsWith("not ")) {
            return jinja("templates do not support expressions", span)
                    .help("to test for false or empty, write `{{^name}}…{{/name}}`");
        }
        if (content.startsWith("'") || content.startsWith("\"")) {
            return Diagnostic.error(
                            TemplateErrorCode.NOT_MUSTACHE, "a tag must contain a name, not a string literal", span)
                    .help("write the text without braces; for literal braces, change the delimiters: `{{=<% %>=}}`");
        }
        if (content.matches("(?s).*[-+*/~=<>&?%!].*") && content.matches("(?s).*[A-Za-z0-9].*")) {
            return jinja("templates do not support expressions", span)
                    .help("compute the value in an earlier task: `debug: {var: \"port + 1\"}` with `register: next`"
                            + " gives `{{next.msg}}`");
        }
        return Diagnostic.error(TemplateErrorCode.BAD_NAME, "`" + shown(content) + "` is not a valid name", span)
                .note("a name consists of letters, digits, `_` and `-`, with dots between its parts")
                .help(LITERAL_BRACES);
    }

    private static Diagnostic filter(String filter, SourceSpan span) {
        Diagnostic error = jinja("templates have no filters", span);
        return switch (filter) {
            case "default", "d" ->
                error.help("set a default in the play's `defaults`, or, for a list or a mapping, write"
                        + " `{{#name}}{{name}}{{/name}}{{^name}}otherwise{{/name}}`");
            case "dict2items" -> error.help(AS_LIST);
            case "join" -> error.help("write `{{#list}}{{.}} {{/list}}`");
            default -> error.help("store the result in a variable and reference the variable here");
        };
    }

    /**
     * Reports Jinja statements and comments in literal text, which Mustache would copy to the
     * output.
     */
    static void inText(String text, EmbeddedPosition place, DiagnosticCollector problems) {
        Matcher statement = STATEMENT.matcher(text);
        while (statement.find()) {
            problems.add(statement(statement.group(1), place.span(statement.start(), statement.end())));
        }
        Matcher comment = COMMENT.matcher(text);
        while (comment.find()) {
            problems.add(jinja(
                            "this Jinja comment would be copied to the output",
                            place.span(comment.start(), comment.end()))
                    .help("write `{{! … }}`"));
        }
    }

    private static Diagnostic statement(String word, SourceSpan span) {
        Diagnostic error = jinja("`{% " + word + " %}` is Jinja and would be copied to the output", span);
        return switch (word) {
            case "if", "elif", "else", "endif" ->
                error.help("write `{{#name}}…{{/name}}`, and `{{^name}}…{{/name}}` for the else branch");
            case "for", "endfor" -> error.help("write `{{#list}}… {{.}} …{{/list}}`");
            case "raw", "endraw" -> error.help(LITERAL_BRACES);
            case "set", "endset" -> error.help("define the variable under `vars`");
            default -> error.help("templates support only text, `{{name}}` and sections `{{#name}}…{{/name}}`");
        };
    }

    private static Diagnostic jinja(String title, SourceSpan span) {
        return Diagnostic.error(TemplateErrorCode.NOT_MUSTACHE, title, span);
    }

    private static String shown(String content) {
        String line = content.lines().findFirst().orElse("");
        return line.length() > 40
                ? line.substring(0, line.offsetByCodePoints(0, Math.min(40, line.codePointCount(0, line.length()))))
                        + "…"
                : line;
    }
}
