package dev.rappel.engine.report;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.MaskedDiff;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;

/** What plans and reports say about the content that an act changes. */
final class DiffText {
    private DiffText() {}

    /** Returns the lines of the diff that may be shown, with secrets masked. */
    static List<String> lines(Act act, KnownSecrets secrets) {
        if (!(HiddenContent.visible(act).orElse(null)
                instanceof Act.Difference(Value.Text(String before), Value.Text(String after)))) {
            return List.of();
        }
        List<String> lines = MaskedDiff.of(before, after, secrets);
        // The line numbers of an excerpt are not those of the file.
        return HiddenContent.hidesFile(act)
                ? lines.stream().filter(line -> !line.startsWith("@@")).toList()
                : lines;
    }

    /** Says why an act's diff is not shown at all. */
    static Optional<String> omission(Act act) {
        if (act.difference().isEmpty() || HiddenContent.visible(act).isPresent()) {
            return Optional.empty();
        }
        if (HiddenContent.scopeOf(act).orElseThrow() == HiddenContent.Scope.BY_REQUEST) {
            return Optional.of("(not shown: `diff: false`)");
        }
        String size = HiddenContent.changedLines(act)
                .map(lines -> lines.describe() + "; ")
                .orElse("");
        return Optional.of("(" + size + "not shown without `diff: true`: other users may not read the file)");
    }
}
