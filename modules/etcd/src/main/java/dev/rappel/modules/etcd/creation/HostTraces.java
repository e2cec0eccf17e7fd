package dev.rappel.modules.etcd.creation;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.config.BootstrapFile;
import dev.rappel.modules.etcd.host.member.DataDirectory;
import dev.rappel.modules.etcd.host.member.Member;
import dev.rappel.modules.etcd.host.member.MemberDiscovery;
import dev.rappel.modules.etcd.probe.OtherEtcdInstances;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a host has of etcd, before or during a creation.
 *
 * @param data the directories that hold a member's data
 * @param hasLog whether the installed member has a WAL
 * @param files the SHA-256 of the files that exist among those that a creation writes, by path
 * @param freeBytes the free space for the data directory and for the binaries, by directory
 * @param isPrepared whether the account and the directories exist
 * @param isRappels whether {@code etcd.install} has written the configuration
 */
record HostTraces(
        Member member,
        List<String> data,
        boolean hasLog,
        Map<String, String> files,
        Map<String, Long> freeBytes,
        boolean isPrepared,
        boolean isRappels,
        Optional<BootstrapFile> bootstrap) {
    private static final long MAX_FILE_BYTES = 1 << 20;
    private static final long KIB = 1024;

    static HostTraces on(HostAccess host, MemberDiscovery discovery, String unit, NewMemberSettings settings)
            throws Failure, InterruptedException {
        Member member = discovery.on(host, unit);
        if (!member.host().isRoot()) {
            throw Failure.of(Failure.Kind.REFUSED, "only root may create a member")
                    .help("add `become: true` to the task");
        }
        Optional<String> wal = settings.option("wal-dir");
        KeywordLines lines = KeywordLines.parse(SafetyQuery.of(
                        "for existing etcd data",
                        ScriptFactory.text(HostTraces.class, "traces.sh"),
                        Stream.concat(
                                        Stream.of(
                                                settings.dataDir(),
                                                wal.orElse(""),
                                                BootstrapModule.walDirectory(member)),
                                        NewMember.paths(unit))
                                .toArray(String[]::new))
                .output(host));
        Map<String, String> files = byPath(lines.all("file"));
        Map<String, Long> free = new HashMap<>();
        byPath(lines.all("free")).forEach((path, kib) -> free.put(path, Long.parseLong(kib) * KIB));
        return new HostTraces(
                member,
                Stream.concat(
                                lines.all("data").stream(),
                                member.data().stream()
                                        .filter(directory -> directory.dbBytes() > 0)
                                        .map(DataDirectory::path))
                        .distinct()
                        .toList(),
                lines.first("log").isPresent(),
                files,
                free,
                lines.first("user").isPresent() && lines.all("directory").size() == (wal.isPresent() ? 3 : 2),
                text(host, files, NewMember.ENVIRONMENT_FILE).startsWith(NewMember.HEADING),
                BootstrapFile.parse(text(host, files, BootstrapFile.PATH)));
    }

    private static Map<String, String> byPath(List<String> lines) {
        return lines.stream()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(fields -> fields[1], fields -> fields[0], (first, _) -> first));
    }

    private static String text(HostAccess host, Map<String, String> files, String path)
            throws Failure, InterruptedException {
        return files.containsKey(path)
                ? new String(host.read(path, MAX_FILE_BYTES).orElseGet(() -> new byte[0]), StandardCharsets.UTF_8)
                : "";
    }

    /** Returns what {@link CreationRules} decide on. */
    CreationRules.Host summary(String name) {
        OtherEtcdInstances others = member.host().otherInstances();
        Optional<String> foreign = Optional.empty();
        if (!others.units().isEmpty()
                || !others.users().isEmpty()
                || others.container()
                || others.managed().isPresent()) {
            foreign = Optional.of("another etcd runs there");
        } else if (member.isContained()) {
            foreign = Optional.of("it has a member in a container");
        } else if (!isRappels && member.isDeployed()) {
            foreign = Optional.of("it has the unit " + member.unit());
        } else if (!isRappels && !data.isEmpty()) {
            foreign = Optional.of("it has etcd data in " + data.getFirst());
        } else if (isRappels && files.containsKey(BootstrapFile.PATH) && bootstrap.isEmpty()) {
            foreign = Optional.of("its " + BootstrapFile.PATH + " was edited");
        }
        Optional<BootstrapFile> own = bootstrap.filter(_ -> isRappels);
        // A wiped member creates an empty database each time that it fails to start, but no WAL.
        boolean hasData = own.filter(file -> !file.isNew()).isPresent() ? hasLog : !data.isEmpty();
        return new CreationRules.Host(name, foreign, hasData, member.process().isPresent(), own);
    }
}
