package dev.rappel.lab.load;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * The format of written values: {@code <sequence> <key> ....}, padded to a fixed size. A value is
 * derived from its key and sequence number, so only the number needs to be stored, and a corrupt or
 * misplaced value can be distinguished from a stale one.
 */
record WrittenValueFormat(int size) {
    byte[] of(String key, long sequence) {
        byte[] head = (sequence + " " + key + " ").getBytes(StandardCharsets.UTF_8);
        byte[] value = Arrays.copyOf(head, Math.max(size, head.length));
        Arrays.fill(value, head.length, value.length, (byte) '.');
        return value;
    }

    /**
     * Returns the sequence number in {@code value}, or empty if it is not an intact value for this
     * key.
     */
    OptionalLong sequence(String key, byte[] value) {
        long sequence = 0;
        int at = 0;
        while (at < value.length && at < 18 && value[at] >= '0' && value[at] <= '9') {
            sequence = sequence * 10 + (value[at] - '0');
            at++;
        }
        return at > 0 && Arrays.equals(value, of(key, sequence)) ? OptionalLong.of(sequence) : OptionalLong.empty();
    }

    /** Abbreviates a value to one short line for reports. */
    static String shown(byte[] value) {
        int kept = Math.min(value.length, 80);
        String text = new String(value, 0, kept, StandardCharsets.UTF_8)
                .replaceAll("[\\p{Cntrl}\uFFFD]", "?")
                .replaceAll("\\.{4,}$", "…");
        return text.length() == value.length || text.endsWith("…") ? text : text + "…";
    }
}
