package dev.rappel.engine.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.WaitCondition;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Probes a TCP port from the task's host. */
public final class PortProbe {
    /** The maximum number of bytes read from the server's banner. */
    private static final int MAX_BANNER_BYTES = 1 << 16;

    private static final int MAX_SHOWN_CHARS = 80;

    private PortProbe() {}

    /** Probes the port once, waiting at most {@code limit} for the connection and {@code readLimit} for a match. */
    public static ProbeResult probe(HostAccess host, WaitCondition condition, Duration limit, Duration readLimit)
            throws Failure, InterruptedException {
        boolean wanted = condition.wanted();
        ByteChannel channel;
        try {
            channel = host.connect(condition.host(), condition.port().orElseThrow(), limit);
        } catch (Failure failure) {
            if (failure.kind() != Failure.Kind.FAILED) {
                throw failure;
            }
            return new ProbeResult(!wanted, "cannot connect: " + failure.why(), "");
        }
        Optional<Pattern> pattern = condition.pattern();
        if (pattern.isEmpty()) {
            try {
                channel.close();
            } catch (IOException gone) {
                // The port was open, which is all that matters.
            }
            return new ProbeResult(wanted, "the port accepts connections", "");
        }
        return words(channel, pattern.get(), readLimit);
    }

    private static ProbeResult words(ByteChannel channel, Pattern pattern, Duration limit) throws InterruptedException {
        ByteBuffer words = ByteBuffer.allocate(MAX_BANNER_BYTES);
        String end = "and no further data";
        try {
            boolean found = ChannelTimeout.call(channel, limit, () -> {
                while (words.hasRemaining() && channel.read(words) >= 0) {
                    if (pattern.matcher(text(words)).find()) {
                        return true;
                    }
                }
                return false;
            });
            if (found) {
                return new ProbeResult(true, "the server's output matches the pattern", "");
            }
            end = words.hasRemaining() ? "and closed the connection" : "followed by more data";
        } catch (IOException e) {
            // The text received so far is still reported.
        }
        String banner = text(words).strip();
        String first = banner.lines().findFirst().orElse("");
        if (first.length() > MAX_SHOWN_CHARS) {
            first = first.substring(0, MAX_SHOWN_CHARS) + " …";
        }
        return new ProbeResult(
                false,
                banner.isEmpty()
                        ? "the port accepts connections but sends no data"
                        : "the server sent \"" + first + "\" " + end,
                "");
    }

    private static String text(ByteBuffer words) {
        return StandardCharsets.UTF_8.decode(words.duplicate().flip()).toString();
    }
}
