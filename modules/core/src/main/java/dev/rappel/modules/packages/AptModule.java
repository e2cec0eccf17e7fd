package dev.rappel.modules.packages;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Ansible's {@code apt}. It starts apt only if dpkg's database cannot tell that nothing is left to do. */
public final class AptModule implements Remover<AptArguments, AptState>, PackageTask<AptArguments, AptState> {
    private static final String CACHE_UPDATED = "cache_updated";
    private static final String STDOUT = "stdout";
    private static final String CLEANED = "cleaned";
    private static final String MARK = "apt-mark \"$@\"";
    private static final String IS_AT_LEAST = "dpkg --compare-versions \"$1\" ge \"$2\"";

    public static final ModuleSpec<AptArguments> SPEC =
            ModuleSpec.of("ansible.builtin.apt", AptArguments.class, """
        Installs, upgrades or removes packages with apt-get.\
        """, """
        - apt: {name: nginx, update_cache: true, cache_valid_time: 3600}
        """);

    @Override
    public ModuleSpec<AptArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<AptState> observe(ModuleCall<AptArguments> call) {
        return new ObservationMethod.Direct<>(host -> observe(host, call));
    }

    private static AptState observe(HostAccess host, ModuleCall<AptArguments> call)
            throws Failure, InterruptedException {
        AptArguments args = call.args();
        DpkgDatabase database =
                DpkgDatabase.read(host.run(DpkgDatabase.query(args.selection().names())));
        AptRequest request = AptRequest.of(args, database);
        // apt-get has confirmed its own success, and a second simulation would take as long as the first.
        if (isDone(call, STDOUT) || (!request.needsApt() && args.options().deb().isEmpty())) {
            return AptState.settled(database, request);
        }
        boolean refresh = !isDone(call, CACHE_UPDATED)
                && (AptState.needsRefresh(args, database) || AptState.lacksLists(args, database, request))
                && (request.needsLists() || args.options().deb().isPresent());
        // apt-get retries each download itself, and a plan is cheap to repeat.
        int attempts = host.isPlanning() ? 1 : args.options().updateCacheRetries();
        AptState state = AptState.simulated(
                database,
                request,
                PackageSimulation.run(host, new AptScripts(call).simulate(request, refresh ? attempts : 0)));
        return state.blocker().isEmpty() && request.command().contains("install")
                ? requireMinimums(host, state, args)
                : state;
    }

    /** apt-get has no syntax for a minimum version, so it succeeds even if its candidate is too old. */
    private static AptState requireMinimums(HostAccess host, AptState state, AptArguments args)
            throws Failure, InterruptedException {
        for (var minimum : AptRequest.unmetMinimums(args, state.database()).entrySet()) {
            Optional<String> candidate = state.plan().changes().stream()
                    .filter(change -> change.name().equals(minimum.getKey()))
                    .findFirst()
                    .flatMap(PackagePlan.Changed::after);
            if (candidate.isEmpty()
                    || !host.run(ScriptFactory.reading(IS_AT_LEAST, candidate.get(), minimum.getValue()))
                            .ok()) {
                return AptState.blocked(
                        state.database(),
                        state.request(),
                        "no available installation candidate for " + minimum.getKey() + ">=" + minimum.getValue(),
                        "check the repositories and pins with `apt-cache policy " + minimum.getKey() + "`");
            }
        }
        return state;
    }

    private static boolean isDone(ModuleCall<AptArguments> call, String field) {
        return call.done().filter(done -> done.fields().containsKey(field)).isPresent();
    }

    @Override
    public AptState predict(AptState observed, ModuleCall<AptArguments> call, List<Act> earlier) {
        return earlier.isEmpty() || isDone(call, STDOUT) ? observed : observed.after(earlier, call.args());
    }

