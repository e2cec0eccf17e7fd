package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Budget;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.engine.text.syntax.PythonRegex;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** A regular expression in Python's syntax. Syntax without an exact translation is refused. */
public record Regex(Pattern pattern) {

    public static Regex compile(String source, boolean ignoreCase, boolean multiline) {
        PythonRegex.findUntranslated(source).ifPresent(syntax -> {
            throw JinjaException.unimplemented("`" + syntax + "` in a regular expression");
        });
        int flags = Pattern.UNICODE_CHARACTER_CLASS
                | (ignoreCase ? Pattern.CASE_INSENSITIVE : 0)
                | (multiline || source.matches("(?s)\\(\\?[a-z]*m[a-z]*\\).*") ? Pattern.MULTILINE : 0);
        try {
            return new Regex(PythonRegex.compile(source, flags));
        } catch (PatternSyntaxException e) {
            throw JinjaException.badValue("invalid regular expression: " + e.getDescription());
        }
    }

    /** Runs an action on a matcher that charges the budget for every character it reads. */
    public <T> T apply(String text, Budget budget, Function<Matcher, T> action) {
        try {
            return action.apply(PythonRegex.meteredMatcher(pattern, text, () -> budget.spend(1)));
        } catch (IllegalArgumentException invalidReference) {
            throw JinjaException.badValue("an argument " + invalidReference.getMessage());
        } catch (StackOverflowError _) {
            throw JinjaException.unsupported("this regular expression on such a long text");
        }
    }
}
