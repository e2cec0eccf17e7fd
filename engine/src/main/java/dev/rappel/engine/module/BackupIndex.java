package dev.rappel.engine.module;

/**
 * The list of the backups that a host retains for {@code rappel undo}. A step in {@link Undo.Steps#tidy} either deletes
 * a backup or adds it to the index, and the engine deletes indexed backups when their retention ends. The backups of an
 * open transaction have not been tidied, so they are not indexed and cannot expire.
 */
public final class BackupIndex {
    /** The shell functions {@code find_index} and {@code retain BACKUP}. */
    public static final String FUNCTIONS = ShellResource.compact(BackupIndex.class, "backup-index.sh");

    private BackupIndex() {}
}
