package dev.rappel.modules.etcd.change;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.member.discovery.Binary;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.DataDirectory;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberFile;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.discovery.TranslatedFile;
import dev.rappel.modules.etcd.member.discovery.VersionLink;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes old binaries and configuration backups that earlier changes left on a host. */
final class CleanUpModule implements Remover<CleanUpArguments, CleanUpModule.State> {
    private static final NoteKind KEPT_DATA = new NoteKind("etcd-old-data-kept");

    /** What a restore, a removal or a failed creation has moved aside; see leftovers.sh. */
    private static final Pattern FORMER_DATA =
            Pattern.compile(".*/(member\\.(before|removed)-|removed-\\d|[^/]*\\.failed-\\d)[^/]*");

    /** A file or directory, with its size. */
    record Leftover(String path, long bytes) {
        /** Whether it is a member's former data, which may hold the only copy of some writes. */
        boolean isFormerData() {
            return FORMER_DATA.matcher(path).matches();
        }

        boolean isRemovedData() {
            return path.contains("/member.removed-");
        }
    }

    record State(Member member, List<Leftover> leftovers) {
        State {
            leftovers = List.copyOf(leftovers);
        }

        List<Leftover> kept(CleanUpArguments args) {
            return leftovers.stream()
                    .filter(old -> old.isFormerData() && !args.oldData())
                    .toList();
        }
    }

    static final ModuleSpec<CleanUpArguments> SPEC = ModuleSpec.of("etcd.clean_up", CleanUpArguments.class, """
        Removes files left on the host by earlier etcd changes: backups of binaries, staged \
        releases, backups of configuration files and certificates, data that a restore \
            staged, and temporary files of interrupted runs. Rollbacks need these files, so clean \
            up only once the change is final. A member's former data stays, unless `old_data` is set.\
        """, """
        - name: Remove the leftovers of earlier runs
          etcd.clean_up:
          become: true
        """)
            .results(Outputs.integer("size", "The total size of the remaining leftover files, in bytes."));

    private static final List<String> TLS_FILE_OPTIONS = Stream.of("", "peer-")
            .flatMap(
                    side -> Stream.of("trusted-ca-file", "cert-file", "key-file", "client-cert-file", "client-key-file")
                            .map(side::concat))
            .toList();

    private final MemberDiscovery discovery;

    CleanUpModule(BinaryVersionCache digests) {
        this.discovery = new MemberDiscovery(digests);
    }

