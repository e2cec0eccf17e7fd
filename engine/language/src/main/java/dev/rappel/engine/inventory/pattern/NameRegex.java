package dev.rappel.engine.inventory.pattern;

import dev.rappel.engine.text.syntax.PythonRegex;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A regular expression in Python syntax. Like {@code re.match}, it is anchored at the start of a
 * name but not at the end.
 */
final class NameRegex {
    /**
     * The number of steps after which matching is aborted. Host names are short, so a reasonable expression needs far
     * fewer.
     */
    private static final int MAX_STEPS = 2_000_000;

    /** Thrown when matching a name exceeds the step limit or overflows the stack. */
    static final class TooSlow extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooSlow() {
            super(null, null, false, false);
        }
    }

    private final Pattern pattern;

    private NameRegex(Pattern pattern) {
        this.pattern = pattern;
    }

    /** @throws PatternSyntaxException if the expression is invalid */
    static NameRegex of(String python) {
        return new NameRegex(PythonRegex.compile(python, Pattern.UNICODE_CHARACTER_CLASS));
    }

    boolean matches(String name) {
        AtomicInteger steps = new AtomicInteger();
        Runnable countStep = () -> {
            if (steps.incrementAndGet() > MAX_STEPS) {
                throw new TooSlow();
            }
        };
        try {
            return PythonRegex.meteredMatcher(pattern, name, countStep).lookingAt();
        } catch (StackOverflowError e) {
            throw new TooSlow();
        }
    }
}
