package dev.rappel.engine.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.WaitCondition;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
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
public record ProbeResult(boolean satisfied, String seen, String stamp, Optional<MatchResult> match) {
    public ProbeResult(boolean satisfied, String seen, String stamp) {
        this(satisfied, seen, stamp, Optional.empty());
    }

    /** Probes a condition once, waiting at most this long for a port. */
    public static ProbeResult of(WaitCondition condition, HostAccess host, Duration limit)
            throws Failure, InterruptedException {
        return condition.path().isPresent()
                ? PathProbe.read(condition, host.run(PathProbe.script(condition, "", 1)))
                : PortProbe.probe(host, condition, limit, limit);
    }
}
