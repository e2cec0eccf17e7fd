package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MayStart;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.format.config.BootstrapFile;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberFile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Starts a new member for the first time. */
public record BootstrapModule(MemberDiscovery discovery)
        implements ResultlessModule<BootstrapModule.Arguments, BootstrapModule.State> {
    private static final Duration SCRIPT_MARGIN = Duration.ofMinutes(1);

    /** Arguments of {@code etcd.bootstrap}. */
    public record Arguments(
            @Doc("How long the member may take to write its first data.")
            @DefaultFromVariable("etcd_start_deadline")
            @DefaultValue("3m")
            @ExampleValue("15m")
            Duration deadline,

            @Doc("The systemd unit of the member.")
            @DefaultFromVariable(MemberAccess.UNIT_VARIABLE)
            @DefaultValue("etcd")
            @ExampleValue("etcd-main")
            String unit) {}

    /** @param file empty unless {@code etcd.install} has installed the member */
    record State(Optional<BootstrapFile> file, String path, String walDirectory) {}

    public static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("etcd.bootstrap", Arguments.class, """
            Enables and starts a member that `etcd.install` has installed, without waiting for a quorum. As soon as \
            the member has data, its `initial-cluster-state` becomes `existing`, so that it cannot form an empty \
            cluster after losing that data. Install all members before starting the first.\
            """, """
            - name: Start the member
              etcd.bootstrap:
              become: true
            """);

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            Member member = discovery.on(host, call.args().unit());
            Optional<MemberFile> file = bootstrapFile(member);
            return new State(
                    file.flatMap(found -> BootstrapFile.parse(found.text())),
                    file.map(MemberFile::path).orElse(""),
                    walDirectory(member));
        });
    }

    static Optional<MemberFile> bootstrapFile(Member member) {
        return member.files().stream()
                .filter(file -> BootstrapFile.parse(file.text()).isPresent())
                .findFirst();
    }

    static String walDirectory(Member member) {
        return member.option("wal-dir").orElse(member.option("data-dir").orElse("") + "/member/wal");
    }

    @Override
    public State predict(State observed, ModuleCall<Arguments> call, List<Act> earlier) {
        boolean isReset = earlier.stream().anyMatch(act -> act.effects().contains(new ResetModule.DataSetAside()));
        return earlier.stream()
                .flatMap(act -> act.effects(InstallModule.Installed.class))
                .findFirst()
                .map(installed -> new State(
                        Optional.of(new BootstrapFile("later", true)),
                        installed.bootstrapFile(),
                        installed.walDirectory()))
                .orElse(
                        isReset
                                ? new State(
                                        observed.file().map(file -> new BootstrapFile(file.token(), true)),
                                        observed.path(),
                                        observed.walDirectory())
                                : observed);
    }

    @Override
    public Change<State> diff(State state, ModuleCall<Arguments> call) {
        if (state.file().isEmpty()) {
            return new Change.Blocked<>("no new member is installed", "run `etcd.install` first");
        } else if (!state.file().get().isNew()) {
            return new Change.None<>();
        }
        String unit = MemberDiscovery.fullName(call.args().unit());
        BootstrapFile started = new BootstrapFile(state.file().get().token(), false);
        Act act = Act.quiet(
                        Act.Kind.CHANGE,
                        unit,
                        "start; enabled at boot; from then on it cannot bootstrap again",
                        ScriptFactory.step(
                                ScriptFactory.text(BootstrapModule.class, "bootstrap.sh"),
                                call.args().deadline().plus(SCRIPT_MARGIN),
                                unit,
                                state.walDirectory(),
                                state.path(),
                                started.text(),
                                Long.toString(call.args().deadline().toSeconds())))
                .withDetails(Map.of("action", "bootstrap"));
        return new Change.Some<>(
                List.of(act.withAddedEffects(List.of(new MayStart(new Disruption.Unit(unit), false)))),
                new State(Optional.of(started), state.path(), state.walDirectory()),
                Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act)
            throws Failure, InterruptedException {
        ScriptResult reply = StepRunner.run(host, act.steps().getFirst());
        if (!reply.ok()) {
            throw FirstQuorumModule.failure(
                    host,
                    act.subject(),
                    KeywordLines.parse(reply.out()).first("why").orElse(String.join(" ", reply.lastLines())));
        }
        return ModuleCall.nothing();
    }

    @Override
    public Undo undo(State before, ModuleCall<Arguments> call, Change.Some<State> change) {
        return new Undo.Impossible("clients may have written to the cluster");
    }
}
