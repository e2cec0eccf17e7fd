package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.CommaSeparated;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The start checks whose findings the operator accepts. */
public record Waivers(
        @Doc(
                "The start checks whose hazards are accepted, separated by commas. The hazard of the check `NAME` is `etcd-start-NAME`.")
        @DefaultFromVariable(Waivers.VARIABLE)
        @ExampleValue("listen-urls")
        Optional<String> waiveChecks) {
    static final String VARIABLE = "etcd_waive_checks";
    public static final Waivers NONE = new Waivers(Optional.empty());

    public Waivers {
        List<String> known = Stream.of(StartCheck.values()).map(StartCheck::id).toList();
        for (String name : names(waiveChecks)) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException(
                        "`" + name + "` is not a start check; use " + String.join(", ", known));
            }
        }
    }

    private static List<String> names(Optional<String> written) {
        return CommaSeparated.split(written.stream().toList());
    }

    public boolean contains(StartCheck check) {
        return names(waiveChecks).contains(check.id());
    }
}
