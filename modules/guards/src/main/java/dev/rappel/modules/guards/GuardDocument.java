package dev.rappel.modules.guards;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One YAML document of a guard file, as written. */
record GuardDocument(
        @Doc("The service's name in plans.") String service,
        @DefaultValue("''") String description,

        @Doc("A regular expression that matches one argument of the server's process.")
        String process,

        @DefaultValue("''") String library,
        @DefaultValue("[]") List<String> units,
        @DefaultValue("{}") Map<String, Variable> variables,
        @DefaultValue("''") String functions,

        @Doc("A read-only bash script that lists the members.")
        String probe,

        @Doc("The keys that the probe prints, with their types.")
        ProbeKeys keys,

        Optional<String> members,
        @DefaultValue("false") boolean probePeers,

        @Doc("The condition under which the member `m` is healthy.")
        String healthy,

        Optional<String> leader,

        @Doc("Sentences, each with a condition that must hold before a member is interrupted.")
        Map<String, String> spare,

        @DefaultValue("false") boolean permanentId,
        Optional<String> handover,
        Optional<String> successor,
        @DefaultValue("false") boolean disconnects,
        @DefaultValue("false") boolean handoverRewritesConfig,
        @DefaultValue("1m") Duration spareTimeout,
        @DefaultValue("3m") Duration startDeadline,
        @DefaultValue("0s") Duration stableFor,
        @DefaultValue("1m") Duration probeTimeout) {

    List<String> secretVariables() {
        return variables.entrySet().stream()
                .filter(variable -> variable.getValue().secret())
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * An inventory variable that the scripts receive in their environment.
     *
     * @param Default capitalized because the key is a Java keyword
     */
    record Variable(
            Optional<Value> Default, @DefaultValue("false") boolean secret) {}
}
