package dev.rappel.modules;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;
import java.util.function.Function;

/** Lets one module build on another. */
public final class DelegatedCalls {
    private DelegatedCalls() {}

    /** Returns the same call with another module's arguments. */
    public static <A extends Record> ModuleCall<A> with(ModuleCall<?> call, A args) {
        return new ModuleCall<>(args, call.judged(), call.values(), call.contents(), call.secret(), call.done());
    }

    /** Performs another module's observation. */
    public static <S> S observe(HostAccess host, ObservationMethod<S> method) throws Failure, InterruptedException {
        return switch (method) {
            case ObservationMethod.Known<S>(S state) -> state;
            case ObservationMethod.Direct<S>(var observer) -> observer.at(host);
            case ObservationMethod.Scripted<S> scripted -> scripted.at(host);
        };
    }

    /** Converts the state that another module's change promises. */
    public static <S, T> Change<T> convert(Change<S> change, Function<S, T> state) {
        return switch (change) {
            case Change.None<S> _ -> new Change.None<>();
            case Change.Blocked<S> blocked -> new Change.Blocked<>(blocked.why(), blocked.help(), blocked.lifted());
            case Change.Some<S> some -> new Change.Some<>(some.acts(), state.apply(some.promised()), some.unknown());
        };
    }

    /** Returns the same acts with another module's state. */
    public static <S> Change.Some<S> promising(Change.Some<?> change, S state) {
        return new Change.Some<>(change.acts(), state, change.unknown());
    }
}
