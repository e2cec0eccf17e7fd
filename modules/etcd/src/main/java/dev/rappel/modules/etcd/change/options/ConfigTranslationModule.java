package dev.rappel.modules.etcd.change.options;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.change.binary.BinaryModule;
import dev.rappel.modules.etcd.change.binary.RollbackVersion;
import dev.rappel.modules.etcd.format.config.ConfigTranslation;
import dev.rappel.modules.etcd.format.config.ConfigTranslation.FileChange;
import dev.rappel.modules.etcd.format.config.ConfigTranslator;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.CheckedTranslation;
import dev.rappel.modules.etcd.member.discovery.ConfigFileInstaller;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberFile;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.discovery.PreviousMinorConfig;
import dev.rappel.modules.etcd.member.discovery.TranslatedFile;
import dev.rappel.modules.etcd.member.start.PlannedConfigFiles;
import dev.rappel.modules.systemd.PlannedUnitState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Translates a member's configuration for an adjacent minor version. */
public final class ConfigTranslationModule implements Module<ConfigTranslationArguments, Member> {
    public static final ModuleSpec<ConfigTranslationArguments> SPEC = ModuleSpec.of(
                    "etcd.config", ConfigTranslationArguments.class, """
                    Translates the member's configuration for another minor version: unit, drop-ins, \
                    EnvironmentFile and configuration file. Renames options, removes those that the \
                    target version does not support, and sets changed defaults explicitly. Refuses \
                    if dropping an option would be harmful. If the new binary is staged on the host, \
                    that binary validates the result.\
                    """, """
                    - name: Translate the configuration for 3.6
                      etcd.config:
                        from: 3.7
                        to: 3.6.18
                    """)
            .results(Outputs.text("config_file", "The member's configuration file; empty if it uses none."));

    private static final NoteKind NOT_RESTORED = new NoteKind("etcd-configuration-not-restored");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String NOTES = MemberScripts.STAGING_DIRECTORY + "/config/";
    /** Marks the acts of a translation to a minor version. */
    private record Translation(Optional<MinorVersion> from, MinorVersion to) implements Effect {
        static Translation of(ModuleCall<ConfigTranslationArguments> call) {
            return new Translation(
                    call.args().from().map(MinorVersion::of),
                    MinorVersion.of(call.args().to()));
        }
    }

    private final MemberDiscovery discovery;

    public ConfigTranslationModule(BinaryVersionCache digests) {
        this.discovery = new MemberDiscovery(digests);
    }

    @Override
    public ModuleSpec<ConfigTranslationArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Member> observe(ModuleCall<ConfigTranslationArguments> call) {
        String unit = call.args().unit();
        return new ObservationMethod.Scripted<>(discovery.query(unit), reply -> discovery.answer(unit, reply));
    }

    /**
     * Treats the member as stopped if an earlier task stops it. This matters because the options of a running member
     * are partly read from its process.
     */
    @Override
    public Member predict(Member observed, ModuleCall<ConfigTranslationArguments> call, List<Act> earlier) {
        // Members that share a binary translate each other's options. Whichever has its turn first does so, and a plan
        // cannot know which that is, so it approves the translation for each.
        Translation same = Translation.of(call);
        Member edited = PlannedConfigFiles.afterAll(
                observed,
                earlier.stream().filter(act -> !act.effects().contains(same)).toList());
        return PlannedUnitState.runsAfter(earlier, observed.unit()).orElse(true) ? edited : edited.stopped();
    }

    @Override
    public Change<Member> diff(Member member, ModuleCall<ConfigTranslationArguments> call) {
        Change<Member> change = translate(member, call);
        if (!(change instanceof Change.Some<Member> some)) {
            return change;
        }
        List<Act> marked = some.acts().stream()
                .map(act -> act.withAddedEffects(List.of(Translation.of(call))))
                .toList();
        return new Change.Some<>(marked, some.promised(), some.unknown());
    }

