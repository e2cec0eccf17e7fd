package dev.rappel.engine.host;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.settings.RetentionPolicy;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * The list of the backups that a host retains for {@code rappel undo}. A step in {@link Undo.Steps#tidy} either deletes
 * a backup or adds it to the index, and the engine deletes indexed backups when their retention ends. The backups of an
 * open transaction have not been tidied, so they are not indexed and cannot expire.
 */
public final class BackupIndex {
    /** The shell functions {@code find_index} and {@code retain BACKUP}. */
    public static final String FUNCTIONS = ShellResource.compact(BackupIndex.class, "backup-index.sh");

    /** The text of {@link #prune}. */
    public static final String PRUNE = FUNCTIONS + ShellResource.compact(BackupIndex.class, "prune-backups.sh");

    /** Long enough to delete a directory with millions of files. */
    private static final Duration PRUNE_TIMEOUT = Duration.ofHours(2);

    private BackupIndex() {}

    /** Returns the script that files the newly indexed backups under this run, and deletes those that have expired. */
    public static Script prune(String run, RetentionPolicy policy) {
        SequencedMap<String, Value> limits = new LinkedHashMap<>();
        limits.put("run_name", new Value.Text(run));
        limits.put("runs", new Value.Int(policy.isOff() ? 0 : policy.runs()));
        limits.put("minutes", new Value.Int(Duration.ofDays(policy.days()).toMinutes()));
        limits.put("room", new Value.Int(Math.ceilDiv(policy.size().bytes(), 1024)));
        limits.put(RetentionPolicy.SECRETS, new Value.Text(policy.secrets() ? "true" : ""));
        return new Script(PRUNE, List.of(), limits, PRUNE_TIMEOUT);
    }

    /** Whether {@link #prune} has deleted the backups of its own run, for whichever limit. */
    public static boolean hasDeletedRun(ScriptResult pruned) {
        return hasDroppedRun(pruned) || pruned.out().lines().anyMatch("expired"::equals);
    }

    /** Whether {@link #prune} has deleted the backups of its own run because they are too large. */
    public static boolean hasDroppedRun(ScriptResult pruned) {
        return pruned.out().lines().anyMatch("dropped"::equals);
    }
}
