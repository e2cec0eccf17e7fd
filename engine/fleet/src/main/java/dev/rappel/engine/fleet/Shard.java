package dev.rappel.engine.fleet;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.text.Failure;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A stable share of a fleet's clusters.
 *
 * @param index from 0
 */
public record Shard(int index, int count) {
    /** The whole fleet. */
    public static final Shard ALL = new Shard(0, 1);

    static final int MAX_COUNT = 10_000;

    private static final Pattern FORM = Pattern.compile("([0-9]{1,5})/([1-9][0-9]{0,4})");

    /** Parses {@code K/N}. Shard N is shard 0, so that counting from 0 and from 1 both cover the fleet. */
    public static Shard parse(String text) throws Failure {
        Matcher parts = FORM.matcher(text);
        if (parts.matches()) {
            int index = Integer.parseInt(parts.group(1));
            int count = Integer.parseInt(parts.group(2));
            if (index <= count && count <= MAX_COUNT) {
                return new Shard(index % count, count);
            }
        }
        throw Failure.of(Failure.Kind.USAGE, "--shard takes K/N, not \"" + text + "\"")
                .help("N is the number of shards, at most " + MAX_COUNT + ", and K runs from 0 to N-1 or from 1 to N");
    }

    /** Whether a name falls to this shard. That depends only on the name and the number of shards. */
    public boolean takes(String name) {
        String digest = Sha256.of(name.getBytes(StandardCharsets.UTF_8));
        return Long.parseLong(digest.substring(0, 12), 16) % count == index;
    }
}
