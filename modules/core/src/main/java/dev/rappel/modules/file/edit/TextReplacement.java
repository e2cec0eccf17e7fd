package dev.rappel.modules.file.edit;

import dev.rappel.engine.text.syntax.Substitution;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The edit that {@code replace} makes.
 *
 * @param after an expression that precedes the section to edit; empty for the start of the text
 * @param before an expression that follows it; empty for the end of the text
 */
public record TextReplacement(String regexp, String replacement, String after, String before) {
    private static final String SECTION = "subsection";

    public TextReplacement {
        new Substitution(compile("regexp", regexp, Pattern.MULTILINE), replacement).check("replace");
        var _ = compile("after", after, Pattern.DOTALL);
        var _ = compile("before", before, Pattern.DOTALL);
    }

    private static Pattern compile(String argument, String written, int flags) {
        return PythonPattern.exact(argument, written, flags | Pattern.UNICODE_CHARACTER_CLASS);
    }

    /** Returns the expression that selects the section, in Python's syntax. */
    public String sectionPattern() {
        return after + "(?P<" + SECTION + ">" + (after.isEmpty() || before.isEmpty() ? ".*" : ".*?") + ")" + before;
    }

    /** Returns the edited text; empty if the text has no such section. */
    public Optional<Substitution.Result> apply(String text) {
        // Without the anchor, a `before` that does not match would take quadratic time.
        Matcher section = compile("after", (after.isEmpty() ? "\\A" : "") + sectionPattern(), Pattern.DOTALL)
                .matcher(text);
        if (!section.find() || section.group(SECTION) == null) {
            return Optional.empty();
        }
        Substitution.Result edited = new Substitution(compile("regexp", regexp, Pattern.MULTILINE), replacement)
                .apply(section.group(SECTION));
        return Optional.of(new Substitution.Result(
                text.substring(0, section.start(SECTION)) + edited.text() + text.substring(section.end(SECTION)),
                edited.count()));
    }
}
