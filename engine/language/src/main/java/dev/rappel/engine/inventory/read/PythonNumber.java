package dev.rappel.engine.inventory.read;

import dev.rappel.engine.value.Value;
import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses an unsigned Python number literal. */
final class PythonNumber {
    private static final int MAX_LENGTH = 4000;

    /** Digits, with single underscores between them. */
    private static final String DIGITS = "\\d(?:_?\\d)*+";

    private static final Pattern PREFIXED = Pattern.compile("(?i)0(?:x(?:_?[0-9a-f])++|o(?:_?[0-7])++|b(?:_?[01])++)");
    private static final Pattern DECIMAL =
            Pattern.compile("(?:D(?:\\.(?:D)?)?|\\.D)(?:[eE][+-]?D)?".replace("D", DIGITS));

    private PythonNumber() {}

    /**
     * @param digits the digits without underscores and prefix
     * @param radix 2, 8, 10 or 16; 0 for a decimal fraction
     */
    record Found(String digits, int radix, int end) {
        Value value(boolean minus, String written) {
            if (radix == 0) {
                double number = Double.parseDouble(digits);
                return new Value.Decimal(minus ? -number : number, written);
            }
            BigInteger number = new BigInteger(digits, radix);
            BigInteger signed = minus ? number.negate() : number;
            return signed.bitLength() < Long.SIZE
                    ? new Value.Int(signed.longValueExact(), written)
                    : new Value.Decimal(signed.doubleValue(), written);
        }
    }

    /**
     * Parses the number at the given offset, unless an identifier character or a dot follows it.
     */
    static Optional<Found> at(String text, int begin) {
        return prefixed(text, begin).or(() -> decimal(text, begin)).filter(f -> ends(text, f.end()));
    }

    private static boolean ends(String text, int end) {
        return end == text.length()
                || !(Character.isUnicodeIdentifierPart(text.charAt(end)) || text.charAt(end) == '.');
    }

    private static Optional<Found> prefixed(String text, int begin) {
        Matcher number = PREFIXED.matcher(text).region(begin, text.length());
        if (!number.lookingAt() || number.end() - begin > MAX_LENGTH) {
            return Optional.empty();
        }
        int radix = switch (text.charAt(begin + 1)) {
            case 'x', 'X' -> 16;
            case 'o', 'O' -> 8;
            default -> 2;
        };
        return Optional.of(new Found(number.group().substring(2).replace("_", ""), radix, number.end()));
    }

    private static Optional<Found> decimal(String text, int begin) {
        Matcher number = DECIMAL.matcher(text).region(begin, text.length());
        if (!number.lookingAt()) {
            return Optional.empty();
        }
        String digits = number.group().replace("_", "");
        boolean fraction = !digits.matches("\\d+");
        // Python rejects 0755 but accepts 00, and limits integer literals to 4300 digits.
        boolean octalLooking = !fraction && digits.matches("0++\\d+");
        return octalLooking || digits.length() > MAX_LENGTH
                ? Optional.empty()
                : Optional.of(new Found(digits, fraction ? 0 : 10, number.end()));
    }
}
