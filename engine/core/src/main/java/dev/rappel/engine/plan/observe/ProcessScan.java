package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.Observations;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** One scan of a host's processes, which shows for all guards whether they may have a running member there. */
public final class ProcessScan {
    private static final String SCRIPT = ShellResource.text(ProcessScan.class, "scan.sh");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private ProcessScan() {}

    /** Has the scan sent with the planner's first request to each host, so that it costs no round trip. */
    public static void anticipate(Hosts hosts, CallResolver calls) {
        List<ServiceGuard> guards = new ArrayList<>(calls.modules().guards());
        guards.addAll(calls.modules().detectingGuards(List.of()));
        hosts.observations().anticipate(script(guards));
    }

    private static Script script(List<? extends ServiceGuard> guards) {
        String words =
                guards.stream().flatMap(guard -> guard.processWords().stream()).collect(Collectors.joining("\n"));
        return Script.of(SCRIPT, TIMEOUT, new Value.Text(words)).withImpact(Script.Impact.NONE);
    }

    /** Returns the services of the guards that the scan does not rule out. */
    public static Set<String> candidates(HostAccess host, List<ServiceGuard> guards, Observations observations)
            throws Failure, InterruptedException {
        Script script = script(guards);
        ScriptResult scan =
                guards.stream().allMatch(guard -> guard.processWords().isEmpty())
                        ? new ScriptResult(0, "", "")
                        : observations
                                .about(host.name())
                                .share(script, Observations.ANTICIPATED_LIFETIME, () -> host.run(script));
        return guards.stream()
                .filter(guard -> !scan.ok()
                        || guard.processWords().isEmpty()
                        || guard.processWords().stream().anyMatch(scan.out()::contains))
                .map(ServiceGuard::service)
                .collect(Collectors.toSet());
    }
}
