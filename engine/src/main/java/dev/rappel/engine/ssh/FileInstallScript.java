package dev.rappel.engine.ssh;

import dev.rappel.engine.host.HostFileDigest;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.ssh.shell.ShellProcessId;

/**
 * Shell scripts that atomically install a file on a host. They all take the same arguments: $1 is a marker that
 * prefixes their status lines, $2 the path, $3 the SHA-256, $4 the size in bytes, $5 the mode and $6 the owner (may
 * be empty).
 */
final class FileInstallScript {
    /**
     * Fixes the mode and owner of a file that already has the expected content. Exits with status 10 if the file does
     * not have that content.
     */
    static final String CHECK_EXISTING =
            HostFileDigest.SCRIPT + ShellResource.text(FileInstallScript.class, "check-existing.sh");

    // A large file is synced block by block: one big flush at the end would stall the small fsyncs
    // that
    // databases issue on every write. The SELinux context is copied from the replaced file, or else
    // restored from the policy for the path.
    private static final String PLACE =
            HostFileDigest.SCRIPT + ShellResource.text(FileInstallScript.class, "place-file.sh");

    /**
     * Installs a file whose content is read from stdin on a dedicated channel. Prints a status line when ready to
     * receive.
     */
    // The content is not hashed again on the host, which would take longer than the transfer. SSH
    // guarantees integrity, and the sender withholds the last chunk until it has verified that the
    // local
    // file still matches the hash.
    static final String FROM_STDIN = ShellProcessId.IDENTIFY_SCRIPT + PLACE + """
        receive() { echo "$word ready $self"; pour; }
        place receive
        """;

    /** Installs a file whose content is passed as $7. */
    static final String FROM_ARGUMENT = "# Puts a small file in place\n" + PLACE + """
        text=$7
        take() { printf %s "$text" | pour || exit; }
        place take
        """;

    /**
     * Installs a file that was uploaded in advance to the directory $7. Exits with status 10 if the directory does
     * not contain the file.
     */
    static final String EARLY = "# Puts a file in place that was sent early\n" + PLACE + """
        early=$7/$hash
        [ -r "$early" ] && digest "$early" "$size" && [ "$h" = "$hash" ] || exit 10
        take() {
          rights "$early"
          # Another file system needs a copy.
          if ln -fT -- "$early" "$part" 2>/dev/null; then rm -f -- "$early"; else pour <"$early"; fi
        }
        place take
        """;

    private FileInstallScript() {}
}
