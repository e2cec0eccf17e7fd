package dev.rappel.engine.fleet;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.resolve.LocalFileDigestCache;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * The inputs that a fleet run applies.
 *
 * @param id a digest of what all clusters have in common: playbooks, inventory, uploaded files and {@code -e} values
 * @param files for a fleet, those common files; for a cluster, the further files that its plan used
 */
public record Revision(String id, List<Plan.FileHash> files) {
    public Revision {
        files = List.copyOf(files);
    }

    /** Returns the revision of a cluster of this fleet whose plan used these files. */
    public Revision forCluster(List<Plan.FileHash> used) {
        Set<Plan.FileHash> common = Set.copyOf(files);
        return new Revision(
                id,
                used.stream().filter(file -> !common.contains(file)).distinct().toList());
    }

    /** Returns the files that have other content now. One that is gone may have been a copy in a cache. */
    public List<String> editedFiles() {
        LocalFileDigestCache digests = new LocalFileDigestCache();
        return files.stream()
                .filter(file -> {
                    Path path = Path.of(file.path());
                    return Files.isRegularFile(path)
                            && Files.isReadable(path)
                            && !digests.file(path).sha256().equals(file.sha256());
                })
                .map(Plan.FileHash::path)
                .toList();
    }
}
