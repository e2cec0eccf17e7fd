package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.FileContent;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.LogPosition;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Hosts and snapshots for the tests of a restore's decisions. */
final class RestoreFixtures {
    static final Instant NOW = Instant.parse("2026-12-24T01:30:28Z");

    private RestoreFixtures() {}

    /** A snapshot at revision 7. */
    static SnapshotSummary snapshot(
            Optional<MinorVersion> minor, Optional<MinorVersion> storage, Optional<String> cluster) {
        return snapshot(
                minor, cluster, new BackendSummary(7, 7, storage, List.of(), List.of(), false, 1, Optional.empty()));
    }

    static SnapshotSummary snapshotWith(Optional<String> cluster, BackendSummary backend) {
        return snapshot(Optional.empty(), cluster, backend);
    }

    private static SnapshotSummary snapshot(
            Optional<MinorVersion> minor, Optional<String> cluster, BackendSummary backend) {
        return new SnapshotSummary(
                new FileContent.Local(Path.of("s.db"), "cd", 4128),
                true,
                "ab",
                7,
                Optional.empty(),
                NOW,
                minor,
                cluster,
                List.of(),
                false,
                backend,
                new LogPosition(0, 20),
                Optional.empty());
    }

    static SnapshotSummary snapshotOf(String cluster) {
        return snapshot(Optional.empty(), Optional.empty(), Optional.of(cluster));
    }

    static ListedMember listed(String name) {
        return new ListedMember(
                name.hashCode(), name, List.of("http://" + name + ":2380"), List.of("http://" + name + ":2379"), false);
    }

    static StoredData data(String cluster, Set<String> replaced, long revision, String... members) {
        return new StoredData(
                Optional.of(cluster),
                Optional.empty(),
                replaced,
                Set.of(),
                Optional.of(new BackendSummary(
                        revision,
                        revision,
                        Optional.empty(),
                        Stream.of(members).map(RestoreFixtures::listed).toList(),
                        List.of(),
                        false,
                        1,
                        Optional.empty())));
    }

    static MemberToRestore host(String name, StoredData data) {
        return host(name, data, Map.of("bumps", "yes"), "");
    }

    static MemberToRestore host(String name, StoredData data, Map<String, String> state, String flags) {
        return new MemberToRestore(
                name,
                TestMember.of(
                        TestMember.unit(
                                "[Service]\nExecStart=/usr/bin/etcd --name %1$s --data-dir /data --initial-advertise-peer-urls http://%1$s:2380 %2$s\n"
                                        .formatted(name, flags)),
                        "binary etcd 00 3.6.14 - /usr/bin/etcd",
                        "binary etcdutl 00 3.6.14 - /usr/bin/etcdutl"),
                state,
                data);
    }
}
