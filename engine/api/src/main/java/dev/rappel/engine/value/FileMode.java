package dev.rappel.engine.value;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file's twelve permission bits: {@code 0644}, {@code 1777}, {@code u=rw,g=r,o=r}. A symbolic
 * mode must determine every bit. {@code g+w} and {@code u=rw} are rejected because their result
 * depends on the current mode and would not be evident from the playbook.
 *
 * @param bits 0 to 07777
 * @param written the original text
 */
public record FileMode(int bits, String written) implements Value.Scalar {
    private static final Pattern OCTAL = Pattern.compile("(?:0o?)?([0-7]{3,4})");
    private static final Pattern CLAUSE = Pattern.compile("([ugoa]{0,4})([-+=])([rwxXst]{0,6})");

    public FileMode {
        if (bits < 0 || bits > 07777) {
            throw new IllegalArgumentException("a mode must fit in twelve bits");
        }
    }

    public FileMode(int bits) {
        this(bits, octal(bits));
    }

    /**
     * Parses an octal or symbolic mode; empty if it is malformed or depends on the current mode.
     */
    public static Optional<FileMode> parse(String written) {
        Matcher octal = OCTAL.matcher(written);
        if (octal.matches()) {
            return Optional.of(new FileMode(Integer.parseInt(octal.group(1), 8), written));
        }
        Optional<Integer> bits = applySymbolic(0, written);
        return bits.equals(applySymbolic(07777, written)) ? bits.map(b -> new FileMode(b, written)) : Optional.empty();
    }

    /** Applies a symbolic mode to existing bits; empty if it is malformed. */
    static Optional<Integer> applySymbolic(int before, String written) {
        int bits = before;
        for (String part : written.split(",", -1)) {
            Matcher clause = CLAUSE.matcher(part);
            if (!clause.matches()) {
                return Optional.empty();
            }
            bits = with(bits, clause.group(1), clause.group(2), clause.group(3));
        }
        return Optional.of(bits);
    }

    private static int with(int before, String who, String how, String what) {
        boolean all = who.isEmpty() || who.contains("a");
        boolean runs = what.contains("x") || (what.contains("X") && (before & 0111) != 0);
        int three = (what.contains("r") ? 4 : 0) | (what.contains("w") ? 2 : 0) | (runs ? 1 : 0);
        int named = 0;
        int bits = 0;
        if (all || who.contains("u")) {
            named |= 04700;
            bits |= three << 6 | (what.contains("s") ? 04000 : 0);
        }
        if (all || who.contains("g")) {
            named |= 02070;
            bits |= three << 3 | (what.contains("s") ? 02000 : 0);
        }
        if (all || who.contains("o")) {
            named |= 01007;
            bits |= three | (what.contains("t") ? 01000 : 0);
        }
        return switch (how) {
            case "+" -> before | bits;
            case "-" -> before & ~bits;
            default -> (before & ~named) | bits;
        };
    }

    /** Formats permission bits as four octal digits, such as {@code 0644} or {@code 1777}. */
    public static String octal(int bits) {
        return String.format(Locale.ROOT, "%04o", bits);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FileMode mode && mode.bits == bits;
    }

    @Override
    public int hashCode() {
        return bits;
    }

    @Override
    public String toString() {
        return octal(bits);
    }
}