    /** Maintainer scripts can change anything, and new lists change what later tasks install. */
    @Override
    public boolean changesAnything(ModuleCall<AptArguments> call, List<Act> acts) {
        return AptEffect.COMMAND_RUN.isIn(acts) || AptEffect.LISTS_REFRESHED.isIn(acts);
    }

    @Override
    public List<String> removals(ModuleCall<AptArguments> call) {
        return call.args().options().removals(call.args().selection());
    }

    @Override
    public Change<AptState> diff(AptState state, ModuleCall<AptArguments> call) {
        AptArguments args = call.args();
        if (state.blocker().isPresent()) {
            return state.blocker().get();
        }
        if (args.upgradesAll()
                && state.database().hasAptitude()
                && !args.options().forceAptGet()
                && !args.options().upgrade().equals("dist")) {
            return new Change.Blocked<>(
                    "Ansible would upgrade this host with aptitude, which is not supported",
                    "set `force_apt_get: true`");
        }
        List<Act> acts = acts(state, call);
        if (acts.isEmpty()) {
            return new Change.None<>();
        }
        if (!state.database().root()) {
            return ScriptFactory.onlyRoot("change packages");
        }
        return new Change.Some<>(
                acts,
                state,
                AptEffect.COMMAND_RUN.isIn(acts)
                        ? Set.of(STDOUT)
                        : AptEffect.LISTS_REFRESHED.isIn(acts) ? Set.of(CACHE_UPDATED) : Set.of());
    }

    private static List<Act> acts(AptState state, ModuleCall<AptArguments> call) {
        AptArguments args = call.args();
        AptScripts scripts = new AptScripts(call);
        List<Act> acts = new ArrayList<>();
        if (args.options().clean() && !isDone(call, CLEANED)) {
            acts.add(Act.quiet(Act.Kind.REMOVE, "downloaded packages", "all", new Step.Run(scripts.clean())));
        }
        boolean changes = !state.plan().changes().isEmpty();
        boolean requested = AptState.needsRefresh(args, state.database())
                && !(args.options().clean() && args.isBare());
        if (!isDone(call, CACHE_UPDATED)
                && (requested || (changes && AptState.lacksLists(args, state.database(), state.request())))) {
            acts.add(refresh(scripts.refresh())
                    .withEffects(List.of(requested ? AptEffect.LISTS_REFRESHED : AptEffect.LISTS_CREATED)));
        }
        Step apply = new Step.Run(scripts.apply(state.request()));
        if (changes) {
            acts.add(PackageTransaction.act(state.plan(), apply, args.upgradesAll())
                    .withAddedEffects(List.of(
                            AptEffect.COMMAND_RUN,
                            new AptEffect.MarkedManual(state.request().named()))));
        } else if (state.obsoleteFiles()) {
            acts.add(Act.quiet(Act.Kind.REMOVE, "downloaded packages", "obsolete ones", apply)
                    .withEffects(List.of(AptEffect.COMMAND_RUN)));
        }
        Set<String> automatic = state.toMarkManual();
        if (!automatic.isEmpty()) {
            acts.add(Act.quiet(
                            Act.Kind.CHANGE,
                            "package marks",
                            "manually installed: " + String.join(", ", automatic),
                            mark("manual", automatic))
                    .withEffects(List.of(new AptEffect.MarkedManual(automatic))));
        }
        return acts;
    }

    /** Returns the act that refreshes the package lists with this script. */
    static Act refresh(Script script) {
        return Act.quiet(Act.Kind.CHANGE, "package lists", "refresh", new Step.Run(script));
    }

