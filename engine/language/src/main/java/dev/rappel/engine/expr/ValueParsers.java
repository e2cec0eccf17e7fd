package dev.rappel.engine.expr;

import dev.rappel.engine.value.DataSize;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.VersionNumber;
import java.time.Duration;

/** Parses versions, sizes and durations from strings in expressions. */
final class ValueParsers {
    private ValueParsers() {}

    static CelVersion version(String text) {
        return VersionNumber.parse(text)
                .map(CelVersion::new)
                .orElseThrow(() -> new EvaluationError(
                        ExpressionErrorCode.UNREADABLE_VALUE,
                        "this is not a version",
                        "a version looks like `3.6`, `3.6.14` or `3.7.0-rc.1`"));
    }

    static CelDataSize size(String text) {
        return DataSize.parse(text)
                .map(CelDataSize::new)
                .orElseThrow(() -> new EvaluationError(
                        ExpressionErrorCode.UNREADABLE_VALUE,
                        "this is not a size",
                        "a size needs a unit: `512MB`, `2GiB`"));
    }

    static Duration duration(String text) {
        return DurationText.parse(text)
                .orElseThrow(() -> new EvaluationError(
                        ExpressionErrorCode.UNREADABLE_VALUE,
                        "this is not a duration",
                        "a duration needs a unit: `90s`, `1m30s`, `500ms`, `2h`"));
    }
}
