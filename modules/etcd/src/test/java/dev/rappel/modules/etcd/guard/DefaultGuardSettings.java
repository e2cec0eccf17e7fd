package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.GuardSettings;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings of an inventory without variables, except for short timeouts. */
public final class DefaultGuardSettings implements GuardSettings {
    @Override
    public <R extends Record> R fromVariables(Class<R> type, String host) {
        return Stream.of(
                        new EtcdGuardSettings(Duration.ofSeconds(1), Duration.ofSeconds(1)),
                        new EtcdGuardSettings.ConfiguredUnit("etcd"),
                        MemberAccess.DEFAULTS)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public Optional<Record> taskArguments(String host) {
        return Optional.empty();
    }
}
