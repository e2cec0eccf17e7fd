package dev.rappel.modules.packages;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Runs a package manager's simulation. A plan waits only once for repositories that a host cannot reach. */
final class PackageSimulation {
    /** Variables of {@code packages.sh} that select neither repositories nor the route to them. */
    private static final Set<String> SELECTION_VARIABLES = Set.of("RECOMMENDS", "PURGE", "NO_DOWNGRADE");

    /** The first simulation whose repositories failed, by environment: another task may set a proxy. */
    private record FailedSimulations(Map<Map<String, Value>, ScriptResult> byEnvironment) implements AutoCloseable {
        @Override
        public void close() {}
    }

    private PackageSimulation() {}

    static ScriptResult run(HostAccess host, Script script) throws Failure, InterruptedException {
        if (!host.isPlanning()) {
            return host.run(script);
        }
        Map<Map<String, Value>, ScriptResult> failed = host.connectionCache()
                .get(
                        FailedSimulations.class,
                        "",
                        FailedSimulations.class,
                        _ -> true,
                        () -> new FailedSimulations(new ConcurrentHashMap<>()))
                .byEnvironment();
        Map<String, Value> key = new HashMap<>(script.environment());
        key.keySet().removeAll(SELECTION_VARIABLES);
        ScriptResult reply = host.run(failed.containsKey(key) ? withoutRepositories(script) : script);
        return lacksRepositories(reply) ? failed.computeIfAbsent(key, _ -> reply) : reply;
    }

    static boolean lacksRepositories(ScriptResult reply) {
        return !reply.ok() && reply.out().lines().anyMatch("repositories=unavailable"::equals);
    }

    /** The script still runs, because only it can tell whether it needs the repositories. */
    private static Script withoutRepositories(Script script) {
        SequencedMap<String, Value> environment = new LinkedHashMap<>(script.environment());
        environment.put("RAPPEL_REPOSITORIES_FAILED", new Value.Text("true"));
        return new Script(script.text(), script.parameters(), environment, script.deadline(), script.impact());
    }
}
