package dev.rappel.ansible.jinja.lookup;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Formats;
import dev.rappel.ansible.jinja.runtime.Functions;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The lookup {@code sequence}, whose terms are {@code [start-]end[/stride][:format]} or {@code name=value} pairs. */
final class SequenceLookup {
    private static final Set<String> OPTIONS = Set.of("start", "end", "stride", "count", "format");
    private static final Pattern SHORT_FORM =
            Pattern.compile("(?:(?<start>\\d+)-)?(?<end>\\d+)(?:/(?<stride>\\d+))?(?::(?<format>.+))?");
    private static final Pattern PAIR =
            Pattern.compile("\\G\\s*(\\w+)=(?:\"([^\"\\\\]*)\"|'([^'\\\\]*)'|([^\\s'\"\\\\]+))(?:\\s+|$)");

    private SequenceLookup() {}

    static List<Object> run(List<Object> terms, Arguments arguments) {
        Map<String, Object> keywords = arguments.keywords();
        List<Object> items = new ArrayList<>();
        for (Object term : terms.isEmpty() && !keywords.isEmpty() ? List.of("") : terms) {
            Map<String, Object> options = new HashMap<>(keywords);
            options.putAll(parse(Py.string(term)));
            items.addAll(generate(options));
        }
        return items;
    }

    private static Map<String, Object> parse(String term) {
        Map<String, Object> options = new HashMap<>();
        Matcher shortForm = SHORT_FORM.matcher(term);
        if (shortForm.matches()) {
            SHORT_FORM
                    .namedGroups()
                    .keySet()
                    .forEach(name ->
                            Optional.ofNullable(shortForm.group(name)).ifPresent(value -> options.put(name, value)));
            return options;
        }
        Matcher pair = PAIR.matcher(term);
        int end = 0;
        while (pair.find()) {
            options.put(
                    pair.group(1),
                    Stream.of(2, 3, 4)
                            .map(pair::group)
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElseThrow());
            end = pair.end();
        }
        if (end < term.length()) {
            throw JinjaException.unsupported("the sequence `" + term + "`");
        }
        return options;
    }

    private static List<Object> generate(Map<String, Object> options) {
        if (!OPTIONS.containsAll(options.keySet()) || options.containsKey("count") == options.containsKey("end")) {
            throw JinjaException.badValue(
                    "a sequence takes `end` or `count`, and may have `start`, `stride` and `format`");
        }
        long start = number(options, "start");
        long stride = number(options, "stride");
        long count = number(options, "count");
        if (count == 0 || stride == 0) {
            return List.of();
        }
        long end = options.containsKey("end") ? number(options, "end") : start + count * stride - 1;
        if (stride > 0 ? end < start : end > start) {
            throw JinjaException.badValue("the stride of the sequence leads away from its end");
        }
        String format = Py.string(options.getOrDefault("format", "%d"));
        return Py.list(Functions.range(start, end + Long.signum(stride), stride).stream()
                .map(number -> Formats.percent(format, number)));
    }

    private static long number(Map<String, Object> options, String name) {
        String text = Printer.str(options.getOrDefault(name, 1L));
        if (!text.matches("[-+]?\\d{1,9}")) {
            throw JinjaException.unsupported("`" + name + "=" + text + "` in a sequence");
        }
        return Long.parseLong(text);
    }
}
