package dev.rappel.modules.guards;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.ProcessSupervisors;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SequencedMap;

/** Finds out in one script which of several services a disruption takes down, without querying any of them. */
final class ServiceSurvey {

    /** Most hosts run none of the services, and are done after the first grep. */
    private static final String SCRIPT = ServerProcesses.FUNCTIONS + """
            printf '%s\\n' "$1" | grep -qszEf - /proc/[0-9]*/cmdline || exit 0
            shift
            while [ "$1" != -- ]; do
              print_processes "$2" | sed "s/^process [0-9]* [0-9]*/found $1/"
              shift 2
            done
            shift
            print_affected "$@"
            """;

    private ServiceSurvey() {}

    /** @param patterns the process patterns of each service, one on each line */
    static Script script(SequencedMap<String, String> patterns, List<Disruption.Target> targets) {
        List<String> parameters = new ArrayList<>(List.of(String.join("\n", patterns.values())));
        patterns.forEach((name, pattern) -> Collections.addAll(parameters, name, pattern));
        parameters.add("--");
        ProcessSupervisors.unitNames(targets).forEach(parameters::add);
        return ScriptFactory.reading(SCRIPT, parameters.toArray(String[]::new));
    }

    static List<String> affected(List<Disruption.Target> targets, ScriptResult detected) {
        KeywordLines lines = KeywordLines.parse(detected.out());
        return lines.all("found").stream()
                .map(line -> line.split(" ", 3))
                .filter(fields -> ServerProcesses.isAffected(fields[1], targets, lines.all("affected")))
                .map(fields -> fields[0])
                .distinct()
                .toList();
    }
}
