package dev.rappel.engine.event;

import java.util.List;
import java.util.Optional;

/**
 * What a run that has not succeeded, or an undo, leaves behind. It covers the runs that it continues.
 *
 * @param services those that the run has interrupted, started or planned to interrupt, as observed at its end
 * @param remaining every act that was not reverted
 * @param omitted a line for each thing that was asked for and not done, although nothing has failed
 */
public record EndState(List<Service> services, List<Work> reverted, List<Work> remaining, List<String> omitted) {
    public static final EndState NONE = new EndState(List.of(), List.of(), List.of());

    public EndState {
        services = List.copyOf(services);
        reverted = List.copyOf(reverted);
        remaining = List.copyOf(remaining);
        omitted = List.copyOf(omitted);
    }

    public EndState(List<Service> services, List<Work> reverted, List<Work> remaining) {
        this(services, reverted, remaining, List.of());
    }

    public EndState withOmitted(List<String> lines) {
        return new EndState(services, reverted, remaining, lines);
    }

    /**
     * @param name that of a guarded service, or of a unit
     * @param version that of a member which is up, if its guard knows it
     */
    public record Service(String host, String name, Condition condition, Optional<String> version, boolean leader) {
        public Service(String host, String name, Condition condition) {
            this(host, name, condition, Optional.empty(), false);
        }

        public boolean serves() {
            return condition == Condition.SERVING;
        }

        /** Returns a line such as {@code db serves, 3.6.14, leader}. */
        public String describe() {
            String state = switch (condition) {
                case SERVING -> "serves";
                case REFUSES_WRITES -> "answers, but refuses writes";
                case RUNNING -> "is running";
                case DOWN -> "is DOWN";
                case UNKNOWN -> "could not be checked";
            };
            return name + " " + state + version.map(", "::concat).orElse("") + (leader ? ", leader" : "");
        }
    }

    /** What was observed of a service. */
    public enum Condition {
        SERVING,
        /** Its member answers, but an alarm or the lack of a leader keeps clients from writing. */
        REFUSES_WRITES,

        /** It is active, but no guard could check whether it serves. */
        RUNNING,
        DOWN,
        UNKNOWN;

        public boolean isUp() {
            return this != DOWN && this != UNKNOWN;
        }
    }

    /**
     * One act of a task.
     *
     * @param host the host that it was performed on
     * @param certain false if the act, or its reversal, was not seen to succeed
     */
    public record Work(String host, String task, String act, boolean certain) {}
}
