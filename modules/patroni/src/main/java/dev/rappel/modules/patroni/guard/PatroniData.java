package dev.rappel.modules.patroni.guard;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MemberData;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.patroni.host.HostInstances;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Describes where a Patroni member keeps its data, and the commands that reset a cluster. */
final class PatroniData {
    private static final Pattern RESTORE = Pattern.compile(
            "\\b(?:(?:pgbackrest|pg_probackup\\S*|barman) (?:\\S+ )*(?:restore|recover)|wal-[eg] (?:\\S+ )*backup-fetch)(?!\\S)");
    private static final Pattern NEW_CLUSTER = Pattern.compile("\\bpatronictl (?:\\S+ )*remove(?!\\S)");

    private PatroniData() {}

    static MemberData query(HostAccess host, String unit) throws Failure, InterruptedException {
        return of(HostInstances.query(host).processes().stream()
                .filter(process -> PatroniMember.unitOf(process).equals(unit))
                .flatMap(process -> process.config().get("postgresql.data_dir").stream())
                .findFirst());
    }

    static MemberData of(Optional<String> directory) {
        return new MemberData(
                directory.map(path -> new MemberData.Location(path, "global/pg_control")).stream()
                        .toList(),
                directory.map(path -> Map.of("PGDATA", path)).orElse(Map.of()),
                RESTORE,
                NEW_CLUSTER);
    }
}
