package dev.rappel.ansible.jinja;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Filters for strings, paths and encodings. */
final class TextFilters {
    private TextFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        for (String name : List.of("lower", "upper", "replace")) {
            filters.put(name, (value, arguments) -> Strings.call(Printer.str(value), name, arguments));
        }
        filters.put("trim", (value, arguments) -> Strings.call(Printer.str(value), "strip", arguments));
        filters.put("split", (value, arguments) -> Strings.call(Py.string(value), "split", arguments));
        filters.put("format", (value, arguments) -> Strings.format(Printer.str(value), arguments.rest()));
        filters.put("indent", TextFilters::indent);
        filters.put("quote", (value, _) -> {
            String text = value == Py.Constant.NONE ? "" : Printer.str(value);
            return text.matches("[\\w@%+=:,./-]+") ? text : "'" + text.replace("'", "'\"'\"'") + "'";
        });
        filters.put(
                "comment",
                (value, _) -> ("#\n# " + Py.string(value).replace("\n", "\n# ") + "\n#").replace("# \n", "#\n"));
        filters.put(
                "basename",
                (value, _) -> Py.string(value).substring(Py.string(value).lastIndexOf('/') + 1));
        filters.put("dirname", (value, _) -> {
            String head = Py.string(value).substring(0, Py.string(value).lastIndexOf('/') + 1);
            String stripped = Strings.strip(head, c -> c == '/', false, true);
            return stripped.isEmpty() ? head : stripped;
        });
        filters.put("splitext", (value, _) -> {
            String path = Py.string(value);
            String name = Strings.strip(path.substring(path.lastIndexOf('/') + 1), c -> c == '.', true, false);
            int dot = name.contains(".") ? path.lastIndexOf('.') : path.length();
            return new Py.Tuple(List.of(path.substring(0, dot), path.substring(dot)));
        });
        filters.put(
                "path_join",
                (value, _) -> value instanceof String
                        ? value
                        : Py.items(value).stream()
                                .map(Py::string)
                                .reduce((path, part) -> part.startsWith("/") || path.isEmpty()
                                        ? part
                                        : path + (path.endsWith("/") ? "" : "/") + part)
                                .orElseThrow(() -> JinjaException.badValue("the list is empty")));
        filters.put(
                "b64encode",
                (value, _) ->
                        Base64.getEncoder().encodeToString(Py.string(value).getBytes(StandardCharsets.UTF_8)));
        filters.put("b64decode", (value, _) -> decodeBase64(Py.string(value)));
        filters.put("to_json", (value, arguments) -> json(value, arguments, -1, false));
        filters.put("to_nice_json", (value, arguments) -> json(value, arguments, 4, true));
    }

    private static String json(Object value, Arguments arguments, long indent, boolean sorted) {
        return Printer.json(
                value,
                Py.integer(arguments.read(arguments.keyword("indent").orElse(indent))),
                Py.isTrue(arguments.read(arguments.keyword("sort_keys").orElse(sorted))),
                0);
    }

    private static String decodeBase64(String text) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(Base64.getDecoder().decode(text.replace("\n", ""))))
                    .toString();
        } catch (IllegalArgumentException | CharacterCodingException _) {
            throw JinjaException.badValue("expected Base64 of UTF-8 text");
        }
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
