package dev.rappel.engine.expr;

import com.google.errorprone.annotations.Immutable;
import dev.cel.common.types.CelType;
import dev.cel.common.types.StructTypeReference;
import dev.cel.common.values.StructValue;
import dev.rappel.engine.value.VersionNumber;
import java.util.Optional;

/** A version in CEL, compared component by component, with the fields major, minor and patch. */
@Immutable
final class CelVersion extends StructValue<String, CelVersion> implements Comparable<CelVersion> {
    static final StructTypeReference TYPE = StructTypeReference.create("@version");

    @SuppressWarnings("Immutable") // a record of an immutable list and two strings
    private final VersionNumber version;

    CelVersion(VersionNumber version) {
        this.version = version;
    }

    VersionNumber version() {
        return version;
    }

    @Override
    public CelVersion value() {
        return this;
    }

    @Override
    public boolean isZeroValue() {
        return false;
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
                        "a version has no field `" + field + "`",
                        "its fields are `major`, `minor` and `patch`"));
    }

    @Override
    public Optional<Object> find(String field) {
        return switch (field) {
            case "major" -> Optional.of(version.major());
            case "minor" -> Optional.of(version.minor());
            case "patch" -> Optional.of(version.patch());
            default -> Optional.empty();
        };
    }

    @Override
    public int compareTo(CelVersion other) {
        return version.compareTo(other.version);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CelVersion value && version.equals(value.version);
    }

    @Override
    public int hashCode() {
        return version.hashCode();
    }

    @Override
    public String toString() {
        return version.written();
    }
}
