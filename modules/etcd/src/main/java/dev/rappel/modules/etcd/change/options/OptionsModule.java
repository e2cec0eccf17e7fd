package dev.rappel.modules.etcd.change.options;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.format.config.ConfigTranslation;
import dev.rappel.modules.etcd.format.config.ConfigTranslation.FileChange;
import dev.rappel.modules.etcd.format.config.OptionResourceCosts;
import dev.rappel.modules.etcd.format.config.OptionSetter;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.ConfigFileInstaller;
import dev.rappel.modules.etcd.member.discovery.DataDirectory;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.VersionChangeCheck;
import dev.rappel.modules.etcd.member.peer.PeerUrlCheck;
import dev.rappel.modules.etcd.member.start.BinaryTrial;
import dev.rappel.modules.etcd.member.start.PlannedConfigFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Sets options in the configuration files of a member. */
public final class OptionsModule implements ResultlessModule<OptionsArguments, OptionsModule.State> {
    /**
     * @param listed the member's entry in the member list; queried only if its peer listeners
     *     change
     * @param rejection the error with which the installed binary rejects the new values
     * @param denial why the guards would deny the restart that loads the new values
     * @param lifted what may still shrink the database
     */
    record State(
            Member member,
            Optional<ListedMember> listed,
            Optional<String> rejection,
            Optional<HostProblem> denial,
            Change.Lifted lifted) {
        State(Member member, Optional<ListedMember> listed, Optional<String> rejection, Optional<HostProblem> denial) {
            this(member, listed, rejection, denial, Change.Lifted.BY_ACTS);
        }

        State with(Member other) {
            return new State(other, listed, rejection, denial, lifted);
        }
    }

    /** @param denial why the guards would deny the restart that loads the options */
    public record OptionsWritten(String unit, Optional<HostProblem> denial) implements Effect {}

    /** Asks, for a plan, whether the state of the peers allows a restart. */
    @FunctionalInterface
    public interface PeerCheck {
        Optional<HostProblem> denial(Etcd etcd, Member member, List<String> peerUrls)
                throws Failure, InterruptedException;
    }

    public static final ModuleSpec<OptionsArguments> SPEC =
            ModuleSpec.of("etcd.options", OptionsArguments.class, """
                Sets options of the member wherever they are defined: as a flag in the unit, as \
                a variable, or in the configuration file. A new option is added to the \
                configuration file or to a drop-in. The installed binary validates the values \
                before any file is changed; they take effect after `etcd.start`.\
                """, """
                - name: Write raft snapshots more often
                  etcd.options:
                    options: {snapshot-count: 10000}
                  become: true
                """);

    private final MemberDiscovery discovery;

    private final PeerCheck peerCheck;

    public OptionsModule(BinaryVersionCache digests, PeerCheck peerCheck) {
        this.peerCheck = peerCheck;
        this.discovery = new MemberDiscovery(digests);
    }

