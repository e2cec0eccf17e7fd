package dev.rappel.engine.expr;

import com.google.common.primitives.UnsignedLong;
import dev.cel.common.values.NullValue;
import dev.rappel.engine.value.DataSize;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.TypeNames;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.VersionNumber;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts between Rappel values and CEL values, according to their declared types. */
final class CelValueConverter {
    private CelValueConverter() {}

    /**
     * @param name the value's name in messages
     * @throws EvaluationError if the value does not have the declared type
     */
    static Object toCel(String name, Value value, ValueType type) {
        if (value instanceof Value.Secret secret) {
            return toCel(name, secret.reveal(), type);
        }
        if (value instanceof Value.Nothing) {
            return NullValue.NULL_VALUE;
        }
        return switch (type) {
            case ValueType.Secret secret -> toCel(name, value, secret.of());
            case ValueType.Simple simple -> simple(name, value, simple);
            case ValueType.Choice choice -> {
                String word = text(name, value, type);
                if (!choice.words().contains(word)) {
                    throw typeMismatch(name, type);
                }
                yield word;
            }
            case ValueType.ListType items
            when value instanceof Value.ListValue list ->
                list.items().stream()
                        .map(item -> toCel("an item of " + name, item, items.of()))
                        .toList();
            case ValueType.ListType _ -> throw typeMismatch(name, type);
            case ValueType.MapType table -> fields(name, value, type, _ -> table.of());
            case ValueType.RecordType fields ->
                fields(
                        name,
                        value,
                        type,
                        key -> Optional.ofNullable(fields.fields().get(key)).orElse(ValueType.Simple.ANY));
        };
    }

    private static Map<String, Object> fields(
            String name, Value value, ValueType type, java.util.function.Function<String, ValueType> typeOf) {
        if (!(value instanceof Value.MapValue fields)) {
            throw typeMismatch(name, type);
        }
        Map<String, Object> all = new LinkedHashMap<>();
        fields.fields().forEach((key, v) -> all.put(key, toCel(name + "." + key, v, typeOf.apply(key))));
        return all;
    }

    private static Object simple(String name, Value value, ValueType.Simple type) {
        return switch (type) {
            case TEXT, MODE, PATH -> text(name, value, type);
            case INT -> {
                if (value instanceof Value.Int whole) {
                    yield whole.number();
                }
                throw typeMismatch(name, type);
            }
            case DECIMAL ->
                switch (value) {
                    case Value.Decimal decimal -> decimal.number();
                    case Value.Int whole -> (double) whole.number();
                    default -> throw typeMismatch(name, type);
                };
            case BOOL -> {
                if (value instanceof Value.Bool bool) {
                    yield bool.truth();
                }
                throw typeMismatch(name, type);
            }
            case VERSION ->
                value instanceof VersionNumber version
                        ? new CelVersion(version)
                        : VersionNumber.parse(text(name, value, type))
                                .map(CelVersion::new)
                                .orElseThrow(() -> typeMismatch(name, type));
            case SIZE ->
                switch (value) {
                    case DataSize size -> new CelDataSize(size);
                    case Value.Int whole
                    when whole.number() >= 0 -> new CelDataSize(new DataSize(whole.number(), whole.written()));
                    default ->
                        DataSize.parse(text(name, value, type))
                                .map(CelDataSize::new)
                                .orElseThrow(() -> typeMismatch(name, type));
                };
            case DURATION ->
                value instanceof Value.Time time
                        ? time.duration()
                        : DurationText.parse(text(name, value, type)).orElseThrow(() -> typeMismatch(name, type));
            case NOTHING -> throw typeMismatch(name, type);
            case ANY -> untyped(name, value);
        };
    }

    private static String text(String name, Value value, ValueType type) {
        if (value instanceof Value.Scalar scalar) {
            return scalar.written();
        }
        throw typeMismatch(name, type);
    }

    private static Object untyped(String name, Value value) {
        return switch (value) {
            case Value.Text text -> text.text();
            case Value.Int whole -> whole.number();
            case Value.Decimal decimal when decimal.isLongWhole() -> decimal.written();
            case Value.Decimal decimal -> decimal.number();
            case Value.Bool bool -> bool.truth();
            case Value.Time time -> time.duration();
            case VersionNumber version -> new CelVersion(version);
            case DataSize size -> new CelDataSize(size);
            case FileMode mode -> mode.written();
            case Value.ListValue _ -> toCel(name, value, new ValueType.ListType(ValueType.Simple.ANY));
            case Value.MapValue _ -> toCel(name, value, new ValueType.MapType(ValueType.Simple.ANY));
            case Value.Nothing _ -> NullValue.NULL_VALUE;
            case Value.Secret secret -> untyped(name, secret.reveal());
        };
    }

    private static EvaluationError typeMismatch(String name, ValueType type) {
        return new EvaluationError(
                ExpressionErrorCode.UNREADABLE_VALUE,
                "`" + name + "` does not have its declared type: " + TypeNames.name(type),
                "fix the value or its type declaration");
    }

    /** Converts a CEL result to a Rappel value. */
    static Value fromCel(Object result) {
        return switch (result) {
            case Boolean truth -> new Value.Bool(truth);
            case Long number -> new Value.Int(number);
            case UnsignedLong number -> Value.whole(number.bigIntegerValue());
            case Double number -> new Value.Decimal(number);
            case String text -> new Value.Text(text);
            case CelScalar<?> wrapped -> wrapped.scalar;
            case Duration duration -> new Value.Time(duration);
            case Instant instant -> new Value.Text(instant.toString());
            case NullValue _ -> new Value.Nothing();
            case List<?> list ->
                new Value.ListValue(list.stream()
                        .map(item -> CelValueConverter.fromCel((Object) item))
                        .toList());
            case Map<?, ?> map -> {
                var fields = new LinkedHashMap<String, Value>();
                map.forEach((key, value) -> fields.put(String.valueOf(key), fromCel(value)));
                yield new Value.MapValue(fields);
            }
            default ->
                throw new EvaluationError(
                        ExpressionErrorCode.FAILED,
                        "the expression returns an unsupported type",
                        "return a string, a number, a boolean, a list or a mapping");
        };
    }
}
