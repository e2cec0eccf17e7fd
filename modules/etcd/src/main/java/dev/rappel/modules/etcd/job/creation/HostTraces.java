package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import dev.rappel.modules.etcd.access.probe.OtherEtcdInstances;
import dev.rappel.modules.etcd.access.survey.InitialCluster;
import dev.rappel.modules.etcd.format.config.BootstrapFile;
import dev.rappel.modules.etcd.member.discovery.DataDirectory;
import dev.rappel.modules.etcd.member.discovery.LimitedJob;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a host has of etcd, before or during a creation.
 *
 * @param data the directories that hold a member's data
 * @param walSegments those of the installed member
 * @param files the SHA-256 of the files that exist among those that a creation writes, by path
 * @param isRappels whether {@code etcd.install} has written the configuration
 */
record HostTraces(
        Member member,
        List<String> data,
        List<String> walSegments,
        Map<String, String> files,
        MemberLayout layout,
        boolean isRappels,
        Optional<BootstrapFile> bootstrap) {
    private static final long MAX_FILE_BYTES = 1 << 20;

    static HostTraces on(HostAccess host, MemberDiscovery discovery, String unit, NewMemberSettings settings)
            throws Failure, InterruptedException {
        Member member = discovery.on(host, unit);
        LimitedJob.CREATE.requireSupported(member);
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
                                        NewMember.paths(unit, settings.layout()))
                                .toArray(String[]::new))
                .output(host));
        Map<String, String> files = byPath(lines.all("file"));

        return new HostTraces(
                member,
                Stream.concat(
                                lines.all("data").stream(),
                                member.data().stream()
                                        .filter(directory -> directory.dbBytes() > 0)
                                        .map(DataDirectory::path))
                        .distinct()
                        .toList(),
                lines.all("log"),
                files,
                settings.layout(),
                text(host, files, settings.layout().environmentFile()).startsWith(NewMember.HEADING),
                BootstrapFile.parse(text(host, files, settings.layout().bootstrapFile())));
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

    boolean has(Upload file) {
        return file.content().sha256().equals(files.get(file.target()));
    }

    /** Reads what {@link ResetRules} decide on. */
    ResetRules.Evidence evidence(HostAccess host) throws Failure, InterruptedException {
        return new ResetRules.Evidence(
                summary(host.name()),
                history(host),
                InitialCluster.peerUrls(member.option("initial-cluster").orElse(""))
                        .keySet());
    }

    private WalHistory history(HostAccess host) throws Failure, InterruptedException {
        CreationRules.Host summary = summary(host.name());
        String dataDir = member.option("data-dir").orElse("");
        if (!summary.hasStarted()) {
            return WalHistory.NONE;
        } else if (summary.bootstrap().isEmpty()
                || dataDir.isEmpty()
                || !List.of(dataDir, BootstrapModule.walDirectory(member)).containsAll(data)) {
            return WalHistory.USED;
        } else if (walSegments.isEmpty()) {
            return summary.isUnfinished() && !mayHaveKeys(host, dataDir) ? WalHistory.NONE : WalHistory.USED;
        }
        WalHistory history = walSegments.size() == 1 && walSegments.getFirst().endsWith(WalHistory.FIRST_SEGMENT)
                ? WalHistory.read(host, walSegments.getFirst())
                : WalHistory.USED;
        return history == WalHistory.USED || mayHaveKeys(host, dataDir) ? WalHistory.USED : history;
    }

    /** The WAL may have been deleted or replaced by hand. */
    private boolean mayHaveKeys(HostAccess host, String dataDir) throws Failure, InterruptedException {
        return member.data().stream().anyMatch(directory -> directory.dbBytes() > 0)
                && HostDatabase.read(host, dataDir + "/member/snap/db", BackendSummary::read)
                        .filter(database -> database.revision() <= 1)
                        .isEmpty();
    }

    /** Returns what {@link CreationRules} decide on. */
    CreationRules.Host summary(String name) {
        OtherEtcdInstances others = member.host().otherInstances();
        Optional<String> foreign = Optional.empty();
        // A server beside a member that Rappel has created does not make that member foreign.
        boolean supervised =
                others.servers().stream().anyMatch(server -> server.place() != OtherEtcdInstances.Place.PROCESS);
        if ((supervised && !isRappels) || others.managed().isPresent()) {
            foreign = Optional.of("another etcd runs there");

        } else if (!isRappels && member.isDeployed()) {
            foreign = Optional.of("it has the unit " + member.unit()
                    + BootstrapModule.bootstrapFile(member)
                            .filter(file -> !file.path().equals(layout.bootstrapFile()))
                            .map(file -> ", whose " + file.path() + " is not in etcd_config_dir")
                            .orElse(""));
        } else if (!isRappels && !data.isEmpty()) {
            foreign = Optional.of("it has etcd data in " + data.getFirst());
        } else if (isRappels && files.containsKey(layout.bootstrapFile()) && bootstrap.isEmpty()) {
            foreign = Optional.of("its " + layout.bootstrapFile() + " was edited");
        }
        Optional<BootstrapFile> own = bootstrap.filter(_ -> isRappels);
        // A wiped member creates an empty database each time that it fails to start, but no WAL.
        boolean hasData = own.filter(file -> !file.isNew()).isPresent()
                ? !walSegments.isEmpty()
                : !data.isEmpty() || !walSegments.isEmpty();
        return new CreationRules.Host(name, foreign, hasData, member.process().isPresent(), own);
    }
}
