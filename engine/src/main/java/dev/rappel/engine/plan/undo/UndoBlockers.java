package dev.rappel.engine.plan.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.module.UndoInspection.Finding;
import dev.rappel.engine.module.UndoInspection.Status;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds what prevents an {@code undo} of a host's changes, without modifying the host. */
public final class UndoBlockers {
    /** Connects to the host that a change was made on. */
    @FunctionalInterface
    public interface Access {
        HostAccess to(Entry entry) throws Failure, InterruptedException;
    }

    private final Access access;
    private final Function<Entry, Optional<CallResolution.Ready<?, ?>>> calls;

    /** The subjects of the changes that will have been reverted by the time the current one is, by host. */
    private final Map<String, Set<String>> newer = new HashMap<>();

    private UndoBlockers(Access access, Function<Entry, Optional<CallResolution.Ready<?, ?>>> calls) {
        this.access = access;
        this.calls = calls;
    }

    /** @param entries the changes, oldest first */
    public static Map<Entry, PlannedOutcome.Blocked> find(
            List<Entry> entries, Access access, Function<Entry, Optional<CallResolution.Ready<?, ?>>> calls)
            throws Failure, InterruptedException {
        UndoBlockers finder = new UndoBlockers(access, calls);
        Map<Entry, PlannedOutcome.Blocked> blockers = new LinkedHashMap<>();
        for (Entry entry : entries.reversed()) {
            if (entry.state().hasReached(Entry.State.RESTORED)) {
                finder.coverRestored(entry);
            } else if (entry.undo() instanceof Undo.Steps) {
                finder.check(entry, entries).ifPresent(blocker -> blockers.put(entry, blocker));
            }
        }
        return blockers;
    }

    /** What a killed undo has restored is not a later modification, even if it differs from what an older change wrote. */
    private void coverRestored(Entry entry) throws Failure, InterruptedException {
        for (Step inspection : entry.inspections()) {
            subjects(UndoInspection.findings(StepRunner.run(access.to(entry), inspection)), Status.REVERTED)
                    .forEach(newer.computeIfAbsent(entry.on(), _ -> new HashSet<>())::add);
        }
    }

    private Optional<PlannedOutcome.Blocked> check(Entry entry, List<Entry> all) throws Failure, InterruptedException {
        Optional<String> unrecorded = entry.invocation().has(Invocation.Trait.UNCHECKED_UNDO)
                        && !entry.undoSteps().isEmpty()
                ? Optional.of("an older version of rappel made this change, and kept no backups for `undo`")
                : RollbackScope.whyUnrecorded(entry, all);
        if (unrecorded.isPresent()) {
            return blocked(entry, unrecorded.get(), "revert this change with a playbook");
        }
        Set<String> covered = newer.computeIfAbsent(entry.on(), _ -> new HashSet<>());
        List<Finding> findings = new ArrayList<>();
        for (Step inspection : entry.inspections()) {
            ScriptResult reply = StepRunner.run(access.to(entry), inspection);
            if (!reply.ok()) {
                return blocked(
                        entry,
                        "cannot inspect the change: "
                                + StepRunner.failure("", reply).why(),
                        "");
            }
            findings.addAll(UndoInspection.findings(reply));
        }
        List<String> subjects = entry.acts().stream().map(Act::subject).toList();
        List<String> modified = (entry.inspections().isEmpty() && hasDrifted(entry)
                        ? subjects.stream()
                        : subjects(findings, Status.MODIFIED))
                .filter(subject -> covered.stream().noneMatch(other -> UndoInspection.alters(other, subject)))
                .toList();
        covered.addAll(subjects);
        findings.forEach(finding -> covered.add(finding.subject()));
        List<String> lost = subjects(findings, Status.NO_BACKUP).toList();
        if (!lost.isEmpty()) {
            return blocked(
                    entry,
                    "the backup of " + String.join(", ", lost) + " is missing",
                    "revert this change with a playbook, or exclude the host with -l");
        }
        return modified.isEmpty()
                ? Optional.empty()
                : blocked(
                        entry,
                        String.join(", ", modified) + " has changed since the run",
                        "undo the later run first, or exclude the host with -l");
    }

    private static Stream<String> subjects(List<Finding> findings, Status status) {
        return findings.stream().filter(finding -> finding.status() == status).map(Finding::subject);
    }

    /** Whether the module of a finished change without inspections finds that its result is no longer in place. */
    private boolean hasDrifted(Entry entry) throws Failure, InterruptedException {
        if (entry.state() != Entry.State.DONE || entry.controlsService()) {
            return false;
        }
        Optional<CallResolution.Ready<?, ?>> call = calls.apply(entry);
        return call.isPresent()
                && !HostObserver.stillNeeded(call.get(), entry, () -> access.to(entry))
                        .isEmpty();
    }

    private static Optional<PlannedOutcome.Blocked> blocked(Entry entry, String why, String help) {
        return Optional.of(new PlannedOutcome.Blocked(entry.place().title(), why, help));
    }
}
