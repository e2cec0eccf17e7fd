package dev.rappel.engine.event;

import dev.rappel.engine.text.syntax.ShellWords;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * How a run came about, for a change ticket.
 *
 * @param command the arguments as they were typed; empty for the run of a fleet's cluster, and in older journals
 * @param editedFiles the input files that differ from those of the run that it resumes
 */
public record RunOrigin(List<String> command, Optional<PlanFileId> savedPlan, List<String> editedFiles) {
    public static final RunOrigin UNKNOWN = new RunOrigin(List.of(), Optional.empty(), List.of());

    public RunOrigin {
        command = List.copyOf(command);
        editedFiles = List.copyOf(editedFiles);
    }

    /** @param sha256 that of the file */
    public record PlanFileId(String file, String id, String sha256) {}

    /** Returns what is known, by its label. */
    public SequencedMap<String, String> describe() {
        SequencedMap<String, String> lines = new LinkedHashMap<>();
        if (!command.isEmpty()) {
            lines.put("typed", "rappel " + ShellWords.join(command));
        }
        savedPlan.ifPresent(plan ->
                lines.put("saved plan", "%s (%s, SHA-256 %s)".formatted(plan.file(), plan.id(), plan.sha256())));
        if (!editedFiles.isEmpty()) {
            lines.put("edited before the resume", String.join(", ", editedFiles));
        }
        return lines;
    }
}
