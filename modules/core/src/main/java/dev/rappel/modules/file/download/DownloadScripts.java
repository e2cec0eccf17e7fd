package dev.rappel.modules.file.download;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathChangeSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Scripts that download a file or verify an existing one. */
public final class DownloadScripts {
    /** The exit statuses of wget and curl after an error response. */
    private static final Set<Integer> HTTP_ERROR_STATUSES = Set.of(8, 22);

    /** Why a download failed. */
    public enum Reason implements Failure.Reason {
        HTTP_ERROR
    }

    private DownloadScripts() {}

    /**
     * Shell functions for downloads. Secrets never appear on a command line.
     *
     * <p>{@code get PLACE} downloads {@code $url} to stdout, using the config in {@code $curl} or {@code $wget}. The
     * wget config is written to the temporary file {@code PLACE}, because wget reads its config only from a regular
     * file.
     *
     * <p>{@code published NAME ALGORITHM} extracts a file's hash from the output of {@code sha256sum}, {@code
     * sha256sum --tag} or {@code openssl dgst}, or from a bare hash. {@code plain} removes what Windows adds to such a file:
     * carriage returns, a byte order mark, and the zero bytes of UTF-16.
     */
    static final String FUNCTIONS = """
        get() {
          if [ "${url#file://}" != "$url" ]; then
            cat -- "${url#file://}"
          elif command -v curl >/dev/null; then
            printf '%s' "$curl" | curl -fsSLg -K -
          elif command -v wget >/dev/null; then
            printf '%s' "$wget" >"$1" &&
              printf '%s\\n' "$url" | wget -nv --tries=1 --config="$1" -O - -i -
          else
            echo "neither curl nor wget is installed: install one of them, or send the file with 'copy'" >&2
            return 127
          fi
        }
        plain() { LC_ALL=C tr -d '\\r\\000\\376\\377' | LC_ALL=C sed "1s/^$(printf '\\357\\273\\277')//"; }
            published() {
          plain | {
            alone=
            while read -r hash name || [ -n "$hash" ]; do
              line="$hash $name"
              case $line in *"("*")"*=*)
                tag=${line%%"("*}
                case $2/${tag% } in
                md5/MD5 | sha1/SHA1 | "$2/SHA${2#sha}" | "$2/SHA2-${2#sha}")
                  hash=${line##*[= ]} name=${line#*"("} name=${name%")"*} ;;
                esac ;;
              esac
              name=${name#"*"}
              case $hash in '' | *[!0-9a-fA-F]*) continue ;; esac
              [ -n "$name" ] || alone=$hash
              [ "${name#./}" != "$1" ] || { alone=$hash; break; }
            done
            printf '%s\\n' "$alone"
          } | tr A-F a-f
        }
        """;

    /**
     * Reports whether the existing file matches the checksum. This fragment is appended to a {@code PathQuery}
     * script. Parameters: $1 algorithm, $2 hash or empty, $3 the file name on the server. $4, $5 and $6 are the curl
     * config, wgetrc and URL for downloading the checksum file.
     */
    private static final String CHECK = """
        shift 10
        sum=$2 curl=$4 wget=$5 url=$6
        if [ -n "$h" ]; then
          if [ -z "$sum" ] && rc=$(mktemp); then
            sum=$(get "$rc" 2>/dev/null | published "$3" "$1")
            rm -f -- "$rc"
          fi
          [ "$1" = sha256 ] || h=$("$1sum" <"$p")
          [ -z "$sum" ] || [ "$sum" != "${h%% *}" ] || echo genuine
        fi
        """;

