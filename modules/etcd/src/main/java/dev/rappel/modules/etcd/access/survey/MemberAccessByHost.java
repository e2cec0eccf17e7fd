package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Provides the connection settings of each member, which host variables may override. */
@FunctionalInterface
public interface MemberAccessByHost {
    MemberAccess of(HostAccess host);

    /** Resolves and caches a task's connection settings for each host. */
    static <A extends Record & EtcdArguments> MemberAccessByHost of(ModuleCall<A> call) {
        Map<String, MemberAccess> cache = new ConcurrentHashMap<>();
        return host -> cache.computeIfAbsent(host.name(), name -> call.on(name).access());
    }
}
