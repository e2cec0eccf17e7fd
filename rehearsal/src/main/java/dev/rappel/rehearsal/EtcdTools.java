package dev.rappel.rehearsal;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The etcdctl and etcdutl with which the twin restores and queries its members. They are installed apart from
 * production's files, so that a playbook finds exactly what it would find in production.
 */
record EtcdTools(Bundle bundle, Map<String, Blob> captured, Map<String, Path> released) {
    /** From this minor version on, only etcdutl restores snapshots. */
    private static final int FIRST_MINOR_WITHOUT_ETCDCTL_RESTORE = 6;

    /** Takes production's tools if they run and have the lowest member's minor version, and otherwise a release's. */
    static EtcdTools choose(Bundle bundle, MachineProbe machine, ReleaseStore releases, ProgressListener progress)
            throws Failure, InterruptedException {
        EtcdVersion version = lowestVersion(bundle.manifest());
        Map<String, Blob> captured = new HashMap<>();
        for (CapturedMember member : bundle.manifest().members()) {
            MemberFiles.executables(member)
                    .filter(file -> machine.version(member, file).orElse("").startsWith(version.minorLine() + "."))
                    .forEach(file -> captured.putIfAbsent(
                            MemberFiles.role(member, file), file.content().orElseThrow()));
        }
        List<String> needed = version.minor() < FIRST_MINOR_WITHOUT_ETCDCTL_RESTORE
                ? List.of("etcdctl")
                : List.of("etcdctl", "etcdutl");
        captured.keySet().retainAll(needed);
        Map<String, Path> released = new HashMap<>();
        for (String tool : needed) {
            if (!captured.containsKey(tool)) {
                released.put(
                        tool,
                        releases.get(version, ReleaseArch.current(), progress)
                                .directory()
                                .resolve(tool));
            }
        }
        return new EtcdTools(bundle, captured, released);
    }

    static EtcdVersion lowestVersion(Manifest manifest) throws Failure {
        List<EtcdVersion> versions = new ArrayList<>();
        for (CapturedMember member : manifest.members()) {
            versions.add(EtcdVersion.parse(member.service().version()));
        }
        return Collections.min(versions);
    }

    void addTo(FileArchive archive) throws Failure {
        captured.forEach((tool, blob) -> archive.add(attributes(tool), bundle, blob));
        for (Map.Entry<String, Path> tool : released.entrySet()) {
            archive.add(attributes(tool.getKey()), tool.getValue());
        }
    }

    private static FileAttributes attributes(String tool) {
        return new FileAttributes(TwinScripts.TOOLS + "/" + tool, 0755, Account.ROOT);
    }
}
