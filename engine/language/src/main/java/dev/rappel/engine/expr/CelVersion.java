package dev.rappel.engine.expr;

import com.google.errorprone.annotations.Immutable;
import dev.cel.common.types.CelType;
import dev.cel.common.types.StructTypeReference;
import dev.rappel.engine.value.VersionNumber;
import java.util.Optional;

/** A version in CEL, compared component by component, with the fields major, minor and patch. */
@Immutable
final class CelVersion extends CelScalar<VersionNumber> {
    static final StructTypeReference TYPE = StructTypeReference.create("@version");

    CelVersion(VersionNumber version) {
        super(version);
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
            case "major" -> Optional.of(scalar.major());
            case "minor" -> Optional.of(scalar.minor());
            case "patch" -> Optional.of(scalar.patch());
            default -> Optional.empty();
        };
    }
}
