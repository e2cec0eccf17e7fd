package dev.rappel.modules.probe;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The state of a port or a file to wait for.
 *
 * @param wanted whether the port must be open or the file must exist
 * @param pattern what the port's first output or the file must match
 * @param fromEnd whether to search the end of a large file instead of its beginning
 */
record WaitCondition(
        String host,
        Optional<Integer> port,
        Optional<String> path,
        boolean wanted,
        Optional<Pattern> pattern,
        boolean fromEnd) {}
