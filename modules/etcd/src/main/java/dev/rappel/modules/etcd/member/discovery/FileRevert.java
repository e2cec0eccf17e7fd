package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.access.probe.ProbeScripts;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Builds the undo steps for one changed file, so that they destroy nothing and report what they find.
 *
 * @param before the file's SHA-256 before the change, or {@link #ABSENT}
 * @param after its SHA-256 after the change, {@link #ABSENT}, or the absolute path of a file with that content
 * @param backup the path from which the file is restored; empty if the undo steps carry its content
 */
public record FileRevert(String path, String before, String after, String backup) {
    /** The digest of a file that does not exist. */
    public static final String ABSENT = "-";

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String FUNCTIONS = MemberDiscovery.text("file-revert.sh");

    /** Returns the revert of a generated file, which is absent while its text is empty. */
    public static FileRevert ofGenerated(String path, String before, String after) {
        return new FileRevert(
                path, before.isEmpty() ? ABSENT : digest(before), after.isEmpty() ? ABSENT : digest(after), "");
    }

    public static String digest(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a step that fails if the backup is needed, and is missing or has changed. */
    public Step requireBackup() {
        return new Step.Run(Script.of(FUNCTIONS + "require_backup \"$@\"\n", TIMEOUT, parameters(Stream.empty())));
    }

    /** Returns a step that saves the file if it was modified since the change, and fails if its backup is gone. */
    public Step preserve() {
        return new Step.Run(Script.of(FUNCTIONS + "preserve \"$@\"\n", TIMEOUT, parameters(Stream.empty())));
    }

    /**
     * Like {@link #preserve}, followed by the script that restores or removes the file. That is skipped for a new file
     * that was modified, and for an unchanged file without a backup.
     */
    public Step preserving(Step restore) {
        Script script = ((Step.Run) restore).script();
        return new Step.Run(Script.of(
                FUNCTIONS + "preserve \"$@\"\nshift 4\n" + script.text(),
                TIMEOUT,
                parameters(script.parameters().stream())));
    }

    public Step inspection() {
        return inspection("inspect \"$@\"\n", path);
    }

    /** Returns the inspection for the draft of a static pod manifest, which replaces the manifest at the next start. */
    Step manifestInspection(String manifest) {
        return inspection(ProbeScripts.MANIFEST_FUNCTIONS + MemberDiscovery.text("inspect-manifest.sh"), manifest);
    }

    private Step inspection(String script, String subject) {
        return UndoInspection.step(
                Script.of(FUNCTIONS + script, TIMEOUT, parameters(Stream.of(new Value.Text(subject)))));
    }

    private Value[] parameters(Stream<Value> more) {
        return Stream.concat(Stream.of(path, before, after, backup).map(Value.Text::new), more)
                .toArray(Value[]::new);
    }
}
