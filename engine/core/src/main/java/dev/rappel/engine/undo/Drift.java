package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord.Moment;
import dev.rappel.engine.ledger.HostRecord.State;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.PackageChange;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoForecast;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.module.UndoInspection.Status;
import dev.rappel.engine.plan.allowance.Operation;
import dev.rappel.engine.secret.KnownSecrets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds out how the subjects of one machine differ from what the run has written and left. */
final class Drift {
    private static final List<String> PERMISSIONS = List.of("mode", "owner");

    private static final List<String> ATTRIBUTES = States.words("type mode owner content target version account"
            + " uid gid comment home shell password groups members mindays maxdays warndays inactive expiredate");

    /** The attributes whose values are digests that have no text. */
    private static final Set<String> UNSHOWN = Set.of("content", "account", "password");

    private final MachineStates states;
    private final Set<Subject> modified = new HashSet<>();

    /** The paths in each tree that differ from what was unpacked, and that no newer change has written. */
    private final Map<Subject, List<Subject.FilePath>> edited = new HashMap<>();

    /** @param drifted the changes without inspections whose modules find something else than they have written */
    Drift(MachineStates states, Set<Long> drifted, KnownSecrets secrets) {
        this.states = states;
        Set<Subject> newer = new HashSet<>();
        Set<Subject> rewritten = new HashSet<>();
        for (Entry change : states.changes().reversed()) {
            if (change.state().hasReached(Entry.State.RESTORED)) {
                found(change, Status.REVERTED).forEach(newer::add);
            } else if (change.undo() instanceof Undo.Steps) {
                State left = states.at(Moment.AFTER).get(States.inspectionKey(change));
                (drifted.contains(change.id()) ? Subjects.of(change).stream() : found(change, Status.MODIFIED))
                        // A tree may differ because newer changes wrote into it. Its inspection must then print what it
                        // printed right after the run; any other output shows a later edit.
                        .filter(subject -> (left.isKnown() && subject instanceof Subject.Tree && !states.isReverting())
                                ? !left.equals(SubjectQuery.digest(change, states.inspections(change), secrets))
                                : newer.stream()
                                        .noneMatch(other -> UndoInspection.alters(other.text(), subject.text())))
                        .filter(subject -> !isExplained(change, subject, rewritten))
                        .forEach(subject -> modified.add(subject.withoutContents()));
                change.acts().stream()
                        .filter(Drift::replacesContent)
                        .forEach(act -> rewritten.addAll(Subjects.of(act)));
                newer.addAll(Subjects.of(change));
                states.findings(change).forEach(finding -> newer.add(Subject.parse(finding.subject())));
            }
        }
    }

    /** Whether all that differs in a tree are files that newer changes have written, and that are checked as theirs. */
    private boolean isExplained(Entry change, Subject tree, Set<Subject> rewritten) {
        List<Subject.FilePath> differing = states.forecasts(change).stream()
                .filter(forecast -> forecast.kind() == UndoForecast.Kind.DIFFERS
                        && forecast.subject().equals(tree.text()))
                .map(forecast -> new Subject.FilePath(forecast.value()))
                .toList();
        List<Subject.FilePath> others =
                differing.stream().filter(path -> !rewritten.contains(path)).toList();
        edited.computeIfAbsent(tree.withoutContents(), _ -> new ArrayList<>()).addAll(others);
        return !differing.isEmpty() && others.isEmpty();
    }

    /** Returns the files in an unpacked directory that someone else has edited. */
    List<Subject.FilePath> editedIn(Subject directory) {
        return edited.getOrDefault(directory, List.of());
    }

    private Stream<Subject> found(Entry change, Status status) {
        return states.findings(change).stream()
                .filter(finding -> finding.status() == status)
                .map(finding -> Subject.parse(finding.subject()));
    }

    /** Whether a subject differs from what a change has written, and no newer change explains that. */
    boolean isModified(Subject subject) {
        return modified.contains(subject);
    }

    /** Whether a package has another version than its last change has installed. */
    boolean hasOtherVersion(SubjectHistory history) {
        State now = states.now().of(history.subject());
        return !history.isReverting()
                && now.isKnown()
                && history.changes().getLast().hasSucceeded()
                && history.packageChange()
                        .filter(change -> !isAsBefore(now, change.reversed()))
                        .isPresent();
    }

    /** Whether a package is as before a change. Some, such as kernels, have several versions side by side. */
    static boolean isAsBefore(State now, PackageChange change) {
        List<String> versions = States.words(now.get("version"));
        return change.before().isEmpty()
                ? versions.isEmpty() || (versions.size() > 1 && !versions.contains(withoutEpoch(change.after())))
                : versions.contains(withoutEpoch(change.before()));
    }

    private static String withoutEpoch(String version) {
        return version.replaceFirst("^0:", "");
    }

    static boolean replacesContent(Act act) {
        return act.kind() != Act.Kind.CHANGE
                || Operation.of(act) == Operation.OVERWRITE
                || act.details().containsKey("sha256");
    }

    /** Describes each attribute that reverting a subject would touch, and that is not as the run has left it. */
    List<String> differences(SubjectHistory history) {
        State left = states.at(Moment.AFTER).of(history.subject());
        State now = states.now().of(history.subject());
        // A large file is recorded by its size and time, which differ if a later run has written the same content.
        boolean sameContent = history.acts().stream()
                        .skip(Math.max(0, history.acts().size() - 1L))
                        .anyMatch(Drift::replacesContent)
                && history.has(history.changes().getLast(), Status.APPLIED);
        return touched(history).stream()
                .filter(name -> !(sameContent && name.equals("content")))
                .filter(name ->
                        left.attributes().containsKey(name) && now.attributes().containsKey(name))
                .filter(name -> differs(name, left, now))
                .map(name -> describe(name, left, now))
                .toList();
    }

    private List<String> touched(SubjectHistory history) {
        return switch (history.subject()) {
            case Subject.FilePath path ->
                states.at(Moment.AFTER).of(path).get("type").equals("link")
                                || history.acts().stream().anyMatch(Drift::replacesContent)
                        ? ATTRIBUTES
                        : PERMISSIONS;
            case Subject.Group _ when !history.isNew() -> List.of("gid", "account");
            default -> {
                List<List<String>> named = history.changes().stream()
                        .map(change -> history.forecast(change, UndoForecast.Kind.TOUCHES))
                        .toList();
                yield named.contains(List.<String>of())
                        ? ATTRIBUTES
                        : ATTRIBUTES.stream()
                                .filter(name -> named.stream().anyMatch(names -> names.contains(name)))
                                .toList();
            }
        };
    }

    /** Deleting an account cannot lose a membership that has ended, as one does that an earlier undo has reverted. */
    private static boolean differs(String name, State left, State now) {
        return SubjectQuery.LISTS.contains(name)
                ? !Set.copyOf(States.words(left.get(name))).containsAll(States.words(now.get(name)))
                : !left.get(name).equals(now.get(name));
    }

    private static String describe(String name, State left, State now) {
        if (UNSHOWN.contains(name)) {
            return name;
        } else if (!now.attributes().containsKey(SubjectQuery.SHOWN + name)) {
            return "%s %s → %s".formatted(name, orNone(left.get(name)), orNone(now.get(name)));
        }
        String shown = SubjectQuery.SHOWN + name;
        // A released journal has only the digest.
        return left.attributes().containsKey(shown)
                ? "%s %s → %s".formatted(name, orNone(left.get(shown)), orNone(now.get(shown)))
                : name + ", now " + orNone(now.get(shown));
    }

    private static String orNone(String value) {
        return value.isEmpty() ? "(none)" : value;
    }
}
