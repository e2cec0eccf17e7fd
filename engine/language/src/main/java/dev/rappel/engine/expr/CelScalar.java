package dev.rappel.engine.expr;

import com.google.errorprone.annotations.Immutable;
import dev.cel.common.values.StructValue;
import dev.rappel.engine.value.Value;

/** A scalar in CEL that is ordered and has fields of its own. */
@Immutable
abstract sealed class CelScalar<T extends Value.Scalar & Comparable<T>> extends StructValue<String, CelScalar<T>>
        implements Comparable<CelScalar<T>> permits CelDataSize, CelVersion {
    @SuppressWarnings("Immutable") // scalars are records of immutable values
    final T scalar;

    CelScalar(T scalar) {
        this.scalar = scalar;
    }

    @Override
    public CelScalar<T> value() {
        return this;
    }

    @Override
    public int compareTo(CelScalar<T> other) {
        return scalar.compareTo(other.scalar);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CelScalar<?> value && scalar.equals(value.scalar);
    }

    @Override
    public int hashCode() {
        return scalar.hashCode();
    }

    @Override
    public String toString() {
        return scalar.written();
    }
}
