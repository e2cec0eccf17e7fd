package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DisruptingModule;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.ProcessFinder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Restarts a control plane component whose files have changed. */
public final class RestartModule implements DisruptingModule<RestartArguments, RestartModule.State> {
    public static final ModuleSpec<RestartArguments> SPEC = ModuleSpec.of(
                    "kubernetes.restart", RestartArguments.class, """
            Restarts a Kubernetes control plane component, run by the kubelet or by systemd, if a \
            file that it reads only at startup has changed since then. For an API server, the guard \
            first checks that the others are ready, and the task waits until this one is. It does \
            nothing on a host where the component is not running.\
            """, """
            - name: Restart the API server if its etcd CA has changed
              kubernetes.restart:
              become: true
            """)
            .results(Outputs.bool("running", "Whether the component is running on the host."));

    private static final String COMPONENT =
            ProcessFinder.WITH_MANIFESTS + ScriptFactory.text(RestartModule.class, "component.sh");
    private static final String RESTART =
            ProcessFinder.WITH_MANIFESTS + ScriptFactory.text(RestartModule.class, "restart.sh");
    private static final Duration SCRIPT_MARGIN = Duration.ofMinutes(1);

    /**
     * The component's process.
     *
     * @param pid empty if it is not running
     * @param watched the watched files, with symbolic links resolved
     * @param changed those that have changed since the process started
     */
    record State(Optional<String> pid, String supervisor, List<String> watched, List<String> changed) {
        State withChanged(List<String> files) {
            return new State(pid, supervisor, watched, files);
        }
    }

    @Override
    public ModuleSpec<RestartArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<RestartArguments> call) {
        String[] parameters = Stream.concat(Stream.of(call.args().component()), call.args().watch().stream())
                .toArray(String[]::new);
        return new ObservationMethod.Scripted<>(
                ScriptFactory.reading(SafetyQuery.withFunctions(COMPONENT), parameters), reply -> {
                    KeywordLines lines = KeywordLines.read(
                            reply, "cannot query " + call.args().component());
                    return new State(
                            lines.first("pid"),
                            lines.first("supervisor").orElse(""),
                            lines.all("watched"),
                            lines.all("changed"));
                });
    }

    @Override
    public State predict(State observed, ModuleCall<RestartArguments> call, List<Act> earlier) {
        List<String> changed = new ArrayList<>(observed.changed());
        for (Act act : earlier) {
            if (act.kind() == Act.Kind.INTERRUPT
                    && act.subject().equals(call.args().component())) {
                changed.clear();
            } else if (act.kind().changes()
                    && (observed.watched().contains(act.subject())
                            || call.args().watch().contains(act.subject()))) {
                changed.add(act.subject());
            }
        }
        return observed.withChanged(changed.stream().distinct().toList());
    }

    @Override
    public Change<State> diff(State state, ModuleCall<RestartArguments> call) {
        RestartArguments args = call.args();
        boolean requested = args.always() && call.done().isEmpty();
        if (state.pid().isEmpty() || (state.changed().isEmpty() && !requested)) {
            return new Change.None<>();
        }
        if (state.supervisor().equals("other")) {
            return new Change.Blocked<>(
                    args.component() + " needs a restart, but is run by neither the kubelet nor systemd",
                    "restart it yourself, then run the playbook again");
        }
        Step restart = ScriptFactory.step(
                RESTART,
                args.timeout().plus(SCRIPT_MARGIN),
                args.component(),
                state.supervisor(),
                Long.toString(Math.max(1, args.timeout().toSeconds())));
        Disruption.Target target = state.supervisor().equals("pod")
                ? new Disruption.Container(args.component())
                : new Disruption.Unit(state.supervisor());
        Act act = Act.quiet(
                        Act.Kind.INTERRUPT,
                        args.component(),
                        "restart: "
                                + (state.changed().isEmpty()
                                        ? "requested"
                                        : String.join(", ", state.changed()) + " changed"),
                        restart)
                .withAddedEffects(List.of(new Disruption(target, Disruption.Extent.TEMPORARY)));
        return new Change.Some<>(List.of(act), state.withChanged(List.of()), Set.of());
    }

    /** Also waits for an API server that was not ready before, or whose play allows an outage; the guard does not. */
    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<RestartArguments> call, Act act)
            throws Failure, InterruptedException {
        StepRunner.run(host, act.subject() + " was not restarted", act.steps());
        if (act.subject().equals(ApiServerHost.BINARY)) {
            Optional<ApiServerHost> server = ApiServerHost.query(host);
            if (server.isPresent()) {
                ReadinessProbe.of(host, server.get()).await(call.args().timeout(), now -> !now.isUnready());
            }
        }
        return ModuleCall.nothing();
    }

    /** The component is restarted again once the earlier tasks have restored its files. */
    @Override
    public Undo undo(State before, ModuleCall<RestartArguments> call, Change.Some<State> change) {
        return new Undo.Steps(List.of(), change.acts().getFirst().steps());
    }

    @Override
    public Optional<String> process(State state, ModuleCall<RestartArguments> call) {
        return state.pid().map(pid -> "process " + pid);
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<RestartArguments> call) {
        return new ResultBuilder().put("running", state.pid().isPresent()).fields();
    }
}
