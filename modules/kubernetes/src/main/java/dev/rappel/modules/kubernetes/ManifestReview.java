package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.kubelet.ManifestDirectory;
import dev.rappel.modules.kubelet.PodDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Judges the manifests that an act writes. The kubelet must be able to read each one, and run its pod from it; a new file
 * must not take the place of a pod's manifest. A removal is always allowed.
 */
final class ManifestReview {

    private static final NoteKind MAY_BE_REFUSED = new NoteKind("manifest-may-be-refused");
    private static final NoteKind CONTENT_UNKNOWN = new NoteKind("manifest-content-unknown");

    private ManifestReview() {}

    static StartReview of(HostAccess host, UpcomingStart start) throws Failure, InterruptedException {
        List<FileChange> changes = changes(List.of(start.change()));
        // A rollback returns to a state that the host has had.
        if (start.purpose() == ServiceMember.Purpose.ROLLBACK
                || changes.stream().noneMatch(ManifestEdits::isCandidate)) {
            return StartReview.NONE;
        }
        // The run repeats the review, and then knows what an earlier command has done to the directory.
        boolean certain = start.before().stream().noneMatch(ManifestReview::mayChangeAnyFile);
        StaticPods pods = StaticPods.query(host).after(changes(start.before()));
        StaticPods after = pods.after(changes);
        List<GuardVerdict.Denied> denials = new ArrayList<>();
        List<Note> notes = new ArrayList<>();
        for (FileChange change : changes) {
            for (PodManifest written : pods.writtenBy(change)) {
                Optional<GuardVerdict.Denied> denial =
                        denial(written, pods.directoryOf(written.path()), after.directoryOf(written.path()));
                if (certain) {
                    denial.ifPresent(denials::add);
                } else {
                    denial.ifPresent(
                            found -> notes.add(MAY_BE_REFUSED.of("unless a task changes this first, " + found.why())));
                }
                if (written.definition() instanceof PodDefinition.Unknown
                        && start.purpose() == ServiceMember.Purpose.PLAN) {
                    notes.add(CONTENT_UNKNOWN.of(
                            "the new content of " + written.path().text()
                                    + " is unknown, so it is checked only after the kubelet has read it"));
                }
            }
        }
        return new StartReview(denials, Notices.of(notes), List.of());
    }

    private static boolean mayChangeAnyFile(PendingChange change) {
        return !change.predictable()
                && (change.acts().isEmpty()
                        || change.acts().stream()
                                .flatMap(act -> act.effects(CommandOutline.class))
                                .anyMatch(CommandOutline::edits));
    }

    private static List<FileChange> changes(List<PendingChange> pending) {
        return pending.stream()
                .flatMap(change -> change.acts().stream())
                .flatMap(act -> FileChange.of(act).stream())
                .toList();
    }

    /** Returns what is wrong with a file that makes the difference between two states of its directory. */
    static Optional<GuardVerdict.Denied> denial(
            PodManifest written, ManifestDirectory before, ManifestDirectory after) {
        HostPath file = written.path();
        PodDefinition previous = before.files().get(file.name());
        return switch (after.outcome(file.name())) {
            case ManifestDirectory.Unknown _ -> Optional.empty();
            case ManifestDirectory.Skipped(String why) -> {
                // A README is no manifest, and one that is broken already may need several tasks to be repaired.
                boolean breaks = previous instanceof PodDefinition.Valid || (previous == null && written.isPod());
                yield breaks
                        ? denied(
                                "the kubelet cannot use " + file.text() + " as a manifest, and runs no pod from it: "
                                        + why,
                                "correct the task; `rappel plan --diff` shows the file's new content")
                        : Optional.empty();
            }
            case ManifestDirectory.Overridden(String winner) ->
                denied(
                        file.text() + " has no effect: the kubelet runs that pod from the manifest "
                                + file.parent().in(winner).text(),
                        "remove one of the two in an earlier task; a copy that is to stay needs a name that begins with a dot");
            case ManifestDirectory.Runs _ -> {
                List<String> displaced = after.duplicatesOf(file.name());
                yield previous == null && !displaced.isEmpty()
                        ? denied(
                                "the kubelet runs the pod from " + file.text() + " instead of its manifest "
                                        + file.parent().in(displaced.getLast()).text(),
                                "give a copy a name that begins with a dot, or put it elsewhere; to rename a manifest, remove the old one first")
                        : Optional.empty();
            }
        };
    }

    private static Optional<GuardVerdict.Denied> denied(String why, String help) {
        return Optional.of(new GuardVerdict.Denied(why, help, ModuleCall.nothing()));
    }
}
