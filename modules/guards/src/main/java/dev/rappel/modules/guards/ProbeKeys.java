package dev.rappel.modules.guards;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The keys that a probe prints.
 *
 * @param out those that describe the cluster
 * @param listed those of every member
 * @param answer those of a member that answers
 */
record ProbeKeys(
        @DefaultValue("{}") Map<String, Type> out,
        @DefaultValue("{}") Map<String, Type> listed,

        @Doc("The keys that are printed only for a member that answers.")
        Map<String, Type> answer) {

    /** The lines and fields that have a fixed meaning. */
    static final Set<String> RESERVED =
            Set.of("cluster", "self", "member", "address", "size", "standalone", "name", "answers", "healthy");

    /** The type of a key's value. */
    enum Type {
        TEXT,
        INT,
        BOOL,
        JSON;

        ValueType valueType() {
            return switch (this) {
                case TEXT -> ValueType.Simple.TEXT;
                case INT -> ValueType.Simple.INT;
                case BOOL -> ValueType.Simple.BOOL;
                case JSON -> ValueType.Simple.ANY;
            };
        }

        /** Returns empty if the text is not of this type. */
        Optional<Value> parse(String text) {
            return switch (this) {
                case TEXT -> Optional.of(new Value.Text(text));
                case INT -> parseInt(text);
                case BOOL ->
                    switch (text.toLowerCase(Locale.ROOT)) {
                        case "true", "yes", "on", "1" -> Optional.of(new Value.Bool(true));
                        case "false", "no", "off", "0" -> Optional.of(new Value.Bool(false));
                        default -> Optional.empty();
                    };
                case JSON -> JsonValues.parse(text);
            };
        }

        private static Optional<Value> parseInt(String text) {
            try {
                return Optional.of(new Value.Int(Long.parseLong(text)));
            } catch (NumberFormatException malformed) {
                return Optional.empty();
            }
        }
    }

    Optional<Type> ofMember(String key) {
        return key.equals("address")
                ? Optional.of(Type.TEXT)
                : Optional.ofNullable(answer.getOrDefault(key, listed.get(key)));
    }

    ValueType outType() {
        return new ValueType.RecordType(types(out), false);
    }

    /** @param assessed whether the member's health is known, which it is not while that is being evaluated */
    ValueType memberType(boolean assessed) {
        SequencedMap<String, ValueType> fields = types(listed);
        fields.putAll(types(answer));
        fields.put("name", ValueType.Simple.TEXT);
        fields.put("address", ValueType.Simple.TEXT);
        fields.put("answers", ValueType.Simple.BOOL);
        if (assessed) {
            fields.put("healthy", ValueType.Simple.BOOL);
        }
        return new ValueType.RecordType(fields, false);
    }

    private static SequencedMap<String, ValueType> types(Map<String, Type> keys) {
        SequencedMap<String, ValueType> types = new LinkedHashMap<>();
        keys.forEach((key, type) -> types.put(key, type.valueType()));
        return types;
    }
}
