package dev.rappel.ansible.jinja.runtime;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The delimiters and whitespace rules of a template, by the names of Jinja's options. */
public record Syntax(Map<String, Object> options) {
    public static final String HEADER = "#jinja2:";

    public static final Syntax DEFAULT = new Syntax(Map.of(
            "block_start_string", "{%",
            "block_end_string", "%}",
            "variable_start_string", "{{",
            "variable_end_string", "}}",
            "comment_start_string", "{#",
            "comment_end_string", "#}",
            "newline_sequence", "\n",
            "trim_blocks", true,
            "lstrip_blocks", false,
            "keep_trailing_newline", false));

    /** The kinds of tags. */
    public enum Tag {
        BLOCK("block_start_string", "block_end_string"),
        VARIABLE("variable_start_string", "variable_end_string"),
        COMMENT("comment_start_string", "comment_end_string");

        private final String startOption;
        private final String endOption;

        Tag(String startOption, String endOption) {
            this.startOption = startOption;
            this.endOption = endOption;
        }
    }

    private static final Pattern HEADER_OPTION =
            Pattern.compile("\\s*(\\w+)\\s*:\\s*(?:(True|False)|(['\"])((?:(?!\\3)[^\\\\]|\\\\[rn]){1,20})\\3)\\s*");

    public String start(Tag tag) {
        return text(tag.startOption);
    }

    public String end(Tag tag) {
        return text(tag.endOption);
    }

    public String newline() {
        return text("newline_sequence");
    }

    public boolean isEnabled(String option) {
        return Objects.equals(options.get(option), true);
    }

    private String text(String option) {
        return String.valueOf(options.get(option));
    }

    public boolean isTemplate(String text) {
        return text.startsWith(HEADER)
                || text.contains(start(Tag.VARIABLE))
                || text.contains(start(Tag.BLOCK))
                || text.contains(start(Tag.COMMENT));
    }

    /** Whether the text starts and ends with a tag. */
    public boolean isEnclosed(String text) {
        return Arrays.stream(Tag.values()).anyMatch(tag -> text.startsWith(start(tag)))
                && Arrays.stream(Tag.values()).anyMatch(tag -> text.endsWith(end(tag)));
    }

    public Syntax with(Map<String, Object> overrides) {
        Map<String, Object> merged = new HashMap<>(options);
        overrides.forEach((name, value) -> {
            Object replaced = merged.put(name, value);
            if (replaced == null) {
                throw JinjaException.unsupported("the template option `" + name + "`");
            }
            if (!replaced.getClass().isInstance(value) || value.equals("")) {
                throw JinjaException.badValue("invalid value for the template option `" + name + "`");
            }
        });
        Syntax syntax = new Syntax(Map.copyOf(merged));
        if (!Set.of("\n", "\r", "\r\n").contains(syntax.newline())) {
            throw JinjaException.badValue("`newline_sequence` must be \\n, \\r or \\r\\n");
        }
        if (Arrays.stream(Tag.values()).map(syntax::start).distinct().count() < Tag.values().length) {
            throw JinjaException.badValue("blocks, variables and comments need different start strings");
        }
        return syntax;
    }

    /** Applies the first line of a template that starts with {@link #HEADER}. */
    public Syntax withHeader(String line) {
        Map<String, Object> overrides = new LinkedHashMap<>();
        for (String option : line.substring(HEADER.length()).split(",", -1)) {
            Matcher matcher = HEADER_OPTION.matcher(option);
            if (!matcher.matches()) {
                throw JinjaException.unsupported("the header option `" + option.strip() + "`");
            }
            overrides.put(
                    matcher.group(1),
                    matcher.group(2) == null
                            ? unescapeNewlines(matcher.group(4))
                            : (Object) matcher.group(2).equals("True"));
        }
        return with(overrides);
    }

    public static String unescapeNewlines(String text) {
        return text.replace("\\r", "\r").replace("\\n", "\n");
    }
}
