package dev.rappel.engine.ledger;

import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.command.InferredReload;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.ServiceStart;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names what entries change, as plans show it: a path, a unit, {@code package NAME}, {@code user NAME} and so on. */
public final class Subjects {
    /** The subject of an act that changes packages, whose {@link Act#details} name them. */
    public static final String PACKAGES = "packages";

    public static final String PACKAGE = "package ";

    /** The stored form of a package's versions before and after an act. */
    private static final Pattern VERSIONS =
            Pattern.compile("Optional(?:\\.empty|\\[(.*?)]) Optional(?:\\.empty|\\[(.*?)])");

    private Subjects() {}

    /** A version is empty if the package is not installed. */
    public record PackageChange(String name, String before, String after) {
        public String subject() {
            return PACKAGE + name;
        }
    }

    /** A change to packages has only those as its subjects, although it may refresh their lists too. */
    public static List<String> of(Entry entry) {
        boolean packages = !packages(entry).isEmpty();
        return entry.acts().stream()
                .filter(act -> !packages || act.subject().equals(PACKAGES))
                .flatMap(act -> of(act).stream())
                .distinct()
                .toList();
    }

    public static List<String> of(Act act) {
        List<String> packages =
                packages(act).stream().map(PackageChange::subject).toList();
        return packages.isEmpty() ? List.of(act.place()) : packages;
    }

    public static List<PackageChange> packages(Entry entry) {
        return entry.acts().stream().flatMap(act -> packages(act).stream()).toList();
    }

    public static List<PackageChange> packages(Act act) {
        return !act.subject().equals(PACKAGES)
                ? List.of()
                : act.details().entrySet().stream()
                        .flatMap(detail -> VERSIONS.matcher(detail.getValue())
                                .results()
                                .map(versions -> new PackageChange(
                                        detail.getKey(),
                                        Objects.toString(versions.group(1), ""),
                                        Objects.toString(versions.group(2), ""))))
                        .toList();
    }

    /** Returns the units that an entry has stopped, started or reloaded, or that the text of its command names. */
    public static List<String> units(Entry entry) {
        return entry.acts().stream()
                .flatMap(act -> units(act).stream())
                .distinct()
                .toList();
    }

    public static List<String> units(Act act) {
        return effects(act)
                .map(effect -> switch (effect) {
                    case Disruption disruption
                    when disruption.extent() != Disruption.Extent.OUTAGE -> disruption.target();
                    case ServiceStart start -> start.target();
                    case HadProcesses running -> running.unit();
                    case InferredReload reload -> reload.unit();
                    default -> new Disruption.WholeHost();
                })
                .flatMap(target -> target instanceof Disruption.Unit(String name) ? Stream.of(name) : Stream.empty())
                .distinct()
                .toList();
    }

    /** Returns the effects of an act, with those that are inferred from its text. */
    private static Stream<Effect> effects(Act act) {
        return Stream.concat(
                act.effects().stream(),
                act.effects(InferredEffects.class).flatMap(inferred -> inferred.effects().stream()));
    }

    /** Drops the slash that marks a directory with everything in it. */
    public static String withoutSlash(String subject) {
        return subject.length() > 1 && subject.endsWith("/") ? subject.substring(0, subject.length() - 1) : subject;
    }

    /** Whether an option names a subject. Its kind may be left out, as in {@code nginx} for {@code package nginx}. */
    public static boolean names(String given, String subject) {
        return withoutSlash(given).equals(subject)
                || (!subject.startsWith("/") && (subject.endsWith(" " + given) || subject.equals(given + ".service")));
    }
}
