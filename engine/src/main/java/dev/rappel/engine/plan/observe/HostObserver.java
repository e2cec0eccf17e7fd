package dev.rappel.engine.plan.observe;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;

/** Observes hosts, for both planning and running. */
public final class HostObserver {
    private HostObserver() {}

    /** Connects to the host lazily, as not every module needs it. */
    @FunctionalInterface
    public interface Host {
        HostAccess get() throws Failure, InterruptedException;
    }

    public static <S> S at(Host host, ObservationMethod<S> observation) throws Failure, InterruptedException {
        return switch (observation) {
            case ObservationMethod.Known<S>(S state) -> state;
            case ObservationMethod.Direct<S>(var observer) -> observer.at(host.get());
            case ObservationMethod.Scripted<S> scripted -> scripted.at(host.get());
        };
    }
}
