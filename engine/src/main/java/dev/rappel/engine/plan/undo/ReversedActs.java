package dev.rappel.engine.plan.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HiddenContent;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes for a plan what reverting an act does. */
final class ReversedActs {
    /** A value before and after, in the description of an act. */
    private static final Pattern TRANSITION =
            Pattern.compile("([^\\s,]+(?: [KMGT]?i?B)?) → ([^\\s,]+(?: [KMGT]?i?B)?)");

    private ReversedActs() {}

    /**
     * @param reverted selects the subjects that will change
     * @param isDown whether a unit is not running now
     */
    static Optional<Act> of(Act act, Predicate<String> reverted, Predicate<String> isDown) {
        if (Subjects.of(act).stream().noneMatch(reverted) || act.reboots()) {
            return Optional.empty();
        } else if (!Subjects.packages(act).isEmpty()) {
            return Optional.of(packages(act, reverted));
        }
        boolean down = Subjects.units(act).stream().anyMatch(isDown);
        String action = act.startsService() ? "stop" : down ? "start" : act.reloadsService() ? "reload" : "restart";
        Act.Kind kind = switch (act.kind()) {
            case CREATE -> Act.Kind.REMOVE;
            case REMOVE -> Act.Kind.CREATE;
            default -> Entry.isServiceControl(act) && !action.equals("start") ? Act.Kind.INTERRUPT : Act.Kind.CHANGE;
        };
        Matcher transition = TRANSITION.matcher(act.description());
        String description = switch (kind) {
            case CREATE -> "restore";
            case REMOVE ->
                act.subject().matches("(user|group) .*") ? "remove, unless files that it owns stay" : "remove";
            default ->
                Entry.isServiceControl(act)
                        ? action
                        : transition.find() ? transition.replaceAll("$2 → $1") : "revert: " + act.description();
        };
        return Optional.of(new Act(
                        kind,
                        act.subject(),
                        description,
                        act.difference().map(diff -> new Act.Difference(diff.after(), diff.before())),
                        kind == Act.Kind.INTERRUPT,
                        List.of())
                .withEffects(act.effects(HiddenContent.class).toList()));
    }

    private static Act packages(Act act, Predicate<String> reverted) {
        Stream<String> versions = Subjects.packages(act).stream()
                .filter(change -> reverted.test(change.subject()))
                .map(change -> change.name() + " "
                        + (change.after().isEmpty()
                                ? change.before() + " (installed again)"
                                : change.after() + " → " + (change.before().isEmpty() ? "removed" : change.before())));
        Stream<String> remains = Subjects.packages(act).stream()
                .filter(change ->
                        reverted.test(change.subject()) && change.before().isEmpty())
                .limit(1)
                .map(_ -> "nothing is purged, so configuration files and data may stay");
        Act.Kind kind = act.kind() == Act.Kind.CREATE
                ? Act.Kind.REMOVE
                : act.kind() == Act.Kind.REMOVE ? Act.Kind.CREATE : Act.Kind.CHANGE;
        return Act.quiet(
                kind,
                act.subject(),
                Stream.of(versions, remains, Subjects.units(act).stream().map(unit -> "may restart " + unit))
                        .flatMap(lines -> lines)
                        .collect(Collectors.joining("\n")));
    }
}
