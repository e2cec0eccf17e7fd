package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Budget;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.engine.text.syntax.PythonRegex;
import dev.rappel.engine.text.syntax.Substitution;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Filters and tests for regular expressions. */
final class Regexes {
    private static final Pattern GROUP_REFERENCE = Pattern.compile("\\\\(?:g<(\\w+)>|(\\d+))");

    private Regexes() {}

    static void register(Map<String, Plugins.Plugin> filters, Map<String, Plugins.Plugin> tests) {
        tests.put("match", test(Matcher::lookingAt));
        tests.put("search", test(Matcher::find));
        tests.put("regex", test(Matcher::find));
        filters.put(
                "regex_escape",
                (value, _) -> Printer.str(value).replaceAll("[()\\[\\]{}?*+\\-|^$\\\\.&~#\\s]", "\\\\$0"));
        filters.put("regex_replace", Regexes::replace);
        filters.put("regex_search", Regexes::search);
        filters.put("regex_findall", Regexes::findAll);
    }

    private static Plugins.Plugin test(Function<Matcher, Boolean> matches) {
        return (value, arguments) -> Regex.compile(
                        arguments.string("pattern"), arguments.flag("ignorecase"), arguments.flag("multiline"))
                .apply(Printer.str(value), arguments.evaluation().budget(), matches);
    }

    private static Object replace(Object value, Arguments arguments) {
        String pattern = arguments.string("pattern");
        String replacement = arguments.string("replacement", "");
        Regex regex = Regex.compile(pattern, arguments.flag("ignorecase"), arguments.flag("multiline"));
        Substitution substitution = new Substitution(regex.pattern(), replacement);
        long limit = arguments.integer("count", 0);
        return regex.apply(Printer.str(value), arguments.evaluation().budget(), matcher -> {
            StringBuilder out = new StringBuilder();
            for (long count = 0; (limit == 0 || count < limit) && matcher.find(); count++) {
                matcher.appendReplacement(out, Matcher.quoteReplacement(substitution.expand(matcher)));
                Budget.checkSize(out.length());
            }
            return matcher.appendTail(out).toString();
        });
    }

    private static Object search(Object value, Arguments arguments) {
        Regex regex = Regex.compile(
                arguments.string("regex"), arguments.keywordFlag("ignorecase"), arguments.keywordFlag("multiline"));
        List<String> groups = arguments.rest().stream().map(Regexes::groupName).toList();
        return regex.apply(Printer.str(value), arguments.evaluation().budget(), matcher -> {
            if (!matcher.find()) {
                return Py.Constant.NONE;
            }
            return groups.isEmpty()
                    ? matcher.group()
                    : Py.list(groups.stream()
                            .map(group ->
                                    Py.orNone(PythonRegex.group(matcher, group).orElse(null))));
        });
    }

    private static String groupName(Object reference) {
        Matcher matcher = GROUP_REFERENCE.matcher(Py.string(reference));
        if (!matcher.matches()) {
            throw JinjaException.badValue("expected a group reference such as \\1 or \\g<name>");
        }
        return matcher.group(matcher.group(1) == null ? 2 : 1);
    }

    private static Object findAll(Object value, Arguments arguments) {
        String pattern = arguments.string("regex");
        boolean multiline = arguments.flag("multiline");
        return Regex.compile(pattern, arguments.flag("ignorecase"), multiline)
                .apply(
                        Printer.str(value),
                        arguments.evaluation().budget(),
                        matcher -> Py.list(matcher.results().map(match -> {
                            List<Object> groups =
                                    Py.list(IntStream.rangeClosed(Math.min(1, match.groupCount()), match.groupCount())
                                            .mapToObj(group -> Objects.requireNonNullElse(match.group(group), "")));
                            return groups.size() == 1 ? groups.getFirst() : new Py.Tuple(groups);
                        })));
    }
}
