package dev.rappel.modules.etcd.format.version;

import static dev.rappel.modules.etcd.format.version.ReleaseSet.between;
import static dev.rappel.modules.etcd.format.version.ReleaseSet.only;
import static dev.rappel.modules.etcd.format.version.ReleaseSet.restOfMinor;
import static dev.rappel.modules.etcd.format.version.ReleaseSet.since;
import static dev.rappel.modules.etcd.format.version.ReleaseSet.through;

import dev.rappel.engine.value.VersionNumber;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The table of etcd's versions: which are supported, and which have each capability or defect.
 *
 * <p>Bounds are inclusive. {@code since} and {@code through} extend beyond the supported range.
 */
public final class EtcdVersions {
    public static final MinorVersion OLDEST = new MinorVersion(3, 4);
    public static final MinorVersion NEWEST = new MinorVersion(3, 7);

    /** Used to read the options of a member of unknown version. Those that matter then are spelled alike in all. */
    public static final MinorVersion FALLBACK = new MinorVersion(3, 6);

    // Cluster API

    /** MemberList can be served through the quorum. */
    public static final ReleaseSet LINEARIZABLE_MEMBER_LIST = since("3.5");

    /** Fully implements the downgrade API, and reports its state in the member's status. */
    public static final ReleaseSet DOWNGRADE_API = since("3.6");

    /** A downgrade to it can be enabled. Enabling one to an older version stops the members. */
    public static final ReleaseSet DOWNGRADE_API_TARGET = since("3.5");

    /** Stores an enabled downgrade, but does not report it in the member's status. */
    public static final ReleaseSet HIDDEN_DOWNGRADE = only("3.5");

    /** Has the call RangeStream. */
    public static final ReleaseSet RANGE_STREAM = since("3.7");

    /** Has no AuthStatus call. */
    public static final ReleaseSet NO_AUTH_STATUS = only("3.4");

    /** Crashes on the log entry of an AuthStatus call to a newer peer. */
    public static final ReleaseSet AUTH_STATUS_CRASH = between("3.4.0", "3.4.30");

    /** Updating a learner's peer URL makes it a voter (etcd-io/etcd#21736). */
    public static final ReleaseSet LEARNER_UPDATE_PROMOTES =
            between("3.4.0", "3.5.30").or(between("3.6.0", "3.6.11"));

    /** Listens on a Unix socket with any path. Earlier versions need a name of the form {@code unix://host:port}. */
    public static final ReleaseSet LISTENS_ON_SOCKET_PATH = since("3.5");

    /** Also advertises such a socket (server/embed/config.go, checkHostURLs). */
    public static final ReleaseSet ADVERTISES_SOCKET_PATH = since("3.7");

    // Authentication and TLS

    /** Logs passwords in clear text, and applies the hashed ones that 3.5 logs as empty. */
    public static final ReleaseSet PLAINTEXT_PASSWORD_LOG = only("3.4");

    /** A step between two of these changes how passwords are logged and certificates are restricted. */
    public static final ReleaseSet ACCESS_CONTROL_TRANSITION = through("3.5");

    /**
     * Has the auth store and permission checks of 3.4.45 or 3.5.33 (auth/ and etcdserver/apply_auth.go).
     * Members that decide a permission differently would apply different writes.
     */
    public static final ReleaseSet MATCHING_PERMISSION_CHECKS =
            between("3.4.44", "3.4.45").or(between("3.5.32", "3.5.37"));

    /** Goes on checking permissions after a NOSPACE alarm, which 3.4 stops doing (server/etcdserver/apply.go). */
    public static final ReleaseSet CHECKS_PERMISSIONS_UNDER_ALARM = since("3.5.36");

    /** Counts the gRPC requests of only one of its listeners (server/etcdserver/api/v3rpc/grpc.go). */
    public static final ReleaseSet INCOMPLETE_GRPC_METRICS = between("3.6.0", "3.6.5");

    /** A start may hand the plain connections of a shared port to the TLS server (etcd-io/etcd#15517). */
    public static final ReleaseSet SHARED_PORT_RACE = between("3.4.0", "3.4.24").or(between("3.5.0", "3.5.7"));

    /** Is built with Go 1.23 or later, which cannot parse a certificate with a negative serial number. */
    public static final ReleaseSet REJECTS_NEGATIVE_SERIAL =
            restOfMinor("3.4.36").or(since("3.5.19"));

    /** Speaks only TLS 1.2, so that {@code cipher-suites} applies to every connection. */
    public static final ReleaseSet NO_TLS_13 = between("3.4.0", "3.4.24").or(between("3.5.0", "3.5.7"));

    /** With authentication, requires a token to list the members and to keep a lease alive. */
    public static final ReleaseSet TOKEN_FOR_MEMBER_LIST =
            restOfMinor("3.4.42").or(restOfMinor("3.5.28")).or(since("3.6.9"));

    /** Its HTTP gateway reports an error in the field {@code message} only (grpc-gateway v2). */
    public static final ReleaseSet GATEWAY_V2_ERRORS = since("3.6");

    /** Can serve the v2 API. */
    public static final ReleaseSet V2_API = through("3.5");

    /** Uses x509.ParseRevocationList, which takes only v2 CRLs in DER. */
    public static final ReleaseSet DER_ONLY_CRL = since("3.6");

    // Data

    /** Records a storage version in the database, and refuses a newer one. */
    public static final ReleaseSet STORAGE_VERSION = since("3.6");

    /** Starts on data that contains v2 keys. */
    public static final ReleaseSet V2_STORE = through("3.5");

