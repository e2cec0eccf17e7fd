package dev.rappel.modules.file.path;

import dev.rappel.engine.host.BackupIndex;
import dev.rappel.engine.host.ChangeId;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.value.Value;
import java.time.Duration;

/**
 * The backups that changes make on a host.
 *
 * <p>Backups are not stored in the path's own directory, because programs that read every file in a directory
 * (logrotate, p11-kit, readers of {@code authorized_keys.d}) would load them. They stay on the same file system, so a
 * rename moves them atomically with their owner, mode and SELinux label. The backup directory is private: {@code
 * /var/lib/rappel/backup} if that is on the path's file system, and otherwise {@code .rappel-backup} at the top of
 * that file system, or in the highest directory that the task's user can write to.
 *
 * <p>Within it, the backup of {@code /etc/NAME} is {@code etc/.NAME.rappel-before-ID}, with the {@link ChangeId}. Notes
 * about the change have the same name plus a suffix. A version that an undo preserves is {@code saved/ID/etc/NAME}.
 */
public final class BackupScripts {
    /** The shell functions that locate and check backups. */
    public static final String FUNCTIONS = load("backup-store.sh");

    /** {@link #FUNCTIONS}, and those that delete backups and flush what a script has changed. */
    public static final String WRITING_FUNCTIONS = FUNCTIONS + ShellResource.DURABLE + load("discard.sh");

    /** The shell function {@code report STATUS SUBJECT}. */
    public static final String REPORT = load("report.sh");

    /** The shell functions of an inspection: {@code report}, and {@code forecast KIND SUBJECT VALUE}. */
    public static final String INSPECTION_FUNCTIONS = REPORT + load("forecast.sh");

    /** {@link #WRITING_FUNCTIONS}, {@link #REPORT} and {@code preserve PATH}. */
    public static final String UNDO_FUNCTIONS = WRITING_FUNCTIONS + REPORT + load("save.sh");

    /** Notes the hash of the staged file $1 as the new content of $2, for content that is unknown in advance. */
    public static final String NOTE_WRITTEN = "(\n" + WRITING_FUNCTIONS + load("note-written.sh") + ") || exit\n";

    /** Notes the creation time of the file $1, which is being copied to $6. */
    static final String NOTE_SOURCE = "(\n" + WRITING_FUNCTIONS + load("note-source.sh") + ")\n";

    private static final String BACK_UP = WRITING_FUNCTIONS + load("back-up.sh");
    private static final String TIDY = WRITING_FUNCTIONS + BackupIndex.FUNCTIONS + load("tidy.sh");
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    private BackupScripts() {}

    static String load(String file) {
        return ShellResource.compact(BackupScripts.class, file);
    }

    /**
     * Returns the step that backs up a file or link before it is replaced.
     *
     * @param hashed whether the undo has the file's digest; otherwise it is noted on the host
     */
    public static Step backUp(HostPath path, boolean hashed) {
        // Not a parameter, which saved plans compare.
        return PathChangeSteps.run((hashed ? "is_hashed=yes\n" : "") + BACK_UP, path.text(), "");
    }

    /**
     * Like {@link #backUp}, and notes the new content on the host for {@link PathUndo.Written#NOTED}.
     *
     * @param sha256 never journalled; empty if {@link #NOTE_WRITTEN} will supply it
     */
    public static Step backUpAndNote(HostPath path, String sha256) {
        Value written =
                sha256.isEmpty() ? new Value.Text("pending") : new Value.Secret(new Value.Text("file:" + sha256));
        return new Step.Run(Script.of(BACK_UP, DEADLINE, new Value.Text(path.text()), written));
    }

    /** Returns the tidy step that retains a path's backup for {@code rappel undo}, or deletes it if it is secret. */
    public static Step tidy(HostPath path, boolean secret) {
        return PathChangeSteps.run(TIDY, path.text(), secret ? UndoInspection.SECRET : "");
    }
}
