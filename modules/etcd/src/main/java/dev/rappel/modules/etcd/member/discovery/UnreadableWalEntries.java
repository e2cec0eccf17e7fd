package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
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

    /**
     * The {@link #isInLog} pattern for requests that set member attributes or the cluster version.
     */
    public static final String METADATA = "PUT\\032./0/[vm]";

    /** The pattern for the request that sets the cluster version to 3.5. */
    public static final String VERSION_3_5 = "PUT\\032./0/version..3[.]5";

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
    public static boolean wouldCrash(HostAccess host, Member member, VersionNumber version)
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
    static boolean isInLog(HostAccess host, Member member, MinorVersion now, String request)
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
    static Optional<DataDirectory> data(Member member, MemberConfig config) {
        return member.data().stream().filter(DataDirectory::isOpen).findFirst().or(() -> member.dataDirectory(config));
    }

    /** Whether this version crashes on WAL entries written by 3.5. */
    public static boolean isAffected(VersionNumber version) {
        return EtcdVersions.LEGACY_WAL_ENTRY_CRASH.includes(version);
    }

    /**
     * Returns the raft index of the newest matching request, or 0 if there is none.
     *
     * @param walDirectory the WAL directory
     * @param request as for {@link #isInLog}
     * @param snapshot the raft index of the newest snapshot; older WAL files are skipped
     */
    public static long newest(HostAccess host, String walDirectory, String request, long snapshot)
            throws Failure, InterruptedException {
        return index(SafetyQuery.of(
                        "the WAL in " + walDirectory,
                        MemberDiscovery.text("last-request.sh"),
                        TIMEOUT,
                        walDirectory,
                        request,
                        "%016x".formatted(snapshot))
                .output(host));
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