    private static Change<Member> translate(Member member, ModuleCall<ConfigTranslationArguments> call) {
        Optional<HostProblem> refusal = member.supervisor().versionRefusal(member);
        if (refusal.isPresent()) {
            return refusal.get().blocked();
        }
        MinorVersion to = MinorVersion.of(call.args().to());
        Optional<MinorVersion> from = from(member, call);
        if (from.isEmpty()) {
            return new Change.Blocked<>(
                    "cannot determine which etcd version the configuration is written for",
                    "specify it, such as `from: 3.7`");
        }
        if (!ConfigTranslator.supports(from.get(), to)) {
            return new Change.Blocked<>(
                    "cannot translate the configuration from etcd " + from.get() + " to " + to,
                    "change one minor version at a time, between %s and %s"
                            .formatted(EtcdVersions.OLDEST, EtcdVersions.NEWEST));
        }
        Optional<PreviousMinorConfig> before = PreviousMinorConfig.of(member, from.get(), to);
        if (before.isPresent()) {
            return restored(member, before.get(), from.get(), to);
        }
        if (!call.args().translate()) {
            return new Change.None<>();
        }
        ConfigTranslation translation = CheckedTranslation.of(member, from.get(), to);
        if (!translation.refusals().isEmpty()) {
            if (returnsUnchanged(member, from.get(), to)) {
                return new Change.None<>();
            }
            return new Change.Blocked<>(
                    translation.refusals().stream()
                            .map(r -> r.setting() + " (" + r.where() + "): " + r.why())
                            .collect(Collectors.joining("; ")),
                    translation.refusals().getFirst().help());
        }
        if (translation.files().isEmpty()) {
            return new Change.None<>();
        }
        List<Act> acts = new ArrayList<>();
        String version = BinaryModule.plain(call.args().to());
        acts.add(ConfigFileInstaller.check(
                call.args().to().toString(), MemberScripts.STAGING_DIRECTORY + "/" + version, translation));
        boolean begun = PreviousMinorConfig.isUnderWay(member, from.get());
        for (FileChange file : translation.files()) {
            acts.add(ConfigFileInstaller.write(
                    member, translation, file, backupSteps(member, file, from.get(), to, begun)));
            begun = true;
        }
        return new Change.Some<>(acts, ConfigFileInstaller.promised(member, translation), Set.of());
    }

    /**
     * Whether a stopped member, whose options only its process could show, returns to a version that has run with them:
     * the host has kept that version, and leaving it needed no translation.
     */
    private static boolean returnsUnchanged(Member member, MinorVersion from, MinorVersion to) {
        MemberConfig config = member.config(from);
        return config.parseError().isPresent()
                && config.asWritten(from).parseError().isEmpty()
                && config.flagsRemovedBetween(from, to).isEmpty()
                && RollbackVersion.of(member, to, Optional.empty()).isPresent()
                && !member.isKeptFor(to, from);
    }

    private static Change<Member> restored(
            Member member, PreviousMinorConfig before, MinorVersion from, MinorVersion to) {
        List<Act> acts = new ArrayList<>();
        for (TranslatedFile past : before.files()) {
            Optional<MemberFile> now = ConfigFileInstaller.found(member, past.path());
            String text = now.map(MemberFile::text).orElse("");
            boolean existedBefore = past.before().isPresent();
            acts.add(new Act(
                            existedBefore ? Act.Kind.CHANGE : Act.Kind.REMOVE,
                            past.path(),
                            (existedBefore ? "restored from the backup for etcd " : "did not exist with etcd ") + to,
                            Optional.of(new Act.Difference(
                                    ConfigFileInstaller.text(text),
                                    ConfigFileInstaller.text(past.before().orElse("")))),
                            false,
                            existedBefore
                                    ? putBack(member, past, past.before().get(), from)
                                    : remove(member, past.path()))
                    .withEffects(ConfigFileInstaller.hiddenContent(now)));
        }
        return acts.isEmpty() ? new Change.None<>() : new Change.Some<>(acts, before.restored(member), Set.of());
    }

    private static List<Step> remove(Member member, String path) {
        List<Step> steps = new ArrayList<>(ConfigFileInstaller.beforeChange(member, path));
        steps.add(MemberScripts.run("gone.sh", TIMEOUT, path));
        return steps;
    }

