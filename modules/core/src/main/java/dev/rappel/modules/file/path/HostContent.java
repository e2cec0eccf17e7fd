package dev.rappel.modules.file.path;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import java.util.Optional;

/**
 * Content copied from another file on the host.
 *
 * @param sha256 empty if it depends on earlier tasks
 */
public record HostContent(HostPath source, HostPath dest, String sha256) implements FetchedContent {
    /**
     * Copies a file. $1 source, $2 temporary path, $3 destination, $4 mode, $5 uid:gid or empty, $6 the
     * final destination.
     */
    private static final String COPY = BackupScripts.NOTE_SOURCE + ShellResource.DURABLE + """
        rm -f -- "$2"
        umask 077
        cp -- "$1" "$2" && { [ -z "$5" ] || chown -- "$5" "$2"; } && chmod -- "$4" "$2" || {
          rc=$?
          rm -f -- "$2"
          exit $rc
        }
        [ "$2" != "$3" ] || { flush "$2"; exit; }
        shift
        """
            + PathChangeSteps.KEEP_ATTRIBUTES + PathChangeSteps.MOVE;

    @Override
    public Optional<HostPath> origin() {
        return Optional.of(source);
    }

    @Override
    public String describe() {
        return "from " + source.text();
    }

    @Override
    public Step put(HostPath target, PathEntry.Owned permissions, Optional<String> ids, boolean differs) {
        return PathChangeSteps.run(
                COPY,
                source.text(),
                dest.stagingPath().text(),
                target.text(),
                PathChangeSteps.octal(permissions),
                ids.orElse(""),
                dest.text());
    }
}
