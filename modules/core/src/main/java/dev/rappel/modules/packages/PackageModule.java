package dev.rappel.modules.packages;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import java.time.Duration;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/** Installs, updates or removes packages. */
public final class PackageModule
        implements Remover<PackageArguments, PackagePlan>, PackageTask<PackageArguments, PackagePlan> {
    private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SIMULATION_TIMEOUT = Duration.ofMinutes(10);
    private static final String CHANGES = "changes";
    public static final ModuleSpec<PackageArguments> SPEC = ModuleSpec.of("package", PackageArguments.class, """
        Installs, upgrades or removes packages with the host's package manager: apt, dnf, \
        yum or zypper. The plan lists every changed package with its versions, as \
        simulated by the package manager. It never prompts, and modified configuration \
        files are kept. Services are restarted only by their own packages; `service` with \
        `state: started` restarts those that still run an old binary. Upgrading or \
        removing a package that ships an active service is guarded like a restart or a \
        stop of that service. Rolling back an installation removes the package, but keeps \
        its configuration and data.\
        """, """
        - name: Upgrade openssl
          package:
            name: [openssl, libssl3]
            state: latest
            update_cache: true
          become: true
        """)
            .results(Outputs.texts(CHANGES, "The packages that this task changed, each with its versions."));

    @Override
    public ModuleSpec<PackageArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<PackagePlan> observe(ModuleCall<PackageArguments> call) {
        // The package lists were refreshed just before the change.
        String staleAfter = call.done().isEmpty() ? call.args().staleAfter() : "";
        if (call.args().name().isEmpty()) {
            return staleAfter.isEmpty()
                    ? new ObservationMethod.Known<>(new PackagePlan(true, List.of(), Set.of()))
                    : new ObservationMethod.Scripted<>(
                            script("age", QUERY_TIMEOUT, staleAfter, call, List.of())
                                    .withImpact(Script.Impact.NONE),
                            PackagePlan::readAge);
        }
        Script simulation = script(
                        "look",
                        SIMULATION_TIMEOUT,
                        staleAfter,
                        call,
                        call.args().name())
                .withImpact(Script.Impact.NONE);
        // Not batched: each script of a batch would wait for a repository that is down.
        return new ObservationMethod.Direct<>(host -> PackagePlan.read(PackageSimulation.run(host, simulation)));
    }

    private static Script script(
            String what,
            Duration deadline,
            String staleAfter,
            ModuleCall<PackageArguments> call,
            List<String> packages) {
        Stream<String> parameters = Stream.of(what, call.args().state().word(), staleAfter);
        return PackageTransaction.script(Stream.concat(parameters, packages.stream()), environment(call), deadline);
    }

    private static SequencedMap<String, Value> environment(ModuleCall<PackageArguments> call) {
        PackageArguments args = call.args();
        SequencedMap<String, Value> options = call.texts("environment", args.environment());
        args.installRecommends().ifPresent(wanted -> options.put("RECOMMENDS", new Value.Text("" + wanted)));
        if (args.purge()) {
            options.put("PURGE", new Value.Text("true"));
        }
        return options;
    }

    @Override
    public PackagePlan predict(PackagePlan observed, ModuleCall<PackageArguments> call, List<Act> earlier) {
        return observed.with(observed.units().after(earlier))
                .after(
                        earlier.stream()
                                .flatMap(act -> act.effects(PlannedPackageChanges.class))
                                .flatMap(changed -> changed.changes().stream())
                                .toList(),
                        call.args());
    }

    /** Maintainer scripts can change anything on the host. */
    @Override
    public boolean changesAnything(ModuleCall<PackageArguments> call, List<Act> acts) {
        return true;
    }

    @Override
    public List<String> removals(ModuleCall<PackageArguments> call) {
        return call.args().state() == PackageArguments.State.ABSENT
                ? PackageTransaction.describe(call.args().name())
                : List.of();
    }

    @Override
    public Change<PackagePlan> diff(PackagePlan state, ModuleCall<PackageArguments> call) {
        List<PackagePlan.Changed> changes = state.changes();
        if (changes.isEmpty() && !state.stale()) {
            return new Change.None<>();
        }
        if (!state.root()) {
            return ScriptFactory.onlyRoot("change packages");
        }
        PackageArguments args = call.args();
        Step step = new Step.Run(script("change", args.deadline(), args.staleAfter(), call, args.name()));
        if (changes.isEmpty()) {
            return new Change.Some<>(
                    List.of(Act.quiet(Act.Kind.CHANGE, "lists of packages", "updated", step)),
                    new PackagePlan(true, List.of(), Set.of()),
                    Set.of());
        }
        Act act = PackageTransaction.act(state, step, args.name().contains("*"));
        return new Change.Some<>(List.of(act), new PackagePlan(true, List.of(), state.available()), Set.of(CHANGES));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<PackageArguments> call, Act act)
            throws Failure, InterruptedException {
        PackageTransaction.awaitLock(host, Duration.ofSeconds(call.args().lockTimeout()));
        SecretEnvironment.save(host, act);
        StepRunner.run(host, "the packages were not changed", act.steps());
        return new ResultBuilder()
                .put(
                        CHANGES,
                        new Value.ListValue(act.effects(PlannedPackageChanges.class)
                                .flatMap(changed -> changed.lines().stream())
                                .<Value>map(Value.Text::new)
                                .toList()))
                .fields();
    }

    @Override
    public Undo undo(PackagePlan before, ModuleCall<PackageArguments> call, Change.Some<PackagePlan> change) {
        if (call.args().isAll()) {
            return new Undo.Impossible("an upgrade of all packages cannot be rolled back");
        }
        if (call.args().purge() && call.args().state() == PackageArguments.State.ABSENT) {
            return new Undo.Impossible("the packages' configuration is deleted");
        }
        Undo undo =
                PackageTransaction.undo(before, environment(call), call.args().deadline());
        return undo instanceof Undo.Steps steps ? SecretEnvironment.undo(steps.steps()) : undo;
    }

    @Override
    public Value.MapValue result(PackagePlan state, ModuleCall<PackageArguments> call) {
        return new ResultBuilder()
                .put(
                        CHANGES,
                        ResultBuilder.field(
                                call.done().orElseGet(ModuleCall::nothing), CHANGES, new Value.ListValue(List.of())))
                .fields();
    }
}
