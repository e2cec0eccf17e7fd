package dev.rappel.cli.session;

import dev.rappel.engine.plan.ClusterSelection;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanDirectory;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.text.LocalPaths;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The playbooks and inventories of a command, by which earlier runs of the same job are found. They are the same if their
 * paths are, or if the same names lead to a copy of the inventory, as in the new workspace of a retried CI job.
 *
 * @param directory the one to which the request's paths refer
 * @param files asked for only if the paths differ
 */
record RunInputs(PlanRequest request, Path directory, Supplier<List<Plan.FileHash>> files) {

    static RunInputs of(Plan plan) {
        // If the checkout is gone, its files are still recorded under its old path.
        return new RunInputs(
                plan.request(), PlanDirectory.existing(plan).orElseGet(LocalPaths::directory), () -> moved(plan));
    }

    private static List<Plan.FileHash> moved(Plan plan) {
        Path from = PlanDirectory.original(plan).orElseGet(LocalPaths::directory);
        Path to = PlanDirectory.existing(plan).orElseGet(LocalPaths::directory);
        return plan.files().stream()
                .filter(file -> Path.of(file.path()).startsWith(from))
                .map(file -> new Plan.FileHash(
                        to.resolve(from.relativize(Path.of(file.path()))).toString(), file.sha256()))
                .toList();
    }

    boolean sharesInventoryWith(RunInputs other) {
        if (!ClusterSelection.overlap(request.cluster(), other.request.cluster())) {
            return false;
        }
        List<String> own = PlanDirectory.inventories(request, directory);
        List<String> others = PlanDirectory.inventories(other.request, other.directory);
        // One of them may have further inventories, which add the variables of the hooks, for example.
        return own.containsAll(others) || others.containsAll(own) || hasCopyOfInventory(other);
    }

    /** Whether both run one playbook on one inventory, perhaps among others. An {@code exec} has no playbook. */
    boolean isSameJobAs(RunInputs other) {
        if (request.task().isPresent() || other.request.task().isPresent()) {
            return false;
        }
        if (!Collections.disjoint(
                PlanDirectory.playbooks(request, directory), PlanDirectory.playbooks(other.request, other.directory))) {
            return sharesInventoryWith(other);
        }
        return !Collections.disjoint(request.playbooks(), other.request.playbooks())
                && ClusterSelection.overlap(request.cluster(), other.request.cluster())
                && hasCopyOfInventory(other);
    }

    private boolean hasCopyOfInventory(RunInputs other) {
        if (!request.inventories().equals(other.request.inventories())) {
            return false;
        }
        Map<Path, String> own = inventoryDigests();
        Map<Path, String> others = other.inventoryDigests();
        boolean hasHosts = false;
        for (Map.Entry<Path, String> file : own.entrySet()) {
            String digest = others.getOrDefault(file.getKey(), "");
            // A stored plan has no digest of a file with secrets.
            if (digest.isEmpty() || file.getValue().isEmpty()) {
                continue;
            }
            if (!digest.equals(file.getValue())) {
                return false;
            }
            hasHosts |= !isVariableFile(file.getKey());
        }
        return hasHosts;
    }

    /** Returns the digests of the inventories and their variables, by relative path. */
    private Map<Path, String> inventoryDigests() {
        Map<Path, String> digests = new HashMap<>();
        for (Plan.FileHash file : files.get()) {
            Path path = Path.of(file.path());
            if (!path.startsWith(directory)) {
                continue;
            }
            Path relative = directory.relativize(path);
            boolean isInventory = request.inventories().stream()
                    .anyMatch(
                            inventory -> relative.startsWith(Path.of(inventory).normalize()));
            if (isInventory || isVariableFile(relative)) {
                digests.put(relative, file.sha256());
            }
        }
        return digests;
    }

    private static boolean isVariableFile(Path relative) {
        for (Path name : relative) {
            if (name.toString().equals("group_vars") || name.toString().equals("host_vars")) {
                return true;
            }
        }
        return false;
    }
}
