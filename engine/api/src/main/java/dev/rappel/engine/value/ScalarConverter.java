package dev.rappel.engine.value;

import dev.rappel.engine.text.DiagnosticCode;
import dev.rappel.engine.text.DidYouMean;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Converts a scalar's text to the expected type. For example, {@code 3.10} can become a version, a string or a
 * decimal. Quoted numbers and booleans are accepted, because templates render to strings.
 */
sealed interface ScalarConverter {
    record Done(Value value) implements ScalarConverter {}

    /**
     * A failed conversion.
     *
     * @param label the text shown next to the underlined source in the diagnostic
     * @param help hints on the correct syntax
     */
    record Wrong(DiagnosticCode code, String title, String label, List<String> help) implements ScalarConverter {}

    /** Converts a scalar. The caller must wrap the result if the scalar is marked secret. */
    static ScalarConverter of(YamlNode.Scalar scalar, ValueType type) {
        String text = scalar.text();
        boolean plain = scalar.style() == YamlNode.Style.PLAIN;
        if (type == ValueType.Simple.ANY) {
            return new Done(plain ? YamlScalarRules.resolve(text) : new Value.Text(text));
        }
        if (type instanceof ValueType.Secret(ValueType of)) {
            ScalarConverter open = of(new YamlNode.Scalar(text, scalar.style(), true, scalar.span()), of);
            return open instanceof Done(Value value) ? new Done(new Value.Secret(value)) : open;
        }
        if (plain && YamlScalarRules.isNothing(text) && type != ValueType.Simple.NOTHING) {
            return nothing(text, type);
        }
        return switch (type) {
            case ValueType.Simple simple -> simple(simple, text, scalar);
            case ValueType.Choice(List<String> words) -> choice(text, words, scalar.secret());
            case ValueType.Secret(ValueType of) -> of(scalar, of);
            case ValueType.ListType _, ValueType.MapType _, ValueType.RecordType _ -> structure(text, type, scalar);
        };
    }

    private static ScalarConverter simple(ValueType.Simple type, String text, YamlNode.Scalar scalar) {
        return switch (type) {
            case TEXT, ANY -> new Done(new Value.Text(text));
            case PATH ->
                text.isEmpty() || text.indexOf('\0') >= 0 ? wrong(type, scalar) : new Done(new Value.Text(text));
            case INT ->
                YamlScalarRules.resolve(text) instanceof Value.Int number ? new Done(number) : wrong(type, scalar);
            case DECIMAL -> decimal(text, scalar);
            case BOOL -> bool(text, scalar);
            case VERSION -> parsed(VersionNumber.parse(text), type, scalar);
            case DURATION ->
                parsed(
                        DurationText.parse(text).map(d -> new Value.Time(d, text)),
                        type,
                        scalar,
                        bare(text)
                                ? List.of("add a unit: `" + text + "s`, `" + text + "m`, `" + text + "h` or `" + text
                                        + "d`")
                                : List.of());
            case SIZE ->
                parsed(
                        DataSize.parse(text),
                        type,
                        scalar,
                        bare(text) ? List.of("add a unit: `" + text + "MB`") : List.of());
            case MODE ->
                parsed(
                        FileMode.parse(text),
                        type,
                        scalar,
                        FileMode.applySymbolic(0644, text).stream()
                                .map(b -> "the result depends on the current mode; a file with 0644 would get `"
                                        + FileMode.octal(b)
                                        + "`")
                                .toList());
            case NOTHING ->
                YamlScalarRules.isNothing(text) && scalar.style() == YamlNode.Style.PLAIN
                        ? new Done(new Value.Nothing())
                        : wrong(type, scalar);
        };
    }

    /** Describes a scalar for an error message; computed only on failure. */
    private static String shown(YamlNode.Scalar scalar) {
        return scalar.secret()
                ? "a secret"
                : UntypedDecoder.describe(
                        scalar.style() == YamlNode.Style.PLAIN
                                ? YamlScalarRules.resolve(scalar.text())
                                : new Value.Text(scalar.text()));
    }

