package dev.rappel.engine.module;

import java.util.List;
import java.util.Optional;

/**
 * Evidence that work would do harm. The engine does not do that work until the operator has accepted the hazard. Whoever
 * raises one therefore plans as if it were accepted. Created by a {@link HazardKind}.
 *
 * @param subject tells it from other hazards of its kind on the same host, such as the unit that has crashed. A resumed
 *     run asks again only about another host or subject, so it must not hold a measurement
 * @param acceptance the option or the waiver that has accepted it
 */
public record Hazard(
        String name,
        HazardKind.Harm harm,
        List<String> hosts,
        String subject,
        String text,
        String remedy,
        Optional<String> acceptance)
        implements Notice {

    /** The option that accepts a hazard by its name. */
    public static final String OPTION = "--accept";

    public Hazard {
        hosts = List.copyOf(hosts);
    }

    @Override
    public Hazard on(List<String> others) {
        return new Hazard(name, harm, others, subject, text, remedy, acceptance);
    }

    public Hazard on(String host) {
        return on(List.of(host));
    }

    public Hazard about(String otherSubject) {
        return new Hazard(name, harm, hosts, otherSubject, text, remedy, acceptance);
    }

    /** Replaces the remedy of its kind with one that has the actual values. */
    public Hazard withRemedy(String other) {
        return new Hazard(name, harm, hosts, subject, text, other, acceptance);
    }

    public Hazard acceptedBy(String optionOrWaiver) {
        return new Hazard(name, harm, hosts, subject, text, remedy, Optional.of(optionOrWaiver));
    }

    public boolean isAccepted() {
        return acceptance.isPresent();
    }

    public boolean isAcceptedByOption() {
        return acceptance.equals(Optional.of(OPTION));
    }

    /** Whether it stops work that changes no host, such as a health check or a backup. */
    public boolean stopsReading() {
        return harm == HazardKind.Harm.LEAK;
    }

    /** Returns what is left of it where it stops nothing. */
    public Note asNote() {
        return new Note(name, hosts, text);
    }

    /** Returns the remedy, and on a line of its own how to accept the hazard instead. */
    public String help() {
        return remedy + "\nto accept this hazard instead, add " + OPTION + " " + name;
    }
}
