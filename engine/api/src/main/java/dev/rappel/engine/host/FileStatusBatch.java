package dev.rappel.engine.host;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Queries the status of the files of several scripts with one command. Each process costs the host
 * 1 to 2 ms, and a plan's scripts would otherwise start two per file.
 *
 * <p>The result is stored in a shell variable while the scripts run. A script opts in by referring
 * to the variable and taking its file's path as the first parameter. Each file has a line {@code
 * PATH UID:GID:MODE/INODE/MTIME:SIZE:USER:GROUP}, with the mode in hex and symlinks not followed; small files
 * also have a {@code sha256sum} line. Scripts must query anything missing themselves.
 */
public final class FileStatusBatch {
    public static final String VARIABLE = "rappel_files";

    /**
     * Paths that need no escaping in the output. Kernel pseudo-files are excluded, because reading
     * them can block.
     */
    private static final Pattern PATH = Pattern.compile("(?!/(?:proc|sys|dev)/)/[A-Za-z0-9/._+-]{1,1000}");

    /** The maximum number of files, which keeps the command well below the argument length limit. */
    private static final int MAX_FILES = 500;

    /**
     * The size of the largest file to hash in the batch. For larger files, the cost of a separate process is
     * negligible.
     */
    private static final int MAX_HASHED_BYTES = 65536;

    private FileStatusBatch() {}

    /** Returns shell code that sets the variable, or "" if batching gains nothing. */
    public static String prelude(List<Script> scripts) {
        List<String> paths = scripts.stream()
                .filter(script -> script.text().contains(VARIABLE))
                .flatMap(script -> script.parameters().stream().limit(1))
                .flatMap(path -> path instanceof Value.Text(String text) ? Stream.of(text) : Stream.of())
                .filter(path -> PATH.matcher(path).matches())
                .distinct()
                .limit(MAX_FILES)
                .toList();
        return paths.size() < 2 ? "" : """
            %s="
            $(
            exec 2>/dev/null
            s=$(stat -c '%%n %%u:%%g:%%f/%%i/%%.9Y:%%s:%%U:%%G' -- %s)
            printf '%%s\\n' "$s"
            IFS='
            '
            set --
            for f in $s; do
              m=${f#* *:*:} n=${m#*:} n=${n%%%%:*}
              case $m in 8*) if [ "$n" -gt 0 ] && [ "$n" -le %d ]; then set -- "$@" "${f%%%% *}"; fi ;; esac
            done
            [ $# = 0 ] || sha256sum -- "$@"
            )
            "
            """.formatted(VARIABLE, String.join(" ", paths), MAX_HASHED_BYTES);
    }
}
