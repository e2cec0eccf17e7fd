package dev.rappel.engine.report;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.allowance.Cause;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Renders what the allowances of a play approve beyond the acts that the plan shows.
 *
 * @param runs whether the plan has any work; without it, nothing can cause more
 */
record MoreWorkText(OutputSanitizer style, boolean runs) {

    /** Names the commands and the hosts because of which these plays may do more than the plan shows. */
    List<String> note(List<PlayPlan> plays) {
        List<String> lines = new ArrayList<>();
        List<String> commands = commands(plays);
        if (!commands.isEmpty() && !hostsThatGrowAfter(Cause.SIDE_EFFECT, plays).isEmpty()) {
            String others = commands.size() == 1 ? "" : " and " + QuantityText.count(commands.size() - 1, "other task");
            lines.addAll(line("\"" + commands.getFirst() + "\"" + others + " may cause more work than shown"));
        }
        List<String> aliases = hostsThatGrowAfter(Cause.ALIAS_CHANGE, plays);
        if (!aliases.isEmpty()) {
            lines.addAll(line("a change to the same machine under another name may add work on "
                    + HostNameRanges.brief(aliases)));
        }
        return lines;
    }

    /** Returns the titles of the commands that may run and change a host. */
    private static List<String> commands(List<PlayPlan> plays) {
        return plays.stream()
                .flatMap(play -> play.tasks().stream())
                .filter(task -> !task.onFailure() && !task.readOnly())
                .filter(task -> task.outcomes().anyMatch(MoreWorkText::isCommand))
                .map(TaskPlan::title)
                .distinct()
                .toList();
    }

    /** Packages and units have side effects too, but their modules know what they change, and can revert it. */
    private static boolean isCommand(PlannedOutcome outcome) {
        return outcome instanceof PlannedOutcome.Acts acts
                && acts.unknown().contains(PlannedOutcome.SIDE_EFFECTS)
                && acts.cannotUndo().isPresent();
    }

    private List<String> hostsThatGrowAfter(Cause cause, List<PlayPlan> plays) {
        if (!runs) {
            return List.of();
        }
        return plays.stream()
                .flatMap(play -> play.tasks().stream())
                .flatMap(task -> task.hostPlans().stream())
                .filter(host -> host.allowance().growsAfter(cause))
                .map(TaskPlan.HostPlan::host)
                .distinct()
                .toList();
    }

    /** Returns one line for each removal that the play approves but does not show as an act. */
    List<String> removals(PlayPlan play) {
        if (!runs) {
            return List.of();
        }
        Map<String, Set<String>> hostsByName = new LinkedHashMap<>();
        for (TaskPlan task : play.tasks()) {
            for (TaskPlan.HostPlan host : task.hostPlans()) {
                Set<String> shown = host.changingActs()
                        .filter(act -> act.kind() == Act.Kind.REMOVE)
                        .map(Act::subject)
                        .collect(Collectors.toSet());
                host.allowance().removals().stream()
                        .filter(name -> !shown.contains(name))
                        .forEach(name -> hostsByName
                                .computeIfAbsent(name, _ -> new LinkedHashSet<>())
                                .add(host.host()));
            }
        }
        List<String> lines = new ArrayList<>();
        hostsByName.forEach((name, hosts) ->
                lines.addAll(line("may remove " + name + "  on " + HostNameRanges.brief(List.copyOf(hosts)))));
        return Collections.unmodifiableList(lines);
    }

    private List<String> line(String text) {
        return style.wrap(0, "  " + style.paint(TextStyle.UNKNOWN, "?") + " ", style.line(text));
    }
}
