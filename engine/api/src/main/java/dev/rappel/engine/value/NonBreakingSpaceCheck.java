package dev.rappel.engine.value;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects a non-breaking or other Unicode space after a key's colon, common in text pasted from a
 * web page. YAML does not treat it as whitespace.
 */
final class NonBreakingSpaceCheck {
    private static final Pattern AFTER_COLON = Pattern.compile("[A-Za-z_][A-Za-z0-9_.-]*+:([\\p{Zs}&&[^ ]])(?s:.*)");

    private NonBreakingSpaceCheck() {}

    /** Returns a warning if the text looks like a key and a value separated by a colon and a non-ASCII space. */
    static Optional<Diagnostic> afterColon(SourceSpan text) {
        Matcher key = AFTER_COLON.matcher(text.text());
        if (!key.matches()) {
            return Optional.empty();
        }
        String code = String.format(Locale.ROOT, "U+%04X", (int) key.group(1).charAt(0));
        return Optional.of(Diagnostic.warning(
                        YamlErrorCode.NO_SPACE_AFTER_COLON,
                        "the character after this `:` is not an ASCII space",
                        text.part(key.start(1) - 1, key.end(1)))
                .label(code + " looks like a space")
                .note("YAML does not treat this character as whitespace, so the key and value are read as one string")
                .help("replace it with a space, or quote the string if this is intended"));
    }
}