    @Override
    public ModuleSpec<CleanUpArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<CleanUpArguments> call) {
        String unit = call.args().unit();
        return new ObservationMethod.Direct<>(host -> {
            Member member = discovery.on(host, unit);
            return new State(member, leftovers(host, member));
        });
    }

    static List<Leftover> leftovers(HostAccess host, Member member) throws Failure, InterruptedException {
        List<String> parameters = new ArrayList<>(List.of(member.unit()));
        // Until the member has been restarted, a backup may be the only copy of what it runs with.
        parameters.add(member.runsOldConfig() ? "keep-backups" : "list-backups");
        for (Binary binary : member.binaries().values()) {
            parameters.add(binary.path());
            binary.link().map(VersionLink::path).ifPresent(parameters::add);
        }
        // A kept etcdutl may outlive the installed one, which 3.4 does not have.
        Optional.ofNullable(member.binaries().get("etcd"))
                .ifPresent(etcd -> parameters.add(
                        Path.of(etcd.path()).resolveSibling("etcdutl").toString()));
        parameters.add("--");
        member.files().stream().map(MemberFile::path).distinct().forEach(parameters::add);
        member.translatedFiles().stream().map(TranslatedFile::path).forEach(parameters::add);
        Optional<MemberConfig> config = member.supportedMinor().map(member::config);
        for (String option : TLS_FILE_OPTIONS) {
            config.flatMap(c -> c.value(option))
                    .filter(path -> path.startsWith("/"))
                    .ifPresent(parameters::add);
        }
        // kubeadm keeps the API server's client certificate one level above etcd's own.
        config.flatMap(c -> c.value("trusted-ca-file"))
                .filter(path -> path.matches("/.*/pki/etcd/[^/]+"))
                .ifPresent(path -> parameters.add(path.replaceFirst("etcd/[^/]+$", "apiserver-etcd-client.crt")));
        parameters.add("--");
        member.data().stream().map(DataDirectory::path).forEach(parameters::add);
        member.hostPath("wal-dir").filter(path -> path.startsWith("/")).ifPresent(parameters::add);
        ScriptResult reply = host.run(ScriptFactory.reading(
                MemberScripts.withEditedFiles("leftovers.sh"), parameters.toArray(String[]::new)));
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot list the files left by earlier changes")
                    .why(String.join(" ", reply.lastLines()));
        }
        return reply.out()
                .lines()
                .distinct()
                .map(line -> line.split("\t", 2))
                .map(parts -> new Leftover(parts[1], Long.parseLong(parts[0]) << 10))
                .toList();
    }

    @Override
    public List<String> removals(ModuleCall<CleanUpArguments> call) {
        return List.of("the files that are left from earlier changes to etcd");
    }

    @Override
    public Change<State> diff(State state, ModuleCall<CleanUpArguments> call) {
        List<Leftover> kept = state.kept(call.args());
        if (kept.equals(state.leftovers)) {
            return new Change.None<>();
        }
        if (state.member.isDeployed() && !state.member.isRunning() && !isRetired(state)) {
            return new Change.Blocked<>(
                    "the member is not serving and may still need the files kept by earlier changes",
                    "run etcd-health.yml; clean up once the member is healthy");
        }
        if (state.member.runsOldBinary()) {
            return new Change.Blocked<>(
                    "the member is still running the old binary", "restart it first: etcd-rolling-restart.yml");
        }
        List<Act> acts =
                // The data of a removed member goes last: a second run recognizes a retired host by
                // it.
                state.leftovers.stream()
                        .filter(old -> !kept.contains(old))
                        .sorted(Comparator.comparing(Leftover::isRemovedData))
                        .map(old -> Act.quiet(
                                Act.Kind.REMOVE,
                                old.path(),
                                QuantityText.size(old.bytes())
                                        + (old.isFormerData() ? " of a member's former data" : ""),
                                ScriptFactory.step(MemberDiscovery.text("remove-leftover.sh"), old.path())))
                        .toList();
        return new Change.Some<>(acts, new State(state.member, kept), Set.of());
    }

    @Override
    public Notices notices(State state, ModuleCall<CleanUpArguments> call) {
        String kept = state.kept(call.args()).stream()
                .map(old -> old.path() + " (" + QuantityText.size(old.bytes()) + ")")
                .collect(Collectors.joining(", "));
        return kept.isEmpty()
                ? Notices.NONE
                : Notices.of(KEPT_DATA.of(
                        "the member's former data is kept, because it may have writes that the cluster lacks: " + kept
                                + "; to delete it too, add -e " + CleanUpArguments.OLD_DATA_VARIABLE + "=true"));
    }

    /**
     * Whether the member has been retired by {@code etcd.leave}, which disables its unit and moves its data aside.
     */
    private static boolean isRetired(State state) {
        Member member = state.member;
        return member.process().isEmpty()
                && !member.isStarting()
                && !member.startsWithHost()
                && state.leftovers.stream().anyMatch(Leftover::isRemovedData)
                && member.data().stream().allMatch(directory -> directory.dbBytes() == 0);
    }

    @Override
    public Undo undo(State before, ModuleCall<CleanUpArguments> call, Change.Some<State> change) {
        return new Undo.Impossible("deleted files cannot be restored");
    }

    @Override
    public Optional<Message> message(State state, ModuleCall<CleanUpArguments> call) {
        return state.leftovers.isEmpty() && call.done().isEmpty()
                ? Optional.of(new Message(new Value.Text("no files are left from earlier changes"), 0))
                : Optional.empty();
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<CleanUpArguments> call) {
        return new ResultBuilder()
                .put("size", state.leftovers.stream().mapToLong(Leftover::bytes).sum())
                .fields();
    }
}
