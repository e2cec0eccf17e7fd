package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Provides the connection settings of each member, which host variables may override. */
@FunctionalInterface
public interface MemberAccessByHost {
    MemberAccess of(HostAccess host);

    /**
     * Resolves and caches a task's connection settings for each host.
     *
     * @param access extracts the settings from the task's arguments
     */
    static <A extends Record> MemberAccessByHost of(ModuleCall<A> call, Function<A, MemberAccess> access) {
        Map<String, MemberAccess> cache = new ConcurrentHashMap<>();
        return host -> cache.computeIfAbsent(host.name(), name -> access.apply(call.on(name)));
    }
}