    /**
     * Downloads, verifies and installs a file. $1 to $6 are the same as for {@link #CHECK}. The remaining parameters
     * describe the download: $7 a curl config, $8 a wgetrc, $9 URL, $10 temporary path, $11 destination, $12 mode,
     * $13 uid:gid or empty.
     */
    private static final String FETCH = """
        algorithm=$1 want=$2 name=$3 curl=$4 wget=$5 url=$6
        shift 6
        part=$4 dest=$5
        clean() { rm -f -- "$part" "$part.rc"; }
        fail() { clean; echo "$1" >&2; exit 1; }
        clean
        umask 077
        if [ -n "$url" ]; then
          get "$part.rc" >"$part" || { rc=$?; clean; exit $rc; }
              want=$(published "$name" "$algorithm" <"$part")
          [ -n "$want" ] || fail "the checksum file has no entry for $name"
        fi
        curl=$1 wget=$2 url=$3
        get "$part.rc" >"$part" || { rc=$?; clean; exit $rc; }
        sum=$(sha256sum <"$part") || exit
        sum=${sum%% *} is=$sum
        if [ "$algorithm" != sha256 ]; then
          is=$("${algorithm}sum" <"$part") || exit
          is=${is%% *}
        fi
        [ "${want:-$is}" = "$is" ] || fail "checksum mismatch: got $algorithm $is, expected $want"
        { [ -z "$7" ] || chown -- "$7" "$part"; } && chmod -- "$6" "$part" || exit
        rm -f -- "$part.rc"
        set -- "$part" "$dest"
        """ + PathChangeSteps.KEEP_ATTRIBUTES + PathChangeSteps.NOTE_AND_MOVE + """
        echo "$sum"
        """;

    /** Extends a path query with a checksum test, whose result is the last line of output. */
    public static Script check(Script query, Download download, DownloadChecksum checksum) {
        List<Value> parameters = new ArrayList<>(query.parameters());
        parameters.addAll(checksumParameters(download, checksum));
        return new Script(query.text() + FUNCTIONS + CHECK, parameters, download.variables(), query.deadline());
    }

    /** Whether the output of {@link #check} reports a matching checksum. */
    public static boolean isGenuine(String printed) {
        return printed.lines().anyMatch("genuine"::equals);
    }

    /** Returns a script that downloads the file, verifies it, moves it into place and prints its SHA-256. */
    static Script fetch(Download download, HostPath target, int mode, Optional<String> ids) {
        List<Value> parameters = new ArrayList<>(
                checksumParameters(download, download.checksum().orElse(new DownloadChecksum("sha256", "", ""))));
        parameters.addAll(download.request(download.url(), "url"));
        parameters.add(new Value.Text(target.stagingPath().text()));
        parameters.add(new Value.Text(target.text()));
        parameters.add(new Value.Text(PathChangeSteps.octal(mode)));
        parameters.add(new Value.Text(ids.orElse("")));
        return new Script(FUNCTIONS + FETCH, parameters, download.variables(), download.deadline());
    }

    /** Runs the steps of an act, and returns the SHA-256 of the file if one was downloaded. */
    public static Optional<String> run(HostAccess host, Act act) throws Failure, InterruptedException {
        Optional<String> sha256 = Optional.empty();
        for (Step step : act.steps()) {
            ScriptResult result = StepRunner.run(host, step);
            if (!result.ok()) {
                Failure failure = StepRunner.failure(act.subject() + " was not changed", result);
                throw HTTP_ERROR_STATUSES.contains(result.status()) ? failure.reason(Reason.HTTP_ERROR) : failure;
            }
            if (!result.out().isBlank()) {
                sha256 = Optional.of(result.out().strip());
            }
        }
        return sha256;
    }

    private static List<Value> checksumParameters(Download download, DownloadChecksum checksum) {
        List<Value> parameters = new ArrayList<>(List.of(
                new Value.Text(checksum.algorithm()),
                new Value.Text(checksum.hash()),
                download.text("url", download.name())));
        parameters.addAll(download.request(checksum.url(), "checksum"));
        return parameters;
    }

    /** Returns a field that the task's act has returned. */
    public static Optional<String> doneText(ModuleCall<?> call, String field) {
        return call.done()
                .map(done -> done.fields().get(field))
                .map(value -> value instanceof Value.Secret hidden ? hidden.reveal() : value)
                .map(value -> ((Value.Text) value).text());
    }
}
