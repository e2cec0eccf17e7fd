package dev.rappel.engine.module;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The state of a port or a file to wait for.
 *
 * @param wanted whether the port must be open or the file must exist
 * @param regex what the port's first output or the file must match
 * @param flags those of {@link Pattern}
 * @param fromEnd whether to search the end of a large file instead of its beginning
 * @param timeout how long the task waits, in seconds
 */
public record WaitCondition(
        String host,
        Optional<Integer> port,
        Optional<String> path,
        boolean wanted,
        Optional<String> regex,
        int flags,
        boolean fromEnd,
        int timeout) {
    public Optional<Pattern> pattern() {
        return regex.map(text -> Pattern.compile(text, flags));
    }

    public String subject() {
        return path.orElseGet(() -> host + ":" + port.orElseThrow());
    }
}
