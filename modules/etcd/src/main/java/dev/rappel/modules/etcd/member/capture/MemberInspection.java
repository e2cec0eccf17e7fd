package dev.rappel.modules.etcd.member.capture;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.config.ReferencedFiles;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.EtcdProcess;
import dev.rappel.modules.etcd.member.discovery.LimitedJob;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberFile;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.Occasion;
import dev.rappel.modules.etcd.member.start.StartChecks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Inspects the member on one host. */
record MemberInspection(Etcd etcd, Member member) {
    private static final String RUNTIME =
            SafetyQuery.withFunctions(ScriptFactory.text(MemberInspection.class, "runtime.sh"));
    private static final String PATHS = ScriptFactory.text(MemberInspection.class, "paths.sh");

    private static final long MAX_CRL_BYTES = 64 << 20;

    /** @param cluster all members, whose addresses this one must be able to resolve */
    InspectedMember inspect(ListedMember listed, List<ListedMember> cluster) throws Failure, InterruptedException {
        LimitedJob.REHEARSE.requireSupported(member);
        EtcdProcess process = member.process().orElseThrow(() -> refusal(member.unit() + " has no etcd process"));
        MinorVersion minor = MinorVersion.of(member.installed()
                .orElseThrow(() -> refusal("the etcd binary of " + member.unit() + " was not found")));
        MemberConfig config = member.config(minor);
        if (config.parseError().isPresent()) {
            throw refusal(config.parseError().get());
        }
        ReferencedFiles referenced = new ReferencedFiles(config, process.workingDirectory());
        KeyMaterial keyMaterial = KeyMaterial.of(referenced);
        MemberRuntime runtime = MemberRuntime.parse(run(
                RUNTIME,
                Stream.concat(Stream.of(member.unit(), Long.toString(process.pid())), hostNames(config, cluster))));
        List<WantedFile> wanted = Stream.of(configuration(process), binaries(), translations(), runtime.unitFiles())
                .flatMap(List::stream)
                .toList();
        String data = member.dataDirectory(config)
                .map(directory -> process.absolute(directory.path()))
                .orElseGet(() -> process.dataDir(config::value));
        Optional<String> wal = referenced.path("wal-dir");
        List<String> described = Stream.of(List.of(data), wal.stream().toList(), keyMaterial.all())
                .flatMap(List::stream)
                .toList();
        HostPaths paths = new HostPaths(run(
                PATHS,
                Stream.of(
                                wanted.stream().map(WantedFile::path),
                                described.stream(),
                                Stream.of(process.workingDirectory()),
                                referenced.logs().stream().map(MemberInspection::parent))
                        .flatMap(Function.identity())
                        .distinct()));
        FileSelection selection = FileSelection.of(wanted, keyMaterial.keys(), paths);
        List<String> blockers = Stream.concat(selection.blockers().stream(), missing(described, keyMaterial, paths))
                .toList();
        List<String> notes = new ArrayList<>(selection.notes());
        pendingRestart().ifPresent(notes::add);
        if (blockers.isEmpty()) {
            notes.addAll(tlsProblems());
            notes.addAll(TrustDifferences.of(keyMaterial, paths));
        }
        return new InspectedMember(
                etcd.host().name(),
                listed,
                member,
                config,
                runtime,
                paths,
                selection.files(),
                keyMaterial,
                revocationLists(keyMaterial, paths),
                data,
                wal,
                blockers,
                notes);
    }

    /** A file that holds a private key is not read. */
    private Map<String, RevocationList> revocationLists(KeyMaterial keyMaterial, HostPaths paths)
            throws Failure, InterruptedException {
        Map<String, RevocationList> lists = new HashMap<>();
        for (String path : keyMaterial.revocationLists()) {
            if (paths.find(path)
                    .filter(file -> file.kind() == HostEntry.Kind.TEXT || file.kind() == HostEntry.Kind.OPAQUE)
                    .isPresent()) {
                etcd.host()
                        .read(path, MAX_CRL_BYTES)
                        .flatMap(RevocationList::parse)
                        .ifPresent(list -> lists.put(path, list));
            }
        }
        return lists;
    }

