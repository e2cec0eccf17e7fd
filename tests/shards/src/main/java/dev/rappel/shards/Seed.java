package dev.rappel.shards;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** The seed of this test run, from {@code -Dseed}. {@code .ci/slow} chooses a new one for each run of a shard. */
public final class Seed {
    private Seed() {}

    public static long value() {
        return Long.getLong("seed", 1);
    }

    /** Returns {@code size} variants chosen by the seed, or all of them with {@code -Dvariants=all}. */
    public static <T> List<T> sample(int size, List<T> variants) {
        return "all".equals(System.getProperty("variants")) ? variants : sample(size, variants, value());
    }

    static <T> List<T> sample(int size, List<T> variants, long seed) {
        List<T> shuffled = new ArrayList<>(variants);
        Collections.shuffle(shuffled, new SplittableRandom(seed));
        return shuffled.stream().limit(size).toList();
    }
}
