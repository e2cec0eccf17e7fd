package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.database.BoltTree;
import dev.rappel.modules.etcd.access.database.HostFileStream;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Reads the data that is left on the hosts of a play, and on the excluded hosts that can be reached. */
final class SurvivorSearch {
    private static final int MAX_PARALLEL = 16;

    /** Up to this size, every page of a database is checked before it counts against a snapshot. */
    private static final int MAX_VERIFIED_BYTES = 64 << 20;

    private final HostAccess host;
    private final MemberDiscovery discovery;
    private final MemberAccessByHost connections;
    private final Set<String> excluded;
    private final Map<String, Optional<Survivor>> found = new ConcurrentHashMap<>();

    SurvivorSearch(HostAccess host, MemberDiscovery discovery, MemberAccessByHost connections, Set<String> excluded) {
        this.host = host;
        this.discovery = discovery;
        this.connections = connections;
        this.excluded = excluded;
    }

    /** Connects to a host of the play's pattern. One that is excluded must only be read. */
    HostAccess open(String name) throws Failure, InterruptedException {
        for (HostAccess member : host.partitionHosts()) {
            if (member.name().equals(name)) {
                return member;
            }
        }
        if (!excluded.contains(name)) {
            throw Failure.of(Failure.Kind.INVALID, "cannot restore from " + name)
                    .why("it is not a host of this cluster in the inventory")
                    .help("set etcd_snapshot_from to one of " + String.join(", ", names()));
        }
        return host.excludedHost(name, QuorumProbe.FULL_TIMEOUT);
    }

    MemberToRestore memberOn(HostAccess on) throws Failure, InterruptedException {
        return MemberToRestore.on(on, discovery, connections.of(on).unit(), Optional.empty());
    }

    /** Returns the survivors among these hosts, all of which must answer. */
    List<Survivor> among(List<String> names) throws Failure, InterruptedException {
        return Parallel.all(names, this::read).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the intact survivors that have writes which the snapshot lacks. */
    List<Survivor> newerThan(SnapshotSummary snapshot, ClusterLineage lineage) throws Failure, InterruptedException {
        return new Parallel(MAX_PARALLEL)
                        .map(names(), name -> {
                            try {
                                return ifNewer(name, snapshot, lineage);
                            } catch (Failure lost) {
                                if (!excluded.contains(name)) {
                                    throw lost;
                                }
                                return Optional.<Survivor>empty();
                            }
                        })
                        .stream()
                        .flatMap(Optional::stream)
                        .toList();
    }

    private Optional<Survivor> ifNewer(String name, SnapshotSummary snapshot, ClusterLineage lineage)
            throws Failure, InterruptedException {
        Optional<Survivor> survivor = read(name);
        if (survivor.isEmpty() || !survivor.get().isNewerThan(snapshot)) {
            return Optional.empty();
        }
        MemberToRestore member = survivor.get().member();
        boolean isRelated = !excluded.contains(name) || lineage.isRelated(member.data(), snapshot);
        return isRelated && isIntact(open(name), member) ? survivor : Optional.empty();
    }

    private Optional<Survivor> read(String name) throws Failure, InterruptedException {
        Optional<Survivor> survivor = found.get(name);
        if (survivor == null) {
            HostAccess on = open(name);
            survivor = Survivor.read(on, memberOn(on));
            found.put(name, survivor);
        }
        return survivor;
    }

    private static boolean isIntact(HostAccess on, MemberToRestore member) throws Failure, InterruptedException {
        // A running member has read all its keys at the start, and may change pages while they are copied.
        if (member.member().isRunning() || member.databaseSize() > MAX_VERIFIED_BYTES) {
            return true;
        }
        try {
            byte[] bytes = new HostFileStream(on, member.database()).readAllBytes();
            BoltTree.open(
                            (offset, count) -> Arrays.copyOfRange(bytes, (int) offset, (int) offset + count),
                            bytes.length)
                    .verify();
            return true;
        } catch (IOException damaged) {
            HostFileStream.rethrowCause(damaged);
            return false;
        } catch (IndexOutOfBoundsException | BufferUnderflowException damaged) {
            return false;
        }
    }

    private List<String> names() {
        return Stream.concat(host.partitionHosts().stream().map(HostAccess::name), excluded.stream())
                .toList();
    }
}
