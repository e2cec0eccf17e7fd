package dev.rappel.cli.fleet;

import dev.rappel.engine.module.RestoresClusterData;
import dev.rappel.engine.plan.check.LocalInputs;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Tracks which clusters would restore which snapshot, so that none is restored on several. Thread-safe. */
final class RestoreSources {
    /** The path under which each cluster uses a snapshot, by the snapshot's SHA-256. */
    private final Map<String, SortedMap<String, String>> users = new HashMap<>();

    /** Reads the snapshots of all clusters, also of those that are finished, blocked or in another shard. */
    static RestoreSources of(ClusterSessions sessions, List<Play> plays) throws InterruptedException {
        RestoreSources sources = new RestoreSources();
        if (plays.stream().flatMap(play -> play.tasks().stream()).anyMatch(RestoreSources::restores)) {
            for (String cluster : sessions.inventory().names()) {
                try {
                    sources.add(
                            cluster,
                            sessions.connect(
                                    cluster,
                                    Optional.empty(),
                                    session -> LocalInputs.offline(session.plays(), session.inventory())));
                } catch (Failure reportedWhenPlanned) {
                    // An invalid cluster restores nothing.
                }
            }
        }
        return sources;
    }

    private static boolean restores(Task task) {
        return RestoresClusterData.class.isAssignableFrom(task.module().record());
    }

    synchronized void add(String cluster, LocalInputs inputs) {
        inputs.files(RestoreSources::restores)
                .forEach(file -> users.computeIfAbsent(file.sha256(), _ -> new TreeMap<>())
                        .put(cluster, file.path()));
        // A remote snapshot is known only by its name.
        inputs.paths(RestoreSources::restores).stream()
                .filter(Files::notExists)
                .map(Path::toString)
                .forEach(name ->
                        users.computeIfAbsent(name, _ -> new TreeMap<>()).put(cluster, name));
    }

    /** Returns the refusal of a cluster whose snapshot another one would restore too. */
    synchronized Optional<Failure> conflict(String cluster) {
        return users.values().stream()
                .filter(paths -> paths.size() > 1 && paths.containsKey(cluster))
                .findFirst()
                .map(paths -> Failure.of(Failure.Kind.REFUSED, "one snapshot would be restored on several clusters")
                        .why(paths.get(cluster) + " is the snapshot of " + String.join(", ", paths.keySet()))
                        .help("select one with --cluster NAME, or give each its own snapshot in the inventory"));
    }
}
