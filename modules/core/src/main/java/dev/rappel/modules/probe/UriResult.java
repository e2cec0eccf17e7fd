package dev.rappel.modules.probe;

import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.net.HttpReply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The result of a request.
 *
 * @param status the HTTP status; -1 if there was no response
 * @param result the task's result fields
 * @param error the error, if there was no response
 * @param shown the first lines of the body, shown if the status is unexpected
 */
public record UriResult(int status, Value.MapValue result, Optional<String> error, List<String> shown) {
    private static final int LINES = 8;
    private static final int WIDTH = 200;

    public UriResult {
        shown = List.copyOf(shown);
    }

    static UriResult answered(RedirectFollower.Answered answered, UriArguments args, Duration took) {
        HttpReply answer = answered.answer();
        Value json = answer.isJson() ? JsonValues.read(answer.text()) : new Value.Nothing();
        return new UriResult(
                answer.status(),
                result(
                        answer.status(),
                        args.returnContent() ? answer.text() : "",
                        json,
                        answered.target().uri().toString(),
                        took),
                Optional.empty(),
                answer.text()
                        .lines()
                        .filter(l -> !l.isBlank())
                        .limit(LINES)
                        .map(UriResult::cut)
                        .toList());
    }

    private static String cut(String line) {
        return line.length() <= WIDTH ? line : line.substring(0, WIDTH) + " …";
    }

    static UriResult noResponse(String url, String error, Duration took) {
        return new UriResult(-1, result(-1, "", new Value.Nothing(), url, took), Optional.of(error), List.of());
    }

    /**
     * Reconstructs the result of a request that this task has already sent, so that the request is not sent again.
     */
    static UriResult given(Value.MapValue result) {
        long status = result.fields().get("status") instanceof Value.Int whole ? whole.number() : -1;
        return new UriResult((int) status, result, Optional.empty(), List.of());
    }

    private static Value.MapValue result(int status, String content, Value json, String url, Duration took) {
        return new ResultBuilder()
                .put("status", status)
                .put("content", content)
                .put("json", json)
                .put("url", url)
                .seconds("elapsed", took)
                .fields();
    }
}