    /** Reports what would block a restart. A copy lacks some of it, such as a key that does not match. */
    private List<String> tlsProblems() throws Failure, InterruptedException {
        return StartChecks.run(etcd, MemberStart.of(Occasion.HEALTH, member).with(MemberStart.Trait.STRICT))
                .tlsProblems()
                .stream()
                .map(problem -> "in production, " + problem.what().lines().collect(Collectors.joining(": ")))
                .toList();
    }

    private static Stream<String> missing(List<String> described, KeyMaterial keyMaterial, HostPaths paths) {
        return Stream.concat(
                described.stream()
                        .filter(path -> paths.find(path).isEmpty())
                        .map(path -> path + " does not exist, but the configuration names it"),
                keyMaterial.keyPairs().stream()
                        .map(KeyMaterial.KeyPairPaths::certificate)
                        .filter(path -> paths.find(path).isPresent()
                                && paths.certificate(path).isEmpty())
                        .map(path -> path + " holds no valid certificate"));
    }

    private Optional<String> pendingRestart() {
        return member.hasPendingRestart()
                ? Optional.of(
                        "the binary or configuration has changed since etcd started; the files on disk were copied")
                : Optional.empty();
    }

    private static Stream<String> hostNames(MemberConfig config, List<ListedMember> cluster) {
        List<String> urls = new ArrayList<>();
        config.settings().forEach(setting -> urls.add(setting.value()));
        cluster.forEach(other -> {
            urls.addAll(other.peerUrls());
            urls.addAll(other.clientUrls());
        });
        return InspectedMember.hostsIn(urls).stream().filter(name -> name.matches("(?![0-9.]+$)\\w[\\w.-]*"));
    }

    private List<WantedFile> configuration(EtcdProcess process) {
        return member.files().stream()
                .filter(text -> text.role() != MemberFile.Role.TRUSTED && !isLinkToCa(text))
                .map(text -> new WantedFile(
                        process.absolute(text.path()),
                        WantedFile.Use.CONFIGURATION,
                        text.role() != MemberFile.Role.SCRIPT && text.role() != MemberFile.Role.LINK))
                .toList();
    }

    private boolean isLinkToCa(MemberFile link) {
        return link.role() == MemberFile.Role.LINK
                && member.files().stream()
                        .anyMatch(text -> text.role() == MemberFile.Role.TRUSTED
                                && text.path().equals(link.text()));
    }

    /** Includes the versions kept by earlier runs, which a rollback reinstalls. */
    private List<WantedFile> binaries() {
        List<WantedFile> files = new ArrayList<>();
        member.binaries().forEach((name, binary) -> {
            files.add(new WantedFile(binary.path(), WantedFile.Use.ETCD_BINARY, name.equals("etcd")));
            binary.kept()
                    .forEach(version -> files.add(new WantedFile(
                            binary.versionedPath(version.written()), WantedFile.Use.ETCD_BINARY, false)));
        });
        return files;
    }

    /** Returns the records of earlier configuration translations and the original files, which a rollback restores. */
    private List<WantedFile> translations() {
        return member.translatedFiles().stream()
                .flatMap(file -> Stream.of(
                        MemberScripts.STAGING_DIRECTORY + "/config/" + member.unit() + "." + file.minor(),
                        file.path().replaceFirst("[^/]*$", ".$0") + ".rappel-" + file.minor()))
                .map(path -> new WantedFile(path, WantedFile.Use.CONFIGURATION, false))
                .toList();
    }

    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    private String run(String script, Stream<String> parameters) throws Failure, InterruptedException {
        ScriptResult result = etcd.host().run(ScriptFactory.reading(script, parameters.toArray(String[]::new)));
        if (!result.ok()) {
            throw refusal("its files cannot be inspected")
                    .evidence(result.err().lines().toList());
        }
        return result.out();
    }

    private Failure refusal(String why) {
        return Failure.of(
                        Failure.Kind.REFUSED,
                        "cannot capture the member on " + etcd.host().name())
                .why(why);
    }
}
