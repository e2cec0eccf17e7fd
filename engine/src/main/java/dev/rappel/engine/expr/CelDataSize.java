package dev.rappel.engine.expr;

import com.google.errorprone.annotations.Immutable;
import dev.cel.common.types.CelType;
import dev.cel.common.types.StructTypeReference;
import dev.cel.common.values.StructValue;
import dev.rappel.engine.value.DataSize;
import java.util.Optional;

/** A data size in CEL, compared by its {@code bytes} field. */
@Immutable
final class CelDataSize extends StructValue<String, CelDataSize> implements Comparable<CelDataSize> {
    static final StructTypeReference TYPE = StructTypeReference.create("@size");

    @SuppressWarnings("Immutable") // a record of a number and a string
    private final DataSize size;

    CelDataSize(DataSize size) {
        this.size = size;
    }

    DataSize size() {
        return size;
    }

    @Override
    public CelDataSize value() {
        return this;
    }

    @Override
    public boolean isZeroValue() {
        return size.bytes() == 0;
    }

    @Override
    public CelType celType() {
        return TYPE;
    }

    @Override
    public Object select(String field) {
        return find(field)
                .orElseThrow(() -> new EvaluationError(
                        ExpressionErrorCode.NOT_THERE,
                        "a size has no field `" + field + "`",
                        "its only field is `bytes`"));
    }

    @Override
    public Optional<Object> find(String field) {
        return field.equals("bytes") ? Optional.of(size.bytes()) : Optional.empty();
    }

    @Override
    public int compareTo(CelDataSize other) {
        return size.compareTo(other.size);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CelDataSize value && size.equals(value.size);
    }

    @Override
    public int hashCode() {
        return size.hashCode();
    }

    @Override
    public String toString() {
        return size.written();
    }
}
