package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Budget;
import dev.rappel.ansible.jinja.runtime.Formats;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Operators;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Strings;
import dev.rappel.engine.text.syntax.ShellWords;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Filters for strings. */
final class TextFilters {
    private static final Pattern TITLE_WORD = Pattern.compile("(?U)[^-\\s({\\[<]+");

    private record CommentStyle(String beginning, String decoration, String end) {}

    private static final Map<String, CommentStyle> COMMENT_STYLES = Map.of(
            "plain",
            new CommentStyle("", "# ", ""),
            "erlang",
            new CommentStyle("", "% ", ""),
            "c",
            new CommentStyle("", "// ", ""),
            "cblock",
            new CommentStyle("/*", " * ", " */"),
            "xml",
            new CommentStyle("<!--", " - ", "-->"));

    private TextFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        for (String name : List.of("lower", "upper", "capitalize")) {
            filters.put(name, (value, arguments) -> Strings.call(Printer.str(value), name, arguments));
        }
        filters.put("replace", (value, arguments) -> {
            String old = Printer.str(arguments.get("old"));
            String replacement = Printer.str(arguments.get("new"));
            return Strings.replace(Printer.str(value), old, replacement, arguments.integer("count", -1));
        });
        filters.put("title", (value, _) -> Strings.capitalizeEach(Printer.str(value), TITLE_WORD));
        filters.put("truncate", TextFilters::truncate);
        filters.put("trim", (value, arguments) -> Strings.call(Printer.str(value), "strip", arguments));
        filters.put("split", (value, arguments) -> Strings.call(Py.string(value), "split", arguments));
        filters.put("format", (value, arguments) -> {
            Map<String, Object> named = arguments.keywords();
            return Formats.percent(Printer.str(value), named.isEmpty() ? new Py.Tuple(arguments.rest()) : named);
        });
        filters.put("indent", TextFilters::indent);
        filters.put("quote", (value, _) -> {
            String text = value == Py.Constant.NONE ? "" : Printer.str(value);
            return ShellWords.isPlain(text) ? text : "'" + text.replace("'", "'\"'\"'") + "'";
        });
        filters.put("comment", TextFilters::comment);
    }

    private static Object comment(Object value, Arguments arguments) {
        CommentStyle style = COMMENT_STYLES.get(arguments.string("style", "plain"));
        if (style == null) {
            throw JinjaException.badValue("the style must be plain, erlang, c, cblock or xml");
        }
        String decoration = Py.string(arguments.keyword("decoration", style.decoration()));
        String bare = Strings.strip(decoration, Strings::isSpace, false, true);
        String beginning = Py.string(arguments.keyword("beginning", style.beginning()));
        String prefix = Py.string(arguments.keyword("prefix", bare));
        String postfix = Py.string(arguments.keyword("postfix", bare));
        String end = Py.string(arguments.keyword("end", style.end()));
        String prefixLine = prefix.isEmpty() || prefix.equals("\n") ? prefix : prefix + "\n";
        String text = decoration + Strings.replace(Py.string(value), "\n", "\n" + decoration, -1);
        return (beginning.isEmpty() ? "" : beginning + "\n")
                + Operators.apply("*", prefixLine, arguments.keyword("prefix_count", 1L), arguments.evaluation())
                + text.replace(decoration + "\n", bare + "\n")
                + Operators.apply("*", "\n" + postfix, arguments.keyword("postfix_count", 1L), arguments.evaluation())
                + (end.isEmpty() ? "" : "\n" + end);
    }

    private static Object truncate(Object value, Arguments arguments) {
        String text = Py.string(value);
        long length = arguments.integer("length", 255);
        boolean cutWords = arguments.flag("killwords");
        String end = arguments.string("end", "...");
        long leeway = arguments.integer("leeway", 5);
        if (length < Py.length(end) || leeway < 0) {
            throw JinjaException.badValue("the length is shorter than the ending, or the leeway is negative");
        }
        if (Py.length(text) <= Math.addExact(length, leeway)) {
            return text;
        }
        String kept = text.substring(0, text.offsetByCodePoints(0, (int) length - Py.length(end)));
        return (cutWords || !kept.contains(" ") ? kept : kept.substring(0, kept.lastIndexOf(' '))) + end;
    }

    private static Object indent(Object value, Arguments arguments) {
        Object width = arguments.get("width", 4L);
        String prefix =
                Py.string(width instanceof String ? width : Operators.apply("*", " ", width, arguments.evaluation()));
        StringBuilder out = new StringBuilder(arguments.flag("first") ? prefix : "");
        boolean blank = arguments.flag("blank");
        List<Object> lines = Strings.lines(Py.string(value) + "\n");
        Budget.checkSize((double) lines.size() * prefix.length());
        out.append(lines.removeFirst());
        lines.forEach(line ->
                out.append('\n').append(blank || !line.equals("") ? prefix : "").append(line));
        return out.toString();
    }
}