    private static boolean bare(String text) {
        return !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    private static ScalarConverter nothing(String text, ValueType type) {
        List<String> help = new ArrayList<>(List.of(howTo(type)));
        if (type == ValueType.Simple.TEXT) {
            help = List.of(
                    text.isEmpty()
                            ? "write \"\" for an empty string"
                            : "write \"" + text + "\" if you mean the string");
        }
        return new Wrong(
                YamlErrorCode.NOTHING_WRITTEN,
                "expected " + TypeNames.name(type) + ", found no value",
                text.isEmpty() ? "the value is missing" : "`" + text + "` means null",
                help);
    }

    private static ScalarConverter wrong(ValueType type, YamlNode.Scalar scalar) {
        return wrong(type, scalar, List.of());
    }

    private static ScalarConverter wrong(ValueType type, YamlNode.Scalar scalar, List<String> additional) {
        List<String> help = new ArrayList<>(additional);
        if (additional.isEmpty()) {
            help.add(howTo(type));
        }
        help.removeIf(String::isEmpty);
        return new Wrong(
                code(type),
                "expected " + TypeNames.name(type) + ", found " + shown(scalar),
                "expected " + TypeNames.name(type),
                help);
    }

    private static DiagnosticCode code(ValueType type) {
        return switch (type) {
            case ValueType.Simple.VERSION -> YamlErrorCode.NOT_A_VERSION;
            case ValueType.Simple.DURATION -> YamlErrorCode.NOT_A_DURATION;
            case ValueType.Simple.SIZE -> YamlErrorCode.NOT_A_SIZE;
            case ValueType.Simple.MODE -> YamlErrorCode.NOT_A_MODE;
            default -> YamlErrorCode.WRONG_TYPE;
        };
    }

    private static String howTo(ValueType type) {
        return TypeNames.example(type).map(e -> "for example: " + e).orElse("");
    }

    private static ScalarConverter parsed(Optional<? extends Value> value, ValueType type, YamlNode.Scalar scalar) {
        return parsed(value, type, scalar, List.of());
    }

    private static ScalarConverter parsed(
            Optional<? extends Value> value, ValueType type, YamlNode.Scalar scalar, List<String> help) {
        return value.<ScalarConverter>map(Done::new).orElseGet(() -> wrong(type, scalar, help));
    }

    private static ScalarConverter decimal(String text, YamlNode.Scalar scalar) {
        return switch (YamlScalarRules.resolve(text)) {
            case Value.Decimal number -> new Done(number);
            case Value.Int(long number, String written) -> new Done(new Value.Decimal(number, written));
            default -> wrong(ValueType.Simple.DECIMAL, scalar);
        };
    }

    private static ScalarConverter bool(String text, YamlNode.Scalar scalar) {
        String word = text.toLowerCase(Locale.ROOT);
        return YamlScalarRules.isTrue(word) || YamlScalarRules.isFalse(word)
                ? new Done(new Value.Bool(YamlScalarRules.isTrue(word), text))
                : wrong(ValueType.Simple.BOOL, scalar);
    }

    private static ScalarConverter choice(String text, List<String> words, boolean secret) {
        if (words.contains(text)) {
            return new Done(new Value.Text(text));
        }
        String all = "one of " + String.join(", ", words);
        List<String> help = new ArrayList<>();
        if (!secret) {
            DidYouMean.question(text, words).ifPresent(help::add);
        }
        return new Wrong(
                YamlErrorCode.UNKNOWN_WORD,
                (secret ? "a secret" : "`" + UntypedDecoder.shorten(text) + "`") + " is not " + all,
                "expected " + all,
                help);
    }

    private static ScalarConverter structure(String text, ValueType type, YamlNode.Scalar scalar) {
        List<String> help = new ArrayList<>();
        if (type instanceof ValueType.ListType(ValueType of) && !(of instanceof ValueType.RecordType)) {
            help.add(scalar.secret() ? "write a list: [ … ]" : "write a list: [" + UntypedDecoder.shorten(text) + "]");
        } else if (!scalar.secret() && text.matches("(?s)[A-Za-z_][A-Za-z0-9_.-]*:[^\\s/].*")) {
            help.add("a key needs a space after its `:`");
        }
        return wrong(type, scalar, help);
    }
}
