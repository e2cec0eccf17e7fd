package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.StoredValues;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.Reversal.Line;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** Shows how the files that block an undo, or that it overwrites, have been edited since the run. */
final class ContentDifferences {
    /** Prints a small text file, unless it is private or holds a private key. */
    private static final String READ = ShellResource.PRIVACY + """
        ! is_private "$1" || exit
        [ -f "$1" ] && [ ! -L "$1" ] && [ "$(stat -c %s -- "$1")" -le 262144 ] || exit
        [ ! -s "$1" ] || grep -qI '' -- "$1" || exit
        ! grep -q 'PRIVATE KEY-----' -- "$1" && cat -- "$1"
        """;

    private ContentDifferences() {}

    static List<Line> of(SubjectDecisions subjects, SubjectQuery.Access access) throws Failure, InterruptedException {
        List<Line> lines = new ArrayList<>();
        for (SubjectHistory history : subjects.histories()) {
            Optional<Value> written = written(history);
            if (written.isEmpty() || subjects.of(history.subject()).reason() != Decision.Reason.CHANGED) {
                continue;
            }
            Entry last = history.changes().getLast();
            String path = history.subject().text();
            ScriptResult file = access.to(last).run(SubjectQuery.script(READ, List.of(path), new LinkedHashMap<>()));
            Act.Difference difference = new Act.Difference(written.get(), new Value.Text(file.out()));
            if (file.ok() && !difference.before().equals(difference.after())) {
                Act shown = new Act(
                        Act.Kind.CHECK, path, "edited since the run", Optional.of(difference), false, List.of());
                lines.add(Line.acts(last, List.of(shown)));
            }
        }
        return lines;
    }

    /** Returns the text that the run has written last, if the journal has it and no change has kept it secret. */
    private static Optional<Value> written(SubjectHistory history) {
        boolean secret = history.changes().stream().anyMatch(change -> UndoInspection.deletesSecret(change.undo()))
                || history.acts().stream().anyMatch(HiddenContent::hidesFile);
        return history.acts().reversed().stream()
                .filter(act -> !secret && history.subject() instanceof Subject.FilePath && Drift.replacesContent(act))
                .findFirst()
                .flatMap(Act::difference)
                .map(Act.Difference::after)
                .filter(text -> text instanceof Value.Text && !StoredValues.isIncomplete(text));
    }
}
