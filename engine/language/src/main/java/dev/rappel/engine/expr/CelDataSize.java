package dev.rappel.engine.expr;

import com.google.errorprone.annotations.Immutable;
import dev.cel.common.types.CelType;
import dev.cel.common.types.StructTypeReference;
import dev.rappel.engine.value.DataSize;
import java.util.Optional;

/** A data size in CEL, compared by its {@code bytes} field. */
@Immutable
final class CelDataSize extends CelScalar<DataSize> {
    static final StructTypeReference TYPE = StructTypeReference.create("@size");

    CelDataSize(DataSize size) {
        super(size);
    }

    @Override
    public boolean isZeroValue() {
        return scalar.bytes() == 0;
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
        return field.equals("bytes") ? Optional.of(scalar.bytes()) : Optional.empty();
    }
}
