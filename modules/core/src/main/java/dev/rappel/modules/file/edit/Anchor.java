package dev.rappel.modules.file.edit;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Where new lines are inserted: next to a matching line or, if there is none, at the end of the file. */
public record Anchor(Side side, Predicate<String> matches) {
    public static final Anchor START = new Anchor(Side.START, _ -> false);
    static final Anchor END = new Anchor(Side.AFTER, _ -> false);

    public enum Side {
        START,
        BEFORE,
        AFTER
    }

    /** Reads {@code insertafter}, which may be {@code EOF}, and {@code insertbefore}, which may be {@code BOF}. */
    public static Anchor of(Optional<String> after, Optional<String> before, Function<String, Pattern> compile) {
        if (before.isPresent()) {
            return before.get().equals("BOF")
                    ? START
                    : new Anchor(Side.BEFORE, compile.apply(before.get()).asPredicate());
        }
        String regexp = after.orElse("EOF");
        return regexp.equals("EOF")
                ? END
                : new Anchor(Side.AFTER, compile.apply(regexp).asPredicate());
    }

    /** Like {@link #of}, for the native modules, which accept both keywords in both arguments. */
    static Anchor ofNative(Optional<String> after, Optional<String> before) {
        return switch (after.or(() -> before).orElse("EOF")) {
            case "BOF" -> START;
            case "EOF" -> END;
            default -> of(after, before, regexp -> PythonPattern.of("insertafter", regexp, 0));
        };
    }

    /** Returns the index at which to insert, going by the last matching line. */
    public int index(TextLines lines) {
        return index(lines, lines.find(matches, false));
    }

    /** Returns the index at which to insert, given that of the matching line, or -1. */
    int index(TextLines lines, int matched) {
        if (side == Side.START) {
            return 0;
        }
        if (matched < 0) {
            return lines.count();
        }
        return side == Side.AFTER ? matched + 1 : matched;
    }
}
