package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What restores have recorded in a member's data directory. A member that joined the restored cluster later has none.
 *
 * @param token that of the restore which created the member's data; it ends with the time
 * @param staged the token of a restore that has not replaced the data yet
 * @param origins the IDs of the clusters that the snapshots came from
 * @param replaced the IDs of the clusters whose data was replaced
 */
public record RestoreHistory(
        Optional<String> token, Optional<String> staged, Set<String> origins, Set<String> replaced) {
    public static final RestoreHistory NONE =
            new RestoreHistory(Optional.empty(), Optional.empty(), Set.of(), Set.of());

    public RestoreHistory {
        origins = Set.copyOf(origins);
        replaced = Set.copyOf(replaced);
    }

    /** Returns the history of the running member on each host; {@link #NONE} where it cannot be read. */
    public static Map<String, RestoreHistory> ofRunning(List<HostAccess> hosts, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return Parallel.all(
                        hosts,
                        host -> Map.entry(
                                host.name(),
                                ofRunning(host, connections.of(host).unit())))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static RestoreHistory ofRunning(HostAccess host, String unit) throws InterruptedException {
        try {
            RunningMemberOptions running = RunningMemberOptions.of(host, unit);
            return read(host, List.of(running.dataDirInProcess(), running.dataDir()));
        } catch (Failure unreadable) {
            return NONE;
        }
    }

    /** @param dataDirs the paths at which the data directory may be found; the first that exists is read */
    public static RestoreHistory read(HostAccess host, List<String> dataDirs) throws Failure, InterruptedException {
        Map<String, String> files = ScriptFactory.parseOutput(
                host.run(ScriptFactory.reading(
                        SafetyQuery.withFunctions(ScriptFactory.text(RestoreHistory.class, "restore-history.sh")),
                        dataDirs.toArray(String[]::new))),
                "cannot inspect the etcd data directory");
        return new RestoreHistory(
                words(files, "token").findFirst(),
                words(files, "staged").findFirst(),
                words(files, "origins").collect(Collectors.toSet()),
                words(files, "replaced").collect(Collectors.toSet()));
    }

    private static Stream<String> words(Map<String, String> files, String name) {
        return Stream.of(files.getOrDefault(name, "").split(" ", -1)).filter(word -> !word.isEmpty());
    }

    /** Returns the time of the restore in a format that sorts; empty if the data was not restored. */
    String time() {
        return token.map(text -> text.substring(text.lastIndexOf('-') + 1)).orElse("");
    }
}