    /** A downgrade to it uses next-cluster-version-compatible instead of the downgrade API. */
    public static final ReleaseSet DOWNGRADE_BY_OPTION = only("3.4");

    /**
     * Must never run on data that a newer etcd has opened. It leaves stale 3.5 metadata behind,
     * which the next 3.5 would trust (etcd-io/etcd#13514).
     */
    public static final ReleaseSet ONE_WAY_UPGRADE = between("3.4.0", "3.4.31");

    /** Writes the entries that cause {@link #LEGACY_WAL_ENTRY_CRASH}. */
    public static final ReleaseSet WRITES_LEGACY_WAL_ENTRIES = only("3.5");

    /** Crashes at startup on WAL entries written by 3.5. */
    public static final ReleaseSet LEGACY_WAL_ENTRY_CRASH = between("3.7.0", "3.7.3");

    /** A crash under load can make a member skip committed writes (etcd-io/etcd#13766). */
    public static final ReleaseSet INCONSISTENT_AFTER_CRASH = between("3.5.0", "3.5.2");

    /** A crash during a defragmentation can make a member apply writes twice. */
    public static final ReleaseSet INCONSISTENT_AFTER_DEFRAG = between("3.5.0", "3.5.5");

    // Configuration

    /** Logs with capnslog by default, and takes log levels in lower case only. */
    public static final ReleaseSet CAPNSLOG = only("3.4");

    /** Accepts the log level {@code warning}. */
    public static final ReleaseSet WARNING_LOG_LEVEL = since("3.7");

    /** Has both the experimental options and their successors. */
    public static final ReleaseSet SUPERSEDED_OPTIONS = only("3.6");

    /** Trims the raft log in memory regardless of snapshot-count. */
    public static final ReleaseSet TRIMS_LOG_IN_MEMORY = since("3.6");

    /** Does not start with an empty peer-transport-security in its configuration file. */
    public static final ReleaseSet REJECTS_EMPTY_PEER_SECURITY = since("3.6");

    /** Needs ETCD_UNSUPPORTED_ARCH on architectures that later versions support. */
    public static final ReleaseSet FEWER_ARCHITECTURES = only("3.4");

    // Tools and playbooks

    /** Keeps the hash that it computes during a compaction, and answers HashKV for that revision with it. */
    public static final ReleaseSet STORES_COMPACTION_HASH = since("3.5.5");

    /** Reads all WAL segments for the last snapshot's entry when a downgrade is enabled (server/storage/storage.go). */
    public static final ReleaseSet SCANS_WHOLE_WAL = since("3.7.2");

    /** Has options named {@code experimental-…}. Later versions ignore their environment variables. */
    public static final ReleaseSet EXPERIMENTAL_OPTIONS = through("3.6");

    /** Ships etcdutl. */
    public static final ReleaseSet ETCDUTL = since("3.5");

    /** Its etcdctl can restore a snapshot. */
    public static final ReleaseSet ETCDCTL_RESTORE = through("3.5");

    /** Its restore tool has {@code --bump-revision}. */
    public static final ReleaseSet BUMP_REVISION = restOfMinor("3.4.27").or(since("3.5.10"));

    // Steps between minor versions

    private static final String NO_UPGRADE_PATH = "upgrading from it is not supported";

    /** The lowest patch of the members and of the target, from etcd's upgrade and downgrade guides. */
    static final Map<String, MinimumPatches> STEPS = Map.of(
            "3.7 to 3.6", new MinimumPatches(0, 11, NO_UPGRADE_PATH),
            "3.6 to 3.5", new MinimumPatches(0, 32, NO_UPGRADE_PATH),
            "3.5 to 3.4", new MinimumPatches(3, 32, "it cannot downgrade a 3.5 cluster"),
            "3.4 to 3.5", new MinimumPatches(0, 32, NO_UPGRADE_PATH),
            "3.5 to 3.6", new MinimumPatches(32, 11, NO_UPGRADE_PATH),
            "3.6 to 3.7", new MinimumPatches(11, 4, "it crashes on log entries written by 3.5 members"));

    private EtcdVersions() {}

    /** The newest minor version whose data does not record its version. */
    public static final MinorVersion LAST_WITHOUT_STORAGE_VERSION = new MinorVersion(3, 5);

    /** A defragmentation while the member receives a snapshot can corrupt its data. */
    public static final ReleaseSet DEFRAG_DURING_SNAPSHOT =
            between("3.4.0", "3.4.37").or(between("3.5.0", "3.5.22")).or(between("3.6.0", "3.6.4"));

    /** Describes the defect if the release is known to make the members' data diverge. */
    public static Optional<String> inconsistencyWarning(VersionNumber release) {
        boolean anyCrash = INCONSISTENT_AFTER_CRASH.includes(release);
        return anyCrash || INCONSISTENT_AFTER_DEFRAG.includes(release)
                ? Optional.of("etcd %s can leave a member with inconsistent data if it crashes%s"
                        .formatted(release.written(), anyCrash ? "" : " during a defragmentation"))
                : Optional.empty();
    }

    /** @param architecture as {@code uname -m} prints it */
    public static boolean needsUnsupportedArch(MinorVersion minor, String architecture) {
        return FEWER_ARCHITECTURES.includes(minor)
                && !Set.of("x86_64", "ppc64le").contains(architecture);
    }

    /** Returns the supported versions, oldest first. */
    public static Stream<MinorVersion> supported() {
        return Stream.iterate(OLDEST, MinorVersion::isSupported, MinorVersion::next);
    }
}
