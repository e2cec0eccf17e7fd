package dev.rappel.engine.ledger;

import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.command.InferredReload;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.PackageChange;
import dev.rappel.engine.module.ServiceStart;
import java.util.List;
import java.util.stream.Stream;

/** Finds the {@link Subject}s of entries and acts. */
public final class Subjects {
    private Subjects() {}

    /** A change to packages has only those as its subjects, although it may refresh their lists too. */
    public static List<Subject> of(Entry entry) {
        List<Subject> packages =
                packages(entry).stream().<Subject>map(Subject.OsPackage::of).toList();
        return (packages.isEmpty() ? entry.acts().stream().flatMap(act -> of(act).stream()) : packages.stream())
                .distinct()
                .toList();
    }

    /** Returns at least one subject, and never a {@link Subject.Tree}. */
    public static List<Subject> of(Act act) {
        List<Subject> packages = act.effects(PackageChange.class)
                .<Subject>map(Subject.OsPackage::of)
                .toList();
        return packages.isEmpty() ? List.of(Subject.parse(act.place()).withoutContents()) : packages;
    }

    public static List<PackageChange> packages(Entry entry) {
        return entry.acts().stream()
                .flatMap(act -> act.effects(PackageChange.class))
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
}
