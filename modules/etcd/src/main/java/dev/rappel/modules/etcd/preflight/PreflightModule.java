package dev.rappel.modules.etcd.preflight;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.host.binary.LocalReleaseCache;
import dev.rappel.modules.etcd.host.member.MemberDiscovery;
import dev.rappel.modules.etcd.rpc.AuthStatus;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that nothing blocks a change of version, and reports all problems at once. */
public final class PreflightModule implements Module<PreflightArguments, PreflightModule.State> {
    /** The observed state, opaque to other classes. */
    public static final class State {
        private final PreflightContext situation;

        State(PreflightContext situation) {
            this.situation = situation;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof State state && state.situation.equals(situation);
        }

        @Override
        public int hashCode() {
            return situation.hashCode();
        }
    }

    public static final ModuleSpec<PreflightArguments> SPEC = ModuleSpec.of(
                    "etcd.preflight", PreflightArguments.class, """
                    Checks that nothing blocks a version change. The checks run on all hosts in parallel \
                    and cover: one minor version at a time, patches with known bugs, authentication, \
                    learners, a downgrade in progress, alarms, members that are down, agreement between \
                    the member list and the inventory, free space, the release's architecture, clocks, \
                    units, and options that the target version lacks. All problems are reported at once, \
                    before anything is changed. An interrupted change may resume, and a completed one \
                    passes.\
                    """, """
                    - name: Run the preflight checks
                      etcd.preflight:
                        to: 3.6.14
                        archive: etcd-v3.6.14-linux-amd64.tar.gz
                      become: true
                      run_once: true
                    """)
            .results(
                    new DeclaredOutput(
                            "rewrites",
                            new ValueType.Items(ValueType.Simple.TEXT),
                            "The rewrites that will be applied to the members' configuration."),
                    new DeclaredOutput(
                            "left", ValueType.Simple.WHOLE, "How many members do not run the target version yet."),
                    new DeclaredOutput(
                            "version",
                            ValueType.Simple.TEXT,
                            "The target version, with the release's patch if it is known."),
                    new DeclaredOutput(
                            "authentication",
                            ValueType.Simple.BOOL,
                            "False if authentication is known to be disabled."));

    private final MemberDiscovery discovery;
    private final LocalReleaseCache releases;

    /**
     * @param discovery finds the member on each host
     * @param releases the local release archives
     */
    public PreflightModule(MemberDiscovery discovery, LocalReleaseCache releases) {
        this.discovery = discovery;
        this.releases = releases;
    }

    @Override
    public ModuleSpec<PreflightArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<PreflightArguments> call) {
        Optional<FileContent.Local> archive = Optional.ofNullable(
                        call.contents().get("archive"))
                .filter(FileContent.Local.class::isInstance)
                .map(FileContent.Local.class::cast);
        return new ObservationMethod.Direct<>(host -> new State(PreflightContext.at(
                host,
                MemberAccessByHost.of(call, PreflightArguments::access),
                archive,
                call.args().image(),
                MinorVersion.of(call.args().to()),
                discovery,
                releases)));
    }

    @Override
    public Change<State> diff(State state, ModuleCall<PreflightArguments> call) {
        List<ClusterProblem> findings = PreflightChecks.of(state.situation, call.args());
        if (!findings.isEmpty()) {
            return new Change.Blocked<>(ProblemsText.seen(findings), ProblemsText.help(findings));
        }
        List<Act> warnings = new ArrayList<>();
        PreflightChecks.outage(state.situation, call.args())
                .ifPresent(outage -> warnings.add(Act.quiet(Act.Kind.CHECK, "clients", outage)));
        List<String> oneWay = PreflightChecks.oneWay(state.situation, call.args());
        if (!oneWay.isEmpty()) {
            warnings.add(
                    Act.quiet(
                            Act.Kind.CHECK,
                            "way back",
                            "no safe rollback for "
                                    + String.join(", ", oneWay)
                                    + ", which run a release older than 3.4.32; a member that fails remains on the new version"));
        }
        // Warnings appear once, in the plan, and block nothing.
        return warnings.isEmpty() || call.done().isPresent()
                ? new Change.None<>()
                : new Change.Some<>(warnings, state, Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<PreflightArguments> call, Act act) {
        return ModuleCall.nothing();
    }

    @Override
    public Undo undo(State before, ModuleCall<PreflightArguments> call, Change.Some<State> change) {
        return new Undo.Nothing();
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<PreflightArguments> call) {
        return new ResultBuilder()
                .put("rewrites", rewrites(state, call))
                .put("left", PreflightChecks.left(state.situation, call.args()))
                .put("version", state.situation.target(call.args().to()).written())
                .put("authentication", state.situation.authStatus() != AuthStatus.OFF)
                .fields();
    }

    private static Value.ListValue rewrites(State state, ModuleCall<PreflightArguments> call) {
        return new Value.ListValue(PreflightChecks.rewrites(state.situation, call.args()).stream()
                .<Value>map(Value.Text::new)
                .toList());
    }

    /** Reports the configuration changes with {@code -v}. The plan of {@code etcd.config} shows them line by line. */
    @Override
    public Optional<Message> message(State state, ModuleCall<PreflightArguments> call) {
        Value.ListValue rewrites = rewrites(state, call);
        return rewrites.items().isEmpty() ? Optional.empty() : Optional.of(new Message(rewrites, 1));
    }
}
