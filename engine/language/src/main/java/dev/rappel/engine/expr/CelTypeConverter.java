package dev.rappel.engine.expr;

import com.google.common.collect.ImmutableMap;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import dev.cel.common.types.StructTypeReference;
import dev.rappel.engine.value.TypeNames;
import dev.rappel.engine.value.ValueType;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Converts Rappel types to CEL types. Structs get generated names, because CEL refers to them by
 * name.
 */
final class CelTypeConverter {
    private final Set<String> selected;
    private final Map<String, CelType> structs = new LinkedHashMap<>();

    /**
     * @param selected the names of all fields that the expression selects; a struct that allows undeclared fields is
     *     assumed to have all of them
     */
    CelTypeConverter(Set<String> selected) {
        this.selected = selected;
    }

    Map<String, CelType> structs() {
        return structs;
    }

    CelType toCel(ValueType type) {
        return switch (type) {
            case ValueType.Simple simple -> simple(simple);
            case ValueType.ListType items -> ListType.create(toCel(items.of()));
            case ValueType.MapType table -> MapType.create(SimpleType.STRING, toCel(table.of()));
            case ValueType.RecordType fields -> struct(fields);
            case ValueType.Choice _ -> SimpleType.STRING;
            case ValueType.Secret secret -> toCel(secret.of());
        };
    }

    static CelType simple(ValueType.Simple type) {
        return switch (type) {
            case TEXT, MODE, PATH -> SimpleType.STRING;
            case INT -> SimpleType.INT;
            case DECIMAL -> SimpleType.DOUBLE;
            case BOOL -> SimpleType.BOOL;
            case VERSION -> CelVersion.TYPE;
            case SIZE -> CelDataSize.TYPE;
            case DURATION -> SimpleType.DURATION;
            case NOTHING -> SimpleType.NULL_TYPE;
            case ANY -> SimpleType.DYN;
        };
    }

    private CelType struct(ValueType.RecordType fields) {
        if (fields.open() && fields.fields().isEmpty()) {
            return MapType.create(SimpleType.STRING, SimpleType.DYN);
        }
        Map<String, CelType> known = new LinkedHashMap<>();
        if (fields.open()) {
            selected.forEach(name -> known.put(name, SimpleType.DYN));
        }
        fields.fields().forEach((name, type) -> known.put(name, toCel(type)));
        String name = "@fields" + structs.size();
        ImmutableMap<String, CelType> all = ImmutableMap.copyOf(known);
        structs.put(name, StructType.create(name, all.keySet(), field -> Optional.ofNullable(all.get(field))));
        return StructTypeReference.create(name);
    }

    /** Converts a type name from a CEL error message to Rappel's description of the type. */
    static String words(String cel) {
        if (cel.startsWith("list(")) {
            return TypeNames.name(new ValueType.ListType(type(inner(cel))));
        }
        if (cel.startsWith("map(") || cel.startsWith("@fields")) {
            return "a mapping";
        }
        if (cel.startsWith("wrapper(") || cel.startsWith("nullable(")) {
            return words(inner(cel));
        }
        return switch (cel) {
            case "google.protobuf.Timestamp", "timestamp" -> "a timestamp";
            case "bytes" -> "bytes";
            default -> TypeNames.name(type(cel));
        };
    }

    /** Returns the closest Rappel type for a CEL type name. Types without a Rappel equivalent map to {@code ANY}. */
    private static ValueType type(String cel) {
        if (cel.startsWith("list(")) {
            return new ValueType.ListType(type(inner(cel)));
        }
        if (cel.startsWith("map(") || cel.startsWith("@fields")) {
            return new ValueType.MapType(ValueType.Simple.ANY);
        }
        return switch (cel) {
            case "string" -> ValueType.Simple.TEXT;
            case "int", "uint" -> ValueType.Simple.INT;
            case "double" -> ValueType.Simple.DECIMAL;
            case "bool" -> ValueType.Simple.BOOL;
            case "null", "null_type" -> ValueType.Simple.NOTHING;
            case "@version" -> ValueType.Simple.VERSION;
            case "@size" -> ValueType.Simple.SIZE;
            case "google.protobuf.Duration", "duration" -> ValueType.Simple.DURATION;
            default -> ValueType.Simple.ANY;
        };
    }

    private static String inner(String cel) {
        return cel.substring(cel.indexOf('(') + 1, Math.max(cel.lastIndexOf(')'), 0));
    }
}
