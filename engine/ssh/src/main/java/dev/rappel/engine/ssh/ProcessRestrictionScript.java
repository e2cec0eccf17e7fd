package dev.rappel.engine.ssh;

import dev.rappel.engine.host.ProcessRestriction;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Queries a host's {@link ProcessRestriction}s, alone or as part of the lock's script. */
final class ProcessRestrictionScript {
    static final String TEXT = ShellResource.compact(ProcessRestrictionScript.class, "process-restrictions.sh");

    private ProcessRestrictionScript() {}

    static Script of(String loginUser) {
        return Script.of(TEXT, Duration.ofSeconds(30), new Value.Text(""), new Value.Text(loginUser))
                .withImpact(new Script.Impact.Shared("process restrictions", Duration.ofMinutes(10)));
    }

    static Set<ProcessRestriction> parse(List<String> lines) {
        return Stream.of(ProcessRestriction.values())
                .filter(restriction ->
                        lines.stream().map(String::strip).anyMatch(("restriction " + restriction)::equals))
                .collect(Collectors.toUnmodifiableSet());
    }
}