    private static Step mark(String mark, Set<String> names) {
        return ScriptFactory.step(
                MARK, Stream.concat(Stream.of(mark), names.stream()).toArray(String[]::new));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<AptArguments> call, Act act)
            throws Failure, InterruptedException {
        PackageTransaction.awaitLock(
                host, Duration.ofSeconds(call.args().selection().lockTimeout()));
        SecretEnvironment.save(host, act);
        ScriptResult reply = StepRunner.run(host, act.steps().getFirst());
        if (!reply.ok()) {
            throw StepRunner.failure("the " + act.subject() + " were not changed", reply);
        }
        ResultBuilder done = new ResultBuilder();
        if (act.effects().contains(AptEffect.COMMAND_RUN)) {
            done.put(STDOUT, reply.out()).put("stderr", reply.err());
        } else if (act.effects().contains(AptEffect.LISTS_REFRESHED)) {
            Map<String, String> times = NameValueParser.pairs(reply);
            done.put(CACHE_UPDATED, !Objects.equals(times.get("before"), times.get("after")));
        } else if (act.effects().contains(AptEffect.LISTS_CREATED)) {
            done.put(CACHE_UPDATED, false);
        } else if (act.kind() == Act.Kind.REMOVE) {
            done.put(CLEANED, true);
        }
        return done.fields();
    }

    @Override
    public Undo undo(AptState before, ModuleCall<AptArguments> call, Change.Some<AptState> change) {
        AptScripts scripts = new AptScripts(call);
        List<Step> steps = new ArrayList<>();
        if (!before.plan().changes().isEmpty()) {
            if (call.args().upgradesAll()) {
                return new Undo.Impossible("an upgrade of all packages cannot be rolled back");
            }
            if (call.args().options().purge()
                    && !before.request().needsLists()
                    && call.args().options().deb().isEmpty()) {
                return new Undo.Impossible("the packages' configuration is deleted");
            }
            // A purge could delete configuration and data that were there before the package.
            Undo undo = PackageTransaction.undo(before.plan(), scripts.environment(), scripts.deadline());
            if (!(undo instanceof Undo.Steps packages)) {
                return undo;
            }
            steps.add(new Step.Run(scripts.restorePolicy()));
            steps.addAll(packages.steps());
        }
        if (!before.toMarkManual().isEmpty()) {
            steps.add(mark("auto", before.toMarkManual()));
        }
        return steps.isEmpty() ? new Undo.Nothing() : SecretEnvironment.undo(steps);
    }

    /** Returns the result as if the acts had succeeded without output. */
    @Override
    public Value.MapValue checkModeResult(AptState state, ModuleCall<AptArguments> call) {
        List<Act> acts = acts(state, call);
        ResultBuilder done = new ResultBuilder();
        if (AptEffect.COMMAND_RUN.isIn(acts)) {
            done.put(STDOUT, "");
        }
        if (AptEffect.LISTS_REFRESHED.isIn(acts)) {
            done.put(CACHE_UPDATED, true);
        }
        return result(state, call.done(done.fields()));
    }

    /** As in Ansible, marks never count as a change, and a refresh or a cleanup counts only without packages. */
    @Override
    public Value.MapValue result(AptState state, ModuleCall<AptArguments> call) {
        AptArguments args = call.args();
        Value.MapValue done = call.done().orElseGet(ModuleCall::nothing);
        boolean updated = new Value.Bool(true).equals(done.fields().get(CACHE_UPDATED));
        ResultBuilder result = new ResultBuilder()
                .put(
                        "changed",
                        isDone(call, STDOUT)
                                || (args.isBare() && (updated || args.options().clean())));
        if (isDone(call, STDOUT)
                || args.upgradesAll()
                || args.options().deb().isPresent()
                || (args.isBare() && !args.managesLists())) {
            for (String stream : List.of(STDOUT, "stderr")) {
                String text = done.fields().get(stream) instanceof Value.Text(String output) ? output : "";
                result.put(stream, text).put(stream + "_lines", text.lines().toList());
            }
        }
        if (args.isBare()
                ? args.managesLists()
                : !args.removes() && !args.upgradesAll() && args.options().deb().isEmpty()) {
            result.put(CACHE_UPDATED, updated)
                    .put("cache_update_time", state.database().refreshed());
        }
        return result.fields();
    }
}