    @Override
    public ModuleSpec<OptionsArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<OptionsArguments> call) {
        return new ObservationMethod.Direct<>(host -> observe(host, call));
    }

    private State observe(HostAccess host, ModuleCall<OptionsArguments> call) throws Failure, InterruptedException {
        Member member = discovery.on(host, call.args().access().unit());
        Map<String, String> options = call.args().options();
        Optional<MinorVersion> minor = member.supportedMinor();
        Optional<ConfigTranslation> translation = minor.map(m -> OptionSetter.set(member.config(m), m, options, ""))
                .filter(change -> !change.files().isEmpty());
        if (minor.isEmpty() || translation.isEmpty()) {
            return new State(member, Optional.empty(), Optional.empty(), Optional.empty());
        }
        // A configuration file takes durations as bare numbers, which flags do not; OptionSetter
        // checks those.
        boolean inFile = member.config(minor.get()).configFile().isPresent();
        List<String> flags = options.entrySet().stream()
                .filter(option -> !option.getValue().isEmpty() && ConfigSetting.isLiteral(option.getValue()))
                .filter(option -> !inFile || !option.getValue().matches("-?[0-9]+"))
                .map(option -> "--" + option.getKey() + "=" + option.getValue())
                .toList();
        Etcd etcd = Etcd.of(host, call);
        return new State(
                member,
                options.containsKey(PeerUrlCheck.OPTION)
                        ? PeerUrlCheck.listed(etcd, call.args().wantedPeerUrls())
                        : Optional.empty(),
                BinaryTrial.rejection(host, member.etcd().orElseThrow().location(), flags),
                peerCheck.denial(etcd, member, call.args().wantedPeerUrls()));
    }

    @Override
    public State predict(State observed, ModuleCall<OptionsArguments> call, List<Act> earlier) {
        return new State(
                PlannedConfigFiles.afterAll(observed.member, earlier),
                observed.listed,
                observed.rejection,
                observed.denial,
                KeepsStartConditions.liftedAfter(earlier));
    }

    @Override
    public Change<State> diff(State state, ModuleCall<OptionsArguments> call) {
        Member member = state.member();
        Optional<HostProblem> refusal = member.supervisor().refusal(member);
        if (refusal.isPresent()) {
            return refusal.get().blocked();
        }
        Optional<MinorVersion> minor = member.supportedMinor();
        if (minor.isEmpty()) {
            return VersionChangeCheck.missingBinary(member).blocked();
        }
        ConfigTranslation translation = OptionSetter.set(
                member.config(minor.get()),
                minor.get(),
                call.args().options(),
                call.args().why());
        if (!translation.refusals().isEmpty()) {
            return new Change.Blocked<>(
                    translation.refusals().stream()
                            .map(r -> r.setting() + ": " + r.why())
                            .collect(Collectors.joining("; ")),
                    translation.refusals().getFirst().help());
        }
        if (translation.files().isEmpty()) {
            return new Change.None<>();
        }
        if (state.rejection().isPresent()) {
            return new Change.Blocked<>(
                    "etcd "
                            + member.installed().orElseThrow().written()
                            + " rejects the new options: "
                            + state.rejection().get(),
                    "use the flag's format: sizes in bytes (8589934592), durations with a unit (5s), switches as true or false");
        }
        long database =
                member.data().stream().mapToLong(DataDirectory::dbBytes).max().orElse(0);
        if (Optional.ofNullable(call.args().options().get("quota-backend-bytes"))
                .flatMap(OptionResourceCosts::quota)
                .filter(quota -> quota <= database)
                .isPresent()) {
            return new Change.Blocked<>(
                    "the database size is "
                            + QuantityText.size(database)
                            + ", so the cluster would reject writes with the new quota",
                    "choose a larger quota-backend-bytes, or shrink the database first: etcd-defrag.yml",
                    state.lifted());
        }
        Member predicted = ConfigFileInstaller.promised(member, translation);
        Optional<HostProblem> moved = state.listed()
                .flatMap(listed -> PeerUrlCheck.problem(
                        listed,
                        PeerUrlCheck.listenUrls(member.config(minor.get())),
                        PeerUrlCheck.listenUrls(predicted.config(minor.get()))))
                .or(() -> ClientUrlCheck.problem(member.config(minor.get()), predicted.config(minor.get())));
        if (moved.isPresent()) {
            return moved.get().blocked();
        }
        List<Act> acts = new ArrayList<>();
        acts.add(ConfigFileInstaller.check(
                member.installed().orElseThrow().written(),
                member.etcd().orElseThrow().location(),
                translation));
        for (FileChange file : translation.files()) {
            acts.add(ConfigFileInstaller.write(member, translation, file, List.of())
                    .withEffects(
                            List.of(new OptionsWritten(member.unit(), state.denial()), new KeepsStartConditions())));
        }
        return new Change.Some<>(acts, state.with(predicted), Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<OptionsArguments> call, Act act)
            throws Failure, InterruptedException {
        return ConfigFileInstaller.act(host, act);
    }

    @Override
    public Undo undo(State before, ModuleCall<OptionsArguments> call, Change.Some<State> change) {
        return ConfigFileInstaller.undo(before.member(), change.acts());
    }
}
