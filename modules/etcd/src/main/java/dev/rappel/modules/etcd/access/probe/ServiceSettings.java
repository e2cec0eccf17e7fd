package dev.rappel.modules.etcd.access.probe;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The settings of a member's unit as systemd has loaded them, in the form of {@code systemctl show}. One that is not
 * set is empty.
 *
 * @param conflicts the units that its start stops, whichever of the two says so
 */
public record ServiceSettings(
        String type,
        String user,
        String group,
        String workingDirectory,
        String execStart,
        String environment,
        String startTimeout,
        String stopTimeout,
        List<String> conflicts) {
    /** For a member that no unit runs. */
    public static final ServiceSettings NONE = of(_ -> "");

    static ServiceSettings of(UnaryOperator<String> property) {
        return new ServiceSettings(
                property.apply("Type"),
                property.apply("User"),
                property.apply("Group"),
                // The prefix marks a directory that may be missing.
                property.apply("WorkingDirectory").replaceFirst("^[-!]+", ""),
                property.apply("ExecStart"),
                property.apply("Environment"),
                property.apply("TimeoutStartUSec"),
                property.apply("TimeoutStopUSec"),
                List.of((property.apply("Conflicts") + " " + property.apply("ConflictedBy"))
                        .strip()
                        .split("\\s+")));
    }
}
