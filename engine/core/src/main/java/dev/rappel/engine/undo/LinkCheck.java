package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subject.FilePath;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.UndoForecast.Kind;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.Decision.Action;
import dev.rappel.engine.undo.Decision.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the links that resolve now, and would not after a reversal. It looks at those that a later run has set, and at
 * those in the directories of the run's paths and above them. The host resolves each as if the reversal had happened.
 */
final class LinkCheck {
    private static final String SCRIPT = ShellResource.compact(LinkCheck.class, "links.sh");

    /** The directory in which systemctl creates and removes the aliases of units. */
    private static final FilePath UNIT_DIRECTORY = new FilePath("/etc/systemd/system");

    private final MachineStates states;
    private final ReversalMode mode;
    private final SubjectDecisions subjects;

    /** The subject whose reversal alters each path. */
    private final Map<FilePath, SubjectHistory> causes = new HashMap<>();

    private final SequencedSet<FilePath> removed = new LinkedHashSet<>();

    /** New directories that stay, or may, without what the run has put there. A link to one is of no use any more. */
    private final SequencedSet<FilePath> emptied = new LinkedHashSet<>();

    private final SequencedSet<FilePath> restored = new LinkedHashSet<>();
    private final SequencedMap<FilePath, String> retargeted = new LinkedHashMap<>();

    LinkCheck(MachineStates states, ReversalMode mode, SubjectDecisions subjects) {
        this.states = states;
        this.mode = mode;
        this.subjects = subjects;
        List<SubjectHistory> reverted = subjects.histories().stream()
                .filter(history -> history.subject() instanceof FilePath
                        && !history.pending().isEmpty())
                .filter(history -> !(subjects.isAlteredLink(history)
                        && subjects.of(history.subject()).action() == Action.REVERT))
                .filter(history -> subjects.mayRevert(history.subject())
                        || subjects.of(history.subject()).reason() == Reason.GAINED_CONTENT)
                .toList();
        Set<FilePath> losingEntries = reverted.stream()
                .flatMap(history ->
                        Stream.concat(Stream.of((FilePath) history.subject()), history.forecastPaths(Kind.REMOVES)))
                .flatMap(FilePath::ancestors)
                .collect(Collectors.toSet());
        reverted.forEach(history -> predict(history, (FilePath) history.subject(), losingEntries));
    }

    private void predict(SubjectHistory history, FilePath path, Set<FilePath> losingEntries) {
        causes.put(path, history);
        Optional<String> target = history.forecast(history.changes().getFirst(), Kind.LINKS_TO).stream()
                .findFirst();
        if (target.isPresent()) {
            retargeted.put(path, target.get());
        } else if (history.wasRemoved()) {
            restored.add(path);
        } else if (history.isNew() && subjects.of(path).action() != Action.KEEP) {
            removed.add(path);
        } else if (history.isNew() && losingEntries.contains(path)) {
            emptied.add(path);
        }
        history.forecastPaths(Kind.REMOVES).forEach(entry -> {
            causes.putIfAbsent(entry, history);
            removed.add(entry);
        });
        history.forecastPaths(Kind.REMOVES_IF_EMPTY)
                .filter(_ -> removed.contains(path) || emptied.contains(path))
                .forEach(parent -> {
                    causes.putIfAbsent(parent, history);
                    emptied.add(parent);
                });
    }

    List<Violation> violations(SubjectQuery.Access access) throws Failure, InterruptedException {
        if (removed.isEmpty() && emptied.isEmpty() && retargeted.isEmpty()) {
            return List.of();
        }
        List<String> lines = SubjectQuery.run(access.to(states.privilegedChange()), SCRIPT, parameters())
                .out()
                .lines()
                .toList();
        List<Violation> violations = new ArrayList<>();
        for (int i = 0; i + 1 < lines.size(); i += 2) {
            FilePath link = new FilePath(lines.get(i));
            SubjectHistory cause = causes.get(new FilePath(lines.get(i + 1)));
            if (cause != null && staysInPlace(link, cause)) {
                violations.add(violation(link, cause.subject()));
            }
        }
        return Collections.unmodifiableList(violations);
    }

    private List<String> parameters() {
        Stream<FilePath> directories = subjects.histories().stream()
                .flatMap(history -> history.subject() instanceof FilePath path
                        ? Stream.concat(Stream.of(path).filter(_ -> history.isTree()), path.ancestors())
                        : Stream.empty());
        Stream<String> laterLinks = mode.options().later().stream()
                .filter(later -> later.on().equals(states.on()))
                .map(later -> Subject.parse(later.subject()))
                .filter(FilePath.class::isInstance)
                .map(Subject::text);
        return Stream.of(
                        removed.stream()
                                .filter(path -> !isInside(path, removed))
                                .map(path -> "-" + path.text()),
                        emptied.stream().map(path -> "~" + path.text()),
                        restored.stream().map(path -> "+" + path.text()),
                        retargeted.entrySet().stream()
                                .flatMap(link -> Stream.of("=" + link.getKey().text(), link.getValue())),
                        directories.distinct().map(path -> "d" + path.text()),
                        laterLinks.map("l"::concat))
                .flatMap(part -> part)
                .toList();
    }

    private static boolean isInside(FilePath path, Set<FilePath> directories) {
        return path.ancestors().anyMatch(directories::contains);
    }

    /** Whether the reversal leaves a link, and the operator has not given it up. */
    private boolean staysInPlace(FilePath link, SubjectHistory cause) {
        boolean isAlias = UNIT_DIRECTORY.contains(link)
                && cause.subject() instanceof FilePath file
                && subjects.mayRevert(new Subject.Unit(file.name()));
        boolean goes = removed.contains(link)
                || restored.contains(link)
                || isInside(link, removed)
                || isInside(link, restored);
        return !isAlias
                && !goes
                && (link.equals(cause.subject()) || !mode.options().overwrites(link));
    }

    private Violation violation(FilePath link, Subject cause) {
        return link.equals(cause)
                ? new Violation(cause, Reason.TARGET_GONE, retargeted.getOrDefault(link, ""))
                : new Violation(
                        cause,
                        Reason.NEEDED_BY_LINK,
                        link.text()
                                + mode.laterRun(states.on(), link)
                                        .map(run -> ", which run " + run + " has set")
                                        .orElse(""));
    }
}
