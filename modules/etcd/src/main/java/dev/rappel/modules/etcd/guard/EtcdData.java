package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MemberData;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.DataDirectory;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Describes where an etcd member keeps its data, and the commands and options that reset a cluster. */
final class EtcdData {
    private static final Pattern RESTORE = Pattern.compile("\\bsnapshot (?:-\\S+ )*restore\\b");

    /** Matches the flag, the variable and the YAML key unless they are false, and the flag of k3s and RKE2. */
    private static final Pattern NEW_CLUSTER =
            Pattern.compile("(?i)(?:force[-_]new[-_]cluster|cluster-reset)[\"']?\\s*[=:]\\s*[\"']?(?:true|t|1|yes)\\b"
                    + "|-(?:force-new-cluster|cluster-reset)(?![=:\\w-])");

    /** The default of the packages, for a member whose configuration cannot be read. */
    private static final String USUAL_DIRECTORY = "/var/lib/etcd";

    private EtcdData() {}

    static MemberData query(HostAccess host, String unit) throws Failure, InterruptedException {
        List<String> directories = new ArrayList<>();
        Optional<String> wal = Optional.empty();
        try {
            Member member = new MemberDiscovery(BinaryVersionCache.persistent()).on(host, unit);
            member.hostPath("data-dir").ifPresent(directories::add);
            member.data().stream().filter(DataDirectory::isOpen).forEach(open -> directories.add(open.path()));
            wal = member.hostPath("wal-dir");
            MemberDirectory.at(host, directories.toArray(String[]::new))
                    .forEach(found -> found.ifPresent(real -> directories.add(real.path())));
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
        }
        return of(directories.isEmpty() ? List.of(USUAL_DIRECTORY) : directories, wal);
    }

    /** @param directories the paths by which the data directory is known */
    static MemberData of(List<String> directories, Optional<String> wal) {
        List<MemberData.Location> locations = new ArrayList<>();
        for (String directory : directories) {
            locations.add(new MemberData.Location(directory, "member/snap/db"));
            locations.add(new MemberData.Location(directory, "member/wal/*.wal"));
        }
        wal.ifPresent(directory -> locations.add(new MemberData.Location(directory, "*.wal")));
        return new MemberData(locations, Map.of("ETCD_DATA_DIR", directories.getFirst()), RESTORE, NEW_CLUSTER);
    }
}
