package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.PackageChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Describes for a plan what reverting an act does. No decision reads these descriptions. */
final class ReversedActs {
    /** A value may be a list. Only a comma with a space behind it separates two aspects of a description. */
    private static final String VALUE = "([^\\s,](?:\\S*[^\\s,])?(?: [KMGT]?i?B)?)";

    /** A value before and after, in the description of an act. */
    private static final Pattern TRANSITION = Pattern.compile(VALUE + " → " + VALUE);

    private static final Map<String, String> OPPOSITES = Map.of(
            "enable", "disable",
            "disable", "enable",
            "mask", "unmask",
            "unmask", "mask",
            "daemon-reload", "daemon-reload",
            "lock the password", "unlock the password",
            "unlock the password", "lock the password");

    private ReversedActs() {}

    /**
     * @param reverted selects the subjects that will change
     * @param isDown whether a unit is not running now
     * @param unpacked whether the act has unpacked an archive
     */
    static Optional<Act> of(Act act, Predicate<Subject> reverted, Predicate<String> isDown, boolean unpacked) {
        if (Subjects.of(act).stream().noneMatch(reverted) || act.reboots()) {
            return Optional.empty();
        } else if (act.effects(PackageChange.class).findAny().isPresent()) {
            return Optional.of(packages(act, reverted));
        }
        Act.Kind kind = opposite(act.kind());
        if (kind == Act.Kind.CHANGE && Entry.isServiceControl(act)) {
            return Optional.of(verb(act, isDown).shown(act.subject(), ""));
        }
        String description = switch (kind) {
            case CREATE -> "restore";
            case REMOVE ->
                switch (Subjects.of(act).getFirst()) {
                    case Subject.User _ -> "remove; if files that it owns stay, it stays without its other groups";
                    case Subject.Group _ -> "remove, unless files that it owns stay";
                    case Subject.Other _ -> "remove what the task has added";
                    default -> "remove";
                };
            default -> unpacked ? "remove the unpacked files, and restore those that they replaced" : backwards(act);
        };
        return Optional.of(new Act(
                        kind,
                        act.subject(),
                        description,
                        act.difference().map(diff -> new Act.Difference(diff.after(), diff.before())),
                        false,
                        List.of())
                .withEffects(act.effects(HiddenContent.class).toList()));
    }

    static Act.Kind opposite(Act.Kind kind) {
        return switch (kind) {
            case CREATE -> Act.Kind.REMOVE;
            case REMOVE -> Act.Kind.CREATE;
            default -> Act.Kind.CHANGE;
        };
    }

    private static UnitVerb verb(Act act, Predicate<String> isDown) {
        if (act.startsService()) {
            return UnitVerb.STOP;
        } else if (Subjects.units(act).stream().anyMatch(isDown)) {
            return UnitVerb.START;
        }
        return act.reloadsService() ? UnitVerb.RELOAD : UnitVerb.RESTART;
    }

    /** Turns around each line of a description that can be. Any other would say the opposite of what happens. */
    private static String backwards(Act act) {
        String rest = act.difference().isPresent() ? "restore the content" : "restore the earlier state";
        return act.description()
                .lines()
                .map(line -> TRANSITION.matcher(line).find()
                        ? TRANSITION.matcher(line).replaceAll("$2 → $1")
                        : OPPOSITES.getOrDefault(line, rest))
                .distinct()
                .reduce((first, next) -> first + "\n" + next)
                .orElse(rest);
    }

    private static Act packages(Act act, Predicate<Subject> reverted) {
        List<PackageChange> changes = act.effects(PackageChange.class)
                .filter(change -> reverted.test(Subject.OsPackage.of(change)))
                .toList();
        List<String> lines = new ArrayList<>();
        changes.forEach(change -> lines.add(change.name() + " "
                + (change.after().isEmpty()
                        ? change.before() + " (installed again)"
                        : change.after() + " → " + (change.before().isEmpty() ? "removed" : change.before()))));
        if (changes.stream().anyMatch(change -> change.before().isEmpty())) {
            lines.add("nothing is purged, so configuration files and data may stay");
        }
        Subjects.units(act).forEach(unit -> lines.add("may restart " + unit));
        return Act.quiet(opposite(act.kind()), act.subject(), String.join("\n", lines))
                .withDetails(changes.stream()
                        .collect(Collectors.toMap(PackageChange::name, PackageChange::before, (first, _) -> first)));
    }
}
