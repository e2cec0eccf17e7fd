package dev.rappel.engine.plan;

import dev.rappel.engine.module.Hazard;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hazards that the operator has accepted for one job with {@code --accept}.
 *
 * <p>A name accepts every hazard of that kind in the command that is given it. A saved plan and a resumed run keep only the
 * occurrences that the operator has seen, so that a second crash is asked about again.
 *
 * @param names the kinds that are accepted wherever they occur
 * @param seen the occurrences that earlier commands of the job have accepted
 */
public record Acceptances(List<String> names, List<Occurrence> seen) {
    public static final Acceptances NONE = new Acceptances(List.of(), List.of());

    /** @param host empty if the hazard is about no host */
    public record Occurrence(String name, String host, String subject) {
        private static List<Occurrence> of(Hazard hazard) {
            List<String> hosts = hazard.hosts().isEmpty() ? List.of("") : hazard.hosts();
            return hosts.stream()
                    .map(host -> new Occurrence(hazard.name(), host, hazard.subject()))
                    .toList();
        }
    }

    public Acceptances {
        names = names.stream().distinct().toList();
        seen = seen.stream().distinct().toList();
    }

    public static Acceptances of(List<String> names) {
        return new Acceptances(names, List.of());
    }

    public Acceptances and(Acceptances others) {
        return new Acceptances(
                Stream.concat(names.stream(), others.names.stream()).toList(),
                Stream.concat(seen.stream(), others.seen.stream()).toList());
    }

    /** Returns the hazard, marked as accepted if it is among these. */
    public Hazard applyTo(Hazard hazard) {
        if (hazard.isAccepted()) {
            return hazard;
        }
        boolean accepted = names.contains(hazard.name()) || seen.containsAll(Occurrence.of(hazard));
        return accepted ? hazard.acceptedBy(Hazard.OPTION) : hazard;
    }

    /**
     * Returns what the job's next command inherits from one that has raised these hazards. A name that nothing has raised
     * yet stays, because the run may not have reached its hazard.
     */
    public Acceptances after(Collection<Hazard> raised) {
        List<Hazard> accepted =
                raised.stream().filter(Hazard::isAcceptedByOption).toList();
        Set<String> used = accepted.stream().map(Hazard::name).collect(Collectors.toSet());
        return new Acceptances(
                names.stream().filter(name -> !used.contains(name)).toList(),
                Stream.concat(seen.stream(), accepted.stream().flatMap(hazard -> Occurrence.of(hazard).stream()))
                        .toList());
    }

    /** Returns the options that accept all of them in a new command for the same job. */
    List<String> arguments() {
        return Stream.concat(names.stream(), seen.stream().map(Occurrence::name))
                .distinct()
                .flatMap(name -> Stream.of(Hazard.OPTION, name))
                .toList();
    }
}
