package dev.rappel.modules.guards;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.ProcessSupervisors;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** The one script that looks for the servers of all bundled services. It queries none of them. */
final class BundledDetection {
    static final String SCRIPT = ServerProcesses.FUNCTIONS + ScriptFactory.text(BundledDetection.class, "detect.sh");

    private static final String SERVICE = "service ";
    private static final String COMMON = "common";

    private BundledDetection() {}

    /** @param claimed the patterns of the processes that named guards are responsible for */
    static Script script(List<ServiceSignature> services, List<String> claimed, List<Disruption.Target> targets) {
        List<String> parameters = new ArrayList<>();
        parameters.add(services.stream().map(ServiceSignature::process).collect(Collectors.joining("\n")));
        parameters.add(
                services.stream().flatMap(service -> service.units().stream()).collect(Collectors.joining(" ")));
        parameters.add(String.join("\n", claimed));
        for (ServiceSignature service : services) {
            Collections.addAll(
                    parameters,
                    service.service(),
                    service.process(),
                    service.library(),
                    String.join(" ", service.units()));
        }
        parameters.add("--");
        ProcessSupervisors.unitNames(targets).forEach(parameters::add);
        return ScriptFactory.reading(SCRIPT, parameters.toArray(String[]::new));
    }

    /** Returns what the script has found of one service. */
    static ServerProcesses parse(String service, ScriptResult detected) {
        List<String> own = new ArrayList<>();
        boolean selected = false;
        for (String line : detected.lines()) {
            if (line.startsWith(SERVICE) || line.equals(COMMON)) {
                selected = line.equals(SERVICE + service) || line.equals(COMMON);
            } else if (selected) {
                own.add(line);
            }
        }
        return ServerProcesses.parse(String.join("\n", own));
    }
}
