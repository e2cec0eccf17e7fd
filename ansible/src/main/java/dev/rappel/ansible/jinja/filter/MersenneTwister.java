package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.JinjaException;
import java.math.BigInteger;

/** The generator MT19937, seeded and sampled as in Python's {@code random}. */
final class MersenneTwister {
    private static final int SIZE = 624;
    private static final int SHIFT = 397;

    private final int[] state = new int[SIZE];
    private int next;

    MersenneTwister(BigInteger seed) {
        state[0] = 19_650_218;
        for (int i = 1; i < SIZE; i++) {
            state[i] = 1_812_433_253 * mixPrevious(i) + i;
        }
        int words = Math.max(1, Math.ceilDiv(seed.bitLength(), Integer.SIZE));
        int at = 1;
        for (int round = 0; round < Math.max(SIZE, words); round++) {
            int word = round % words;
            state[at] = (state[at] ^ (mixPrevious(at) * 1_664_525))
                    + seed.shiftRight(word * Integer.SIZE).intValue()
                    + word;
            at = advance(at);
        }
        for (int round = 1; round < SIZE; round++) {
            state[at] = (state[at] ^ (mixPrevious(at) * 1_566_083_941)) - at;
            at = advance(at);
        }
        state[0] = Integer.MIN_VALUE;
    }

    static MersenneTwister seededWith(String text) {
        byte[] bytes = EncodingFilters.bytes(text);
        byte[] hash = EncodingFilters.digest("sha512").digest(bytes);
        return new MersenneTwister(
                new BigInteger(1, bytes).shiftLeft(hash.length * Byte.SIZE).or(new BigInteger(1, hash)));
    }

    /** Returns a number from 0 to {@code bound - 1}. */
    long below(long bound) {
        if (bound <= 0) {
            throw JinjaException.badValue("there is nothing to choose from");
        }
        int bits = Long.SIZE - Long.numberOfLeadingZeros(bound);
        while (true) {
            long candidate = bits <= Integer.SIZE
                    ? nextWord() >>> (Integer.SIZE - bits)
                    : nextWord() | (nextWord() >>> (Long.SIZE - bits) << Integer.SIZE);
            if (candidate < bound) {
                return candidate;
            }
        }
    }

    private int mixPrevious(int index) {
        return state[index - 1] ^ (state[index - 1] >>> 30);
    }

    private int advance(int index) {
        if (index + 1 < SIZE) {
            return index + 1;
        }
        state[0] = state[SIZE - 1];
        return 1;
    }

    private long nextWord() {
        int joined = (state[next] & Integer.MIN_VALUE) | (state[(next + 1) % SIZE] & Integer.MAX_VALUE);
        int word = state[(next + SHIFT) % SIZE] ^ (joined >>> 1) ^ ((joined & 1) == 0 ? 0 : 0x9908b0df);
        state[next] = word;
        next = (next + 1) % SIZE;
        word ^= word >>> 11;
        word ^= (word << 7) & 0x9d2c5680;
        word ^= (word << 15) & 0xefc60000;
        return Integer.toUnsignedLong(word ^ (word >>> 18));
    }
}
