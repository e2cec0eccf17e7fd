package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Formats;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Filters that convert between numbers and sizes with binary units. */
final class SizeFilters {
    private static final String UNITS = "BKMGTPEZY";
    private static final Pattern SIZE = Pattern.compile("(\\d*\\.?\\d+)(?:\\s*([A-Za-z]+))?\\s*");

    private SizeFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        filters.put("human_readable", SizeFilters::format);
        filters.put("human_to_bytes", SizeFilters::parse);
    }

    private static Object format(Object value, Arguments arguments) {
        double size = Py.number(value).doubleValue();
        String base = arguments.flag("isbits") ? "bits" : "Bytes";
        Object unit = arguments.get("unit", Py.Constant.NONE);
        int power = UNITS.length() - 1;
        while (power > 0
                && !(unit == Py.Constant.NONE
                        ? size >= Math.scalb(1.0, 10 * power)
                        : Py.string(unit).equalsIgnoreCase(UNITS.substring(power, power + 1)))) {
            power--;
        }
        return Formats.percent("%.2f ", Math.scalb(size, -10 * power))
                + (power == 0 ? base : UNITS.charAt(power) + base.substring(0, 1));
    }

    private static Object parse(Object value, Arguments arguments) {
        Object defaultUnit = arguments.get("default_unit", Py.Constant.NONE);
        String suffix = arguments.flag("isbits") ? "b" : "B";
        Matcher size = SIZE.matcher(Printer.str(value));
        if (!size.matches()) {
            throw JinjaException.badValue("expected a size such as 10M");
        }
        String unit = Objects.requireNonNullElse(
                size.group(2), defaultUnit == Py.Constant.NONE ? "B" : Py.string(defaultUnit));
        if (!unit.matches("(?i:[" + UNITS + "])|[" + UNITS.substring(1) + "]" + suffix)) {
            throw JinjaException.unimplemented("the unit `" + unit + "`");
        }
        int power = UNITS.indexOf(Character.toUpperCase(unit.charAt(0)));
        return Py.exact(Math.rint(Math.scalb(Double.parseDouble(size.group(1)), 10 * power)))
                .longValueExact();
    }
}