    private static List<Step> putBack(Member member, TranslatedFile past, String text, MinorVersion from) {
        List<Step> steps = new ArrayList<>(ConfigFileInstaller.beforeChange(member, past.path()));
        steps.add(backUp(past.path(), from));
        steps.add(ConfigFileInstaller.put(past.path(), text, ConfigFileInstaller.found(member, past.path())));
        steps.add(MemberScripts.run("settle.sh", TIMEOUT, past.path()));
        return steps;
    }

    /** Returns the steps that back up a file and record its translation, for a rollback. */
    private static List<Step> backupSteps(
            Member member, FileChange file, MinorVersion from, MinorVersion to, boolean begun) {
        String notes = NOTES + member.unit() + "." + from;
        String sum = Sha256.of(file.after().getBytes(StandardCharsets.UTF_8));
        Step note =
                MemberScripts.run("note.sh", TIMEOUT, notes, begun ? "more" : "new", sum, file.path(), to.toString());
        return ConfigFileInstaller.found(member, file.path()).isPresent()
                ? List.of(backUp(file.path(), from), note)
                : List.of(note);
    }

    private static Step backUp(String path, MinorVersion from) {
        return MemberScripts.run("keep.sh", TIMEOUT, path, backupPath(path, from));
    }

    /**
     * Returns the backup path: a hidden sibling, so that a glob like {@code /etc/etcd.d/*} skips
     * it.
     */
    private static String backupPath(String path, MinorVersion from) {
        int name = path.lastIndexOf('/') + 1;
        return path.substring(0, name) + "." + path.substring(name) + ".rappel-" + from;
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<ConfigTranslationArguments> call, Act act)
            throws Failure, InterruptedException {
        return ConfigFileInstaller.act(host, act);
    }

    @Override
    public Undo undo(Member before, ModuleCall<ConfigTranslationArguments> call, Change.Some<Member> change) {
        return ConfigFileInstaller.undo(before, change.acts());
    }

    @Override
    public Value.MapValue result(Member member, ModuleCall<ConfigTranslationArguments> call) {
        String file = from(member, call)
                .filter(m -> ConfigTranslator.supports(m, m))
                .flatMap(m -> member.config(m).configFile())
                .orElse("");
        return new ResultBuilder().put("config_file", file).fields();
    }

    private static Optional<MinorVersion> from(Member member, ModuleCall<ConfigTranslationArguments> call) {
        return call.args().from().or(member::installed).map(MinorVersion::of);
    }

    /**
     * Says so if the configuration was edited since the downgrade, or its backup is lost. It is then translated instead of
     * restored, and may lack some of the original options.
     */
    @Override
    public Notices notices(Member member, ModuleCall<ConfigTranslationArguments> call) {
        MinorVersion to = MinorVersion.of(call.args().to());
        Optional<MinorVersion> from = from(member, call);
        if (from.isEmpty() || PreviousMinorConfig.of(member, from.get(), to).isPresent()) {
            return Notices.NONE;
        }
        List<TranslatedFile> written = PreviousMinorConfig.written(member, from.get(), to);
        List<String> lost = written.stream()
                .filter(TranslatedFile::lost)
                .map(p -> backupPath(p.path(), to))
                .toList();
        if (!lost.isEmpty()) {
            return Notices.of(NOT_RESTORED.of("the backup for etcd " + to
                    + " is missing or damaged, so the configuration may lack some of its original options: "
                    + String.join(", ", lost)));
        }
        List<String> kept = written.stream()
                .filter(p -> p.before().isPresent())
                .filter(p -> !ConfigFileInstaller.found(member, p.path())
                        .map(MemberFile::text)
                        .equals(p.before()))
                .map(p -> backupPath(p.path(), to))
                .toList();
        return kept.isEmpty()
                ? Notices.NONE
                : Notices.of(NOT_RESTORED.of("the configuration has changed since it was written for etcd " + to
                        + " and may be missing some of the original options; compare with " + String.join(", ", kept)));
    }
}
