package dev.rappel.testkit;

import dev.rappel.engine.host.ChangeId;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Takes a module through the round that a run takes it through. */
public final class Rounds {
    private Rounds() {}

    /** The result of a round. */
    public record Round<S>(List<Act> acts, Undo undo, S after, Value.MapValue result) {}

    public static <A extends Record, S> S observe(HostAccess host, Module<A, S> module, ModuleCall<A> call)
            throws Failure, InterruptedException {
        return switch (module.observe(call)) {
            case ObservationMethod.Scripted<S> scripted -> scripted.at(host);
            case ObservationMethod.Direct<S>(var observer) -> observer.at(host);
            case ObservationMethod.Known<S>(S state) -> state;
        };
    }

    public static <A extends Record, S> Change<S> diff(HostAccess host, Module<A, S> module, ModuleCall<A> call)
            throws Failure, InterruptedException {
        return module.diff(observe(host, module, call), call);
    }

    /** Observes, acts, and insists that nothing is left to do. */
    public static <A extends Record, S> Round<S> run(HostAccess host, Module<A, S> module, ModuleCall<A> call)
            throws Failure, InterruptedException {
        S before = observe(host, module, call);
        Change<S> change = module.diff(before, call);
        if (!(change instanceof Change.Some<S> some)) {
            throw new AssertionError("nothing to do: " + change);
        }
        ChangeId id = ChangeId.create("test");
        Undo undo = id.bind(module.undo(before, call, some));
        Value.MapValue given = ModuleCall.nothing();
        for (Act act : some.acts()) {
            given = module.act(applying(host, id), call, act);
        }
        ModuleCall<A> done = call.done(given);
        S after = observe(host, module, done);
        Change<S> left = module.diff(after, done);
        if (!(left instanceof Change.None<S>)) {
            throw new AssertionError("not done: " + left + " of " + after);
        }
        return new Round<>(some.acts(), undo, after, module.result(after, done));
    }

    /** Returns a view of the host that passes the ID of a change to its scripts. */
    public static HostAccess applying(HostAccess host, ChangeId id) {
        InvocationHandler forward = (_, method, arguments) -> {
            if (arguments != null && arguments[0] instanceof Script script) {
                arguments[0] = id.bind(script);
            }
            try {
                return method.invoke(host, arguments);
            } catch (InvocationTargetException e) {
                throw Objects.requireNonNull(e.getCause());
            }
        };
        return (HostAccess)
                Proxy.newProxyInstance(HostAccess.class.getClassLoader(), new Class<?>[] {HostAccess.class}, forward);
    }

    /** Runs the steps of an undo, without its inspections, and returns what they report. */
    public static List<UndoInspection.Finding> undo(HostAccess host, Undo undo) throws Failure, InterruptedException {
        Undo.Steps all = steps(undo);
        return take(host, Stream.concat(all.steps().stream(), all.then().stream()), false);
    }

    /** Runs the inspections of an undo. */
    public static List<UndoInspection.Finding> inspect(HostAccess host, Undo undo)
            throws Failure, InterruptedException {
        return take(host, steps(undo).steps().stream(), true);
    }

    /** Runs the steps that close a change at the end of a run. */
    public static void tidy(HostAccess host, Undo undo) throws Failure, InterruptedException {
        var _ = take(host, steps(undo).tidy().stream(), false);
    }

    private static Undo.Steps steps(Undo undo) {
        if (!(undo instanceof Undo.Steps steps)) {
            throw new AssertionError("no undo: " + undo);
        }
        return steps;
    }

    private static List<UndoInspection.Finding> take(HostAccess host, Stream<Step> steps, boolean inspections)
            throws Failure, InterruptedException {
        List<UndoInspection.Finding> findings = new ArrayList<>();
        for (Step step :
                steps.filter(s -> UndoInspection.isInspection(s) == inspections).toList()) {
            findings.addAll(UndoInspection.findings(take(host, step)));
        }
        return findings;
    }

    /** Runs a step, which must succeed. */
    public static ScriptResult take(HostAccess host, Step step) throws Failure, InterruptedException {
        ScriptResult reply = StepRunner.run(host, step);
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "it was not taken back")
                    .why("status " + reply.status() + ": " + reply.err().strip())
                    .evidence(reply.lastLines());
        }
        return reply;
    }
}
