package dev.rappel.modules.file.ansible;

import dev.rappel.engine.value.FileMode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An octal or symbolic mode. Unlike a {@link FileMode}, it may depend on the current mode, as {@code g+w} does. */
public record ModeExpression(String written) {
    private static final Pattern OCTAL = Pattern.compile("(?:0o)?0*([0-7]{1,4})");
    private static final Pattern CLAUSE = Pattern.compile("(a|[ugo]*)((?:[-+=][rwxXstugo]*)*)");
    private static final Pattern OPERATION = Pattern.compile("([-+=])([^-+=]*)");

    /** The classes of users, in the order of their bits from the lowest. */
    private static final String CLASSES = "ogu";

    public ModeExpression {
        if (!OCTAL.matcher(written).matches()
                && !Stream.of(written.split(",", -1)).allMatch(CLAUSE.asMatchPredicate())) {
            throw new IllegalArgumentException(
                    "`" + written + "` is not a mode; write it like `\"0644\"` or `u=rwX,g=rX,o=`");
        }
    }

    static ModeExpression of(int bits) {
        return new ModeExpression(FileMode.octal(bits));
    }

    /** Returns the new permission bits of an entry. */
    public int apply(int before, boolean directory, int umask) {
        Matcher octal = OCTAL.matcher(written);
        if (octal.matches()) {
            return Integer.parseInt(octal.group(1), 8);
        }
        int bits = before;
        for (String clause : written.split(",", -1)) {
            String who = clause.split("[-+=]", -1)[0];
            String classes = who.isEmpty() || who.equals("a") ? "ugo" : who;
            Matcher operation = OPERATION.matcher(clause);
            while (operation.find()) {
                for (int i = 0; i < classes.length(); i++) {
                    int index = CLASSES.indexOf(classes.charAt(i));
                    int named = named(operation.group(2), index, bits, directory, who.isEmpty() ? umask : 0);
                    bits = switch (operation.group(1)) {
                        case "+" -> bits | named;
                        case "-" -> bits & ~named;
                        default -> (bits & ~((7 << (3 * index)) | (01000 << index))) | named;
                    };
                }
            }
        }
        return bits;
    }

    /** Returns the bits that the letters stand for in one class of users. */
    private static int named(String letters, int index, int current, boolean directory, int umask) {
        int shift = 3 * index;
        int bits = 0;
        for (int i = 0; i < letters.length(); i++) {
            char letter = letters.charAt(i);
            bits |= switch (letter) {
                case 'r', 'w', 'x' -> (1 << ("xwr".indexOf(letter) + shift)) & ~umask;
                case 'X' -> directory || (current & 0111) != 0 ? 1 << shift : 0;
                case 's' -> index == 0 ? 0 : 01000 << index;
                case 't' -> index == 0 ? 01000 : 0;
                default -> ((current >> (3 * CLASSES.indexOf(letter))) & 7) << shift;
            };
        }
        return bits;
    }
}
