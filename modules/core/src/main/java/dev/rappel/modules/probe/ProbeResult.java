package dev.rappel.modules.probe;

import java.util.Optional;
import java.util.regex.MatchResult;

/**
 * The result of one probe of a port or file.
 *
 * @param satisfied whether the condition is met
 * @param seen a short description of what was observed
 * @param stamp identifies the file's content; empty for a port
 * @param match the first match in the file
 */
record ProbeResult(boolean satisfied, String seen, String stamp, Optional<MatchResult> match) {
    ProbeResult(boolean satisfied, String seen, String stamp) {
        this(satisfied, seen, stamp, Optional.empty());
    }
}
