package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subject.FilePath;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.engine.undo.Decision.Action;
import dev.rappel.engine.undo.Decision.Reason;
import dev.rappel.engine.undo.Reversal.Line;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/** The lines of a reversal that are no acts: what stays, what blocks it, and what could not be checked. */
final class ReversalNotes {
    private final List<Line> lines = new ArrayList<>();
    private final SequencedMap<String, String> kept = new LinkedHashMap<>();

    private final Set<String> excluded = new HashSet<>();

    List<Line> lines() {
        return lines;
    }

    /** Returns why each subject stays, by its text. */
    SequencedMap<String, String> kept() {
        return kept;
    }

    void add(Line line) {
        lines.add(line);
    }

    void note(Entry change, String text) {
        lines.add(Line.note(change, text));
    }

    void block(Entry change, String why, String help) {
        lines.add(Line.blocked(change, why, help));
    }

    void keep(Entry change, Subject subject, String why) {
        if (kept.putIfAbsent(subject.text(), why) == null) {
            note(change, "stays: " + subject.text() + " " + why);
        }
    }

    /** Like {@link #keep}, for a subject that stays because of {@code --skip}, or only because another one stays. */
    void exclude(Entry change, Subject subject, String why) {
        if (!kept.containsKey(subject.text())) {
            excluded.add(subject.text());
        }
        keep(change, subject, why);
    }

    Set<String> excluded() {
        return excluded;
    }

    static String skipOption(Subject subject) {
        return "--skip " + ShellWords.join(List.of(subject.text()));
    }

    /** @param loadsService whether the reversal starts, restarts or reloads a service on the machine */
    void explain(MachineStates states, ReversalMode mode, SubjectDecisions subjects, boolean loadsService) {
        for (SubjectHistory history : subjects.histories()) {
            Entry last = history.changes().getLast();
            if (last.isInEffect()) {
                explain(last, history, subjects, loadsService);
            }
        }
        for (FilePath secret : subjects.secretsLostFromTrees()) {
            giveUp(
                    states.changes().getFirst(),
                    secret,
                    loadsService && !mode.options().skips(secret));
        }
    }

    private void explain(Entry change, SubjectHistory history, SubjectDecisions subjects, boolean loadsService) {
        Subject subject = history.subject();
        Decision decision = subjects.of(subject);
        String sentence = subject.text() + " " + decision.why();
        String skip = "add " + skipOption(subject) + " to leave it as it is";
        switch (decision.action()) {
            case CONFLICT ->
                block(
                        change,
                        sentence,
                        skip + ", or --overwrite " + ShellWords.join(List.of(subject.text()))
                                + " to save and revert it");
            case OBSTACLE -> block(change, sentence, skip);
            case GIVE_UP -> giveUp(change, subject, loadsService && subject instanceof FilePath);
            case KEEP -> keep(change, subject, decision.why());
            case SKIP -> exclude(change, subject, decision.why());
            case OVERWRITE -> note(change, sentence + "; " + overwriteEffect(decision));
            case REVERT -> {
                if (isNewHome(history)) {
                    note(change, subject.text() + " stays if it holds more than the run has put there");
                } else if (decision.reason() != Reason.NONE) {
                    note(change, sentence);
                }
            }
            case NOTHING -> {}
        }
        if (decision.action() == Action.REVERT) {
            subjects.unpackedWithOtherContent(history)
                    .forEach(path -> keep(change, path, new Decision(Action.KEEP, Reason.GAINED_CONTENT).why()));
        }
    }

    private static String overwriteEffect(Decision decision) {
        return decision.reason() == Reason.NEEDED_BY_LINK || decision.reason() == Reason.TARGET_GONE
                ? "it is reverted all the same"
                : "it is saved before it is reverted";
    }

    /** A service that loads the old half of a pair, such as a certificate beside a new key, fails to start. */
    private void giveUp(Entry change, Subject secret, boolean isLoaded) {
        String why = new Decision(Action.GIVE_UP, Reason.SECRET_DELETED).why();
        if (isLoaded) {
            block(
                    change,
                    secret.text() + " " + why + "; a service would load it together with the reverted files",
                    "add " + skipOption(secret)
                            + " to leave it as it is, and skip what must match it too, such as the certificate of a key");
        } else {
            keep(change, secret, why);
        }
    }

    /** The undo step of a new user compares the home directory with its skeleton, once the later changes are reverted. */
    private static boolean isNewHome(SubjectHistory history) {
        return history.isTree()
                && Subjects.of(history.changes().getLast()).stream().anyMatch(Subject.User.class::isInstance);
    }
}
