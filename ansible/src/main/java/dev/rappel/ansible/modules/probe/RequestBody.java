package dev.rappel.ansible.modules.probe;

import dev.rappel.engine.text.syntax.PythonJson;
import dev.rappel.engine.value.PythonPrinter;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** A request body, serialized byte for byte as Python does it for Ansible. */
record RequestBody(String text, Optional<String> contentType) {
    private static final String FORM = "application/x-www-form-urlencoded";

    static RequestBody of(Optional<Value> body, String format) {
        Value value = SecretTexts.reveal(body.orElse(new Value.Nothing()));
        return switch (format.toLowerCase(Locale.ROOT)) {
            case "json" ->
                new RequestBody(
                        value instanceof Value.Text(String text)
                                ? text
                                : PythonPrinter.json(value, PythonJson.DEFAULT, false),
                        Optional.of("application/json"));
            case "form-urlencoded" -> new RequestBody(form(value), Optional.of(FORM));
            case "raw" ->
                switch (value) {
                    case Value.Nothing _ -> new RequestBody("", Optional.empty());
                    case Value.Text(String text) -> new RequestBody(text, Optional.of(FORM));
                    default ->
                        throw new IllegalArgumentException(
                                "a `body` that is not a string needs `body_format: json` or `form-urlencoded`");
                };
            default -> throw new IllegalArgumentException("`body_format` must be `raw`, `json` or `form-urlencoded`");
        };
    }

    private static String form(Value body) {
        List<List<Value>> pairs = new ArrayList<>();
        switch (body) {
            case Value.Text(String text) -> {
                return text;
            }
            case Value.Nothing _ -> {}
            case Value.MapValue(var fields) ->
                fields.forEach((name, value) -> pairs.add(List.of(new Value.Text(name), value)));
            default -> items(body).forEach(pair -> pairs.add(items(pair)));
        }
        if (pairs.stream().anyMatch(pair -> pair.size() != 2)) {
            throw new IllegalArgumentException("a form's `body` must be a string, a map or a list of pairs");
        }
        return pairs.stream()
                .flatMap(pair -> items(pair.getLast()).stream()
                        .filter(value -> !(value instanceof Value.Nothing))
                        .map(value -> encode(pair.getFirst()) + "=" + encode(value)))
                .collect(Collectors.joining("&"));
    }

    private static List<Value> items(Value value) {
        return value instanceof Value.ListValue(List<Value> items) ? items : List.of(value);
    }

    private static String encode(Value value) {
        return URLEncoder.encode(string(value), StandardCharsets.UTF_8)
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    /** Python's {@code str} of a scalar. */
    private static String string(Value value) {
        return switch (value) {
            case Value.Bool _, Value.Int _, Value.Decimal _ -> PythonPrinter.str(value);
            case Value.Scalar scalar -> scalar.written();
            default ->
                throw new IllegalArgumentException("the fields of a form's `body` must be scalars or lists of scalars");
        };
    }
}
