package dev.rappel.modules.guards;

import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a guard's secret variables without marking them as secret. A role may use the same names, and a marked value
 * would have to be passed again to each saved plan and resumed run. They are still masked, because of their names.
 */
record UnmarkedSettings(GuardSettings delegate) implements GuardSettings {
    @Override
    public Optional<Value> variable(String name, String host, boolean secret) throws Failure {
        return delegate.variable(name, host, false);
    }

    @Override
    public <R extends Record> R fromVariables(Class<R> type, String host) throws Failure {
        return delegate.fromVariables(type, host);
    }

    @Override
    public Optional<Record> taskArguments(String host) {
        return delegate.taskArguments(host);
    }

    @Override
    public List<List<String>> likelyPeers(String host, Set<String> names) {
        return delegate.likelyPeers(host, names);
    }

    @Override
    public boolean wasStoppedAtFirst(String host, String unit) {
        return delegate.wasStoppedAtFirst(host, unit);
    }
}
