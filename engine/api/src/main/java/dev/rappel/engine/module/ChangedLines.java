package dev.rappel.engine.module;

import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.UnifiedDiff;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;

/** The size of a diff. */
public record ChangedLines(int added, int removed) {
    /** Returns empty unless both sides are known, which a secret that was read from a journal is not. */
    static Optional<ChangedLines> of(Act.Difference difference) {
        if (!(SecretTexts.reveal(difference.before()) instanceof Value.Text(String before))
                || !(SecretTexts.reveal(difference.after()) instanceof Value.Text(String after))) {
            return Optional.empty();
        }
        // With equal ends, the diff has no remark about the last line.
        List<String> diff = UnifiedDiff.of(terminated(before), terminated(after));
        return Optional.of(new ChangedLines(count(diff, "+"), count(diff, "-")));
    }

    private static String terminated(String text) {
        return text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
    }

    private static int count(List<String> diff, String sign) {
        return (int) diff.stream().filter(line -> line.startsWith(sign)).count();
    }

    public String describe() {
        return QuantityText.count(added, "line") + " added, " + removed + " removed";
    }
}
