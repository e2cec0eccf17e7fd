package dev.rappel.modules.etcd.host.member;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.host.member.DiscoveredMember.DataDirectory;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds WAL entries written by 3.5 that crash etcd 3.7.0 to 3.7.3 with "unmarshal should never
 * fail". 3.5 logs member attributes and the cluster version as v2 API requests (v3.5.33:
 * server/etcdserver/server.go, publish). At startup etcd replays the WAL from the newest raft
 * snapshot.
 */
public final class UnreadableWalEntries {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final MinorVersion AFFECTED_MINOR = new MinorVersion(3, 7);
    private static final int FIRST_FIXED_PATCH = 4;

    /**
     * The {@link #isInLog} pattern for requests that set member attributes or the cluster version.
     */
    static final String METADATA = "PUT\\032./0/[vm]";

    /**
     * Prints the bytes that precede the method of the newest matching request. NUL and newline are
     * translated for grep: a WAL file is preallocated as 64 MiB of zeros, which would be a single
     * line, and a path's length byte may equal a newline. A file name ends with the index of its
     * first entry, so files older than the snapshot are skipped.
     */
    private static final String FIND_LAST_REQUEST = """
        cd -- "$1" || exit 1
        request=$(printf "$2")
        for f in $(ls -r | grep '\\.wal$'); do
          at=$(tr '\\n\\000' '\\001\\n' < "$f" | grep -aboE -e "$request" | tail -n 1)
          if [ -n "$at" ]; then
            tail -c "+$((${at%%:*} - 39))" "$f" | head -c 40 | od -An -v -tx1
            exit 0
          fi
          first=${f##*-}
          [ "${first%.wal}" \\> "$3" ] || exit 0
        done
        """;

    /** Matches the protobuf fields before the method: entry index, data length and request ID. */
    private static final Pattern REQUEST = Pattern.compile(
            "\\x18([\\x80-\\xff]*[\\x00-\\x7f])\\x22[\\x80-\\xff]*[\\x00-\\x7f]"
                    + "\\x08[\\x80-\\xff]*[\\x00-\\x7f]\\x12[\\x03-\\x06]$",
            Pattern.DOTALL);

    private UnreadableWalEntries() {}

    /**
     * Whether this version would crash at startup on the WAL of a member that runs, or last ran, an
     * older one.
     */
    public static boolean wouldCrash(HostAccess host, DiscoveredMember member, VersionNumber version)
            throws Failure, InterruptedException {
        Optional<MinorVersion> now =
                member.runningVersion().or(member::installed).map(MinorVersion::of);
        if (!isAffected(version) || now.isEmpty()) {
            return false;
        }
        return isInLog(host, member, now.get(), METADATA);
    }

    /**
     * Whether the next start would replay a matching request from the member's WAL.
     *
     * @param now the minor version that the member is configured for
     * @param request a {@code grep -E} pattern for the method and path, separated by {@code \032}
     *     and the path's length
     */
    static boolean isInLog(HostAccess host, DiscoveredMember member, MinorVersion now, String request)
            throws Failure, InterruptedException {
        MemberConfig config = member.config(now);
        Optional<DataDirectory> data = data(member, config);
        if (data.isEmpty()) {
            return false;
        }
        String log = config.value("wal-dir")
                .filter(w -> !w.isEmpty())
                .map(member::locate)
                .orElse(data.get().path() + "/member/wal");
        long snapshot = data.get().snapshotIndex();
        return newest(host, log, request, snapshot) > snapshot;
    }

    /** Returns the data directory in use, or else the configured one. */
    static Optional<DataDirectory> data(DiscoveredMember member, MemberConfig config) {
        return member.data().stream().filter(DataDirectory::isOpen).findFirst().or(() -> member.dataDirectory(config));
    }

    /** Whether this version crashes on WAL entries written by 3.5. */
    public static boolean isAffected(VersionNumber version) {
        return MinorVersion.of(version).equals(AFFECTED_MINOR) && version.patch() < FIRST_FIXED_PATCH;
    }

    /**
     * Returns the raft index of the newest matching request, or 0 if there is none.
     *
     * @param walDirectory the WAL directory
     * @param request as for {@link #isInLog}
     * @param snapshot the raft index of the newest snapshot; older WAL files are skipped
     */
    static long newest(HostAccess host, String walDirectory, String request, long snapshot)
            throws Failure, InterruptedException {
        Script last =
                ScriptFactory.reading(FIND_LAST_REQUEST, TIMEOUT, walDirectory, request, "%016x".formatted(snapshot));
        ScriptResult reply = host.run(last);
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.REFUSED, "the etcd WAL on " + host.name() + " cannot be read")
                    .why(reply.err().strip())
                    .help("run the task with `become: true`");
        }
        return index(reply.out());
    }

    /** Parses the raft index from a hex dump of the bytes before a request's method. */
    static long index(String dump) {
        byte[] bytes = HexFormat.of().parseHex(dump.replaceAll("\\s+", ""));
        Matcher entry = REQUEST.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
        if (!entry.find()) {
            return 0; // a false match, not a v2 request
        }
        long index = 0;
        String digits = entry.group(1);
        for (int i = digits.length() - 1; i >= 0; i--) {
            index = index << 7 | (digits.charAt(i) & 0x7f);
        }
        return index;
    }
}
