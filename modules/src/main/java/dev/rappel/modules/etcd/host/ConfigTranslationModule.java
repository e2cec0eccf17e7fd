package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.config.ConfigTranslation;
import dev.rappel.modules.etcd.config.ConfigTranslation.FileChange;
import dev.rappel.modules.etcd.config.ConfigTranslator;
import dev.rappel.modules.etcd.host.DiscoveredMember.FoundText;
import dev.rappel.modules.etcd.version.MinorVersion;
import dev.rappel.modules.systemd.PlannedUnitState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.schmizz.sshj.common.Message;

/** Translates a member's configuration for a neighbouring minor version. */
public final class ConfigTranslationModule
        implements Module<ConfigTranslationArguments, DiscoveredMember> {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String NOTES = BinaryModule.FOLDER + "/config/";
    private final MemberDiscovery discovery;

    ConfigTranslationModule(ProgramVersionCache digests) {
        this.discovery = new MemberDiscovery(digests);
    }

    @Override
    public ModuleSpec<ConfigTranslationArguments> spec() {
        return MemberModuleSpecs.CONFIG;
    }

    @Override
    public ObservationMethod<DiscoveredMember> observe(
            ModuleCall<ConfigTranslationArguments> call) {
        String unit = call.args().unit();
        return new ObservationMethod.Scripted<>(
                discovery.ask(unit), reply -> discovery.answer(unit, reply));
    }

    /** The options of a running member are partly read from its process. */
    @Override
    public DiscoveredMember predict(
            DiscoveredMember observed,
            ModuleCall<ConfigTranslationArguments> call,
            List<Act> earlier) {
        return PlannedUnitState.runsAfter(earlier, observed.unit()).orElse(true)
                ? observed
                : observed.stopped();
    }

    @Override
    public Change<DiscoveredMember> diff(
            DiscoveredMember member, ModuleCall<ConfigTranslationArguments> call) {
        Optional<HostProblem> refusal = member.supervisor().refusal(member);
        if (refusal.isPresent()) {
            return refusal.get().blocked();
        }
        MinorVersion to = MinorVersion.of(call.args().to());
        Optional<MinorVersion> from =
                call.args().from().or(member::installed).map(MinorVersion::of);
        if (from.isEmpty()) {
            return new Change.Blocked<>(
                    "the version that the configuration is written for is not known",
                    "say it: `from: 3.7`");
        }
        if (!ConfigTranslator.knows(from.get(), to)) {
            return new Change.Blocked<>(
                    "there is no way from etcd " + from.get() + " to " + to,
                    "go one minor version at a time, between 3.4 and 3.7");
        }
        Optional<PreviousMinorConfig> before = PreviousMinorConfig.of(member, from.get(), to);
        if (before.isPresent()) {
            return restored(member, before.get(), from.get(), to);
        }
        if (!call.args().translate()) {
            return new Change.None<>();
        }
        ConfigTranslation done =
                ConfigTranslator.translate(member.config(from.get()), from.get(), to);
        if (!done.refusals().isEmpty()) {
            return new Change.Blocked<>(
                    done.refusals().stream()
                            .map(r -> r.setting() + " (" + r.where() + "): " + r.why())
                            .collect(Collectors.joining("; ")),
                    done.refusals().getFirst().help());
        }
        if (done.files().isEmpty()) {
            return new Change.None<>();
        }
        List<Act> acts = new ArrayList<>();
        String version = BinaryModule.plain(call.args().to());
        acts.add(
                ConfigFileInstaller.check(
                        call.args().to().toString(), BinaryModule.FOLDER + "/" + version, done));
        boolean begun = PreviousMinorConfig.isUnderWay(member, from.get());
        for (FileChange file : done.files()) {
            acts.add(
                    ConfigFileInstaller.write(
                            member, done, file, noted(member, file, from.get(), to, begun)));
            begun = true;
        }
        return new Change.Some<>(acts, ConfigFileInstaller.promised(member, done), Set.of());
    }

    private static Change<DiscoveredMember> restored(
            DiscoveredMember member,
            PreviousMinorConfig before,
            MinorVersion from,
            MinorVersion to) {
        List<Act> acts = new ArrayList<>();
        for (DiscoveredMember.Past past : before.files()) {
            Optional<FoundText> now = ConfigFileInstaller.found(member, past.path());
            String text = now.map(FoundText::text).orElse("");
            boolean stays = past.before().isPresent();
            acts.add(
                    new Act(
                            stays ? Act.Kind.CHANGE : Act.Kind.REMOVE,
                            past.path(),
                            (stays ? "as it was with etcd " : "was not there with etcd ") + to,
                            Optional.of(
                                    new Act.Difference(
                                            ConfigFileInstaller.text(text),
                                            ConfigFileInstaller.text(past.before().orElse("")))),
                            false,
                            stays
                                    ? putBack(member, past, past.before().get(), from)
                                    : List.of(
                                            MemberScripts.run("gone.sh", DEADLINE, past.path()))));
        }
        return acts.isEmpty()
                ? new Change.None<>()
                : new Change.Some<>(acts, before.restored(member), Set.of());
    }

    private static List<Step> putBack(
            DiscoveredMember member, DiscoveredMember.Past past, String text, MinorVersion from) {
        List<Step> steps = new ArrayList<>(member.supervisor().beforeEdit(member));
        steps.add(keep(past.path(), from));
        steps.add(
                ConfigFileInstaller.put(
                        past.path(), text, ConfigFileInstaller.found(member, past.path())));
        steps.add(MemberScripts.run("settle.sh", DEADLINE, past.path()));
        return steps;
    }

    /** The steps that keep the way back, before a file is written. */
    private static List<Step> noted(
            DiscoveredMember member,
            FileChange file,
            MinorVersion from,
            MinorVersion to,
            boolean begun) {
        String notes = NOTES + member.unit() + "." + from;
        String sum = Sha256.of(file.after().getBytes(StandardCharsets.UTF_8));
        Step note =
                MemberScripts.run(
                        "note.sh",
                        DEADLINE,
                        notes,
                        begun ? "more" : "new",
                        sum,
                        file.path(),
                        to.toString());
        return ConfigFileInstaller.found(member, file.path()).isPresent()
                ? List.of(keep(file.path(), from), note)
                : List.of(note);
    }

    private static Step keep(String path, MinorVersion from) {
        return MemberScripts.run("keep.sh", DEADLINE, path, kept(path, from));
    }

    /** Beside the file, but not where a unit that reads {@code /etc/etcd.d/*} would find it too. */
    private static String kept(String path, MinorVersion from) {
        int name = path.lastIndexOf('/') + 1;
        return path.substring(0, name) + "." + path.substring(name) + ".rappel-" + from;
    }

    @Override
    public Value.Fields act(HostAccess host, ModuleCall<ConfigTranslationArguments> call, Act act)
            throws Failure, InterruptedException {
        return ConfigFileInstaller.act(host, act);
    }

    @Override
    public Undo undo(
            DiscoveredMember before,
            ModuleCall<ConfigTranslationArguments> call,
            Change.Some<DiscoveredMember> change) {
        return ConfigFileInstaller.undo(before, change.acts());
    }

    @Override
    public Value.Fields result(
            DiscoveredMember member, ModuleCall<ConfigTranslationArguments> call) {
        LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
        Optional<MinorVersion> minor =
                call.args().from().or(member::installed).map(MinorVersion::of);
        fields.put(
                "config_file",
                new Value.Text(
                        minor.filter(m -> ConfigTranslator.knows(m, m))
                                .flatMap(m -> member.config(m).configFile())
                                .orElse("")));
        return new Value.Fields(fields);
    }

    /**
     * Reminds of options that were changed since the way down: they are translated back, and may
     * lack options of before.
     */
    @Override
    public Optional<Message> message(
            DiscoveredMember member, ModuleCall<ConfigTranslationArguments> call) {
        MinorVersion to = MinorVersion.of(call.args().to());
        Optional<MinorVersion> from =
                call.args().from().or(member::installed).map(MinorVersion::of);
        if (from.isEmpty() || PreviousMinorConfig.of(member, from.get(), to).isPresent()) {
            return Optional.empty();
        }
        List<String> kept =
                PreviousMinorConfig.written(member, from.get(), to).stream()
                        .filter(p -> p.before().isPresent())
                        .filter(p ->
                                !ConfigFileInstaller.found(member, p.path())
                                        .map(FoundText::text)
                                        .equals(p.before()))
                        .map(p -> kept(p.path(), to))
                        .toList();
        return kept.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Message(
                                new Value.Text(
                                        "the configuration has changed since it was written for"
                                                + " etcd "
                                                + to
                                                + ", and may lack options that it had then: check "
                                                + String.join(", ", kept)),
                                0));
    }
}
