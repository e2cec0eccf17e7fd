package dev.rappel.engine.report;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.plan.ExpectedInterruption;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Renders the planned outcome of a task on a host, as lines that start with a symbol. */
record PlannedOutcomeText(OutputSanitizer style, boolean verbose, boolean completeDiffs) {
    private static final int MAX_DIFF_LINES = 40;

    /** A diff of up to this many lines is easier to read again than to look up. */
    private static final int MAX_REPEATED_LINES = 10;

    /**
     * Renders a task's outcomes on a host, or returns an empty list if there is nothing to show. Consecutive
     * iterations that read the same are shown once.
     *
     * @param margin the number of cells that the caller puts before each line
     */
    List<String> lines(TaskPlan task, TaskPlan.HostPlan host, int margin) {
        return lines(task, host, margin, RepeatedDiffs.NONE);
    }

    /** Like {@link #lines(TaskPlan, TaskPlan.HostPlan, int)}, but refers to the long diffs of earlier hosts. */
    List<String> lines(TaskPlan task, TaskPlan.HostPlan host, int margin, RepeatedDiffs repeated) {
        List<String> lines = new ArrayList<>(outcomes(task, host, margin, repeated));
        // Such an act has its own mark, and the play's heading names its guard.
        boolean marked = host.changingActs().anyMatch(act -> act.kind() == Act.Kind.INTERRUPT);
        host.interruptions().stream()
                .filter(interruption -> !(marked && interruption.certain()))
                .distinct()
                .forEach(interruption -> lines.addAll(interruption(interruption, margin)));
        return lines;
    }

    private List<String> interruption(ExpectedInterruption interruption, int margin) {
        String targets = interruption.targets().stream()
                .map(target -> target.equals(ExpectedInterruption.HOST) ? "the host's services" : target)
                .collect(Collectors.joining(", "));
        String guard =
                interruption.guards().isEmpty() ? "no guard" : "guard: " + String.join(", ", interruption.guards());
        return style.wrap(
                margin,
                style.paint(TextStyle.WARNING, interruption.certain() ? "!" : "!?") + " ",
                style.line((interruption.certain() ? "interrupts " : "may interrupt ") + targets + "; " + guard));
    }

    private List<String> outcomes(TaskPlan task, TaskPlan.HostPlan host, int margin, RepeatedDiffs repeated) {
        if (task.onFailure() && host.iterations().stream().noneMatch(PlannedOutcome.Blocked.class::isInstance)) {
            for (PlannedOutcome outcome : host.iterations()) {
                if (outcome instanceof PlannedOutcome.Later(String because)) {
                    return style.wrap(margin, style.paint(TextStyle.UNKNOWN, "?") + " ", style.line(because));
                }
            }
        }
        List<List<String>> blocks = host.iterations().stream()
                .filter(outcome -> verbose || !(task.readOnly() && outcome instanceof PlannedOutcome.Later))
                .map(outcome -> lines(task, outcome, margin, act -> repeated.printedFor(task, host.host(), act)))
                .filter(block -> !block.isEmpty())
                .toList();
        List<String> lines = new ArrayList<>();
        int first = 0;
        while (first < blocks.size()) {
            List<String> block = blocks.get(first);
            long count = blocks.stream().skip(first).takeWhile(block::equals).count();
            lines.add(block.getFirst() + (count == 1 ? "" : style.paint(TextStyle.FAINT, "  (" + count + " times)")));
            lines.addAll(block.subList(1, block.size()));
            first += (int) count;
        }
        return lines;
    }

    private List<String> lines(
            TaskPlan task, PlannedOutcome outcome, int margin, Function<Act, Optional<String>> printedFor) {
        return switch (outcome) {
            case PlannedOutcome.Same(Optional<String> message)
            when message.isPresent() -> style.message(margin, style.paint(TextStyle.UNKNOWN, "·") + " ", message.get());
            case PlannedOutcome.Same _ ->
                verbose ? List.of("  " + style.paint(TextStyle.FAINT, "unchanged")) : List.of();
            case PlannedOutcome.Skipped(String because) ->
                verbose ? List.of("  " + style.paint(TextStyle.FAINT, "skipped: " + oneLine(because))) : List.of();
            case PlannedOutcome.Later(String because) ->
                style.wrap(margin, style.paint(TextStyle.UNKNOWN, "?") + " ", known(because) + throughAnsible(task));
            case PlannedOutcome.Blocked _ -> List.of(style.paint(TextStyle.ERROR, "x") + " blocked, see below");
            case PlannedOutcome.Acts acts -> acts(acts, margin, printedFor);
        };
    }

    private static String throughAnsible(TaskPlan task) {
        return task.isThroughAnsible() ? "; through Ansible" + (task.readOnly() ? "" : ", cannot be rolled back") : "";
    }

    private String known(String because) {
        return style.line(
                because.startsWith("known")
                        ? because
                        : (because.matches("[\\w.]+(, [\\w.]+)*")
                                        ? "known once an earlier task has set "
                                        : "known after ")
                                + because);
    }

    private List<String> acts(PlannedOutcome.Acts acts, int margin, Function<Act, Optional<String>> printedFor) {
        List<String> lines = new ArrayList<>();
        for (Act act : acts.acts()) {
            lines.addAll(act(act, margin));
            HiddenContent.visible(act)
                    .ifPresent(shown -> lines.addAll(unlessRepeated(difference(act, shown), printedFor.apply(act))));
            DiffText.omission(act).ifPresent(remark -> lines.add("    " + style.paint(TextStyle.FAINT, remark)));
        }
        if (acts.isKnownLater()) {
            lines.add("  "
                    + style.paint(TextStyle.UNKNOWN, "provisional: it uses a result from before the planned changes"));
        }
        if (verbose && !acts.unknown().isEmpty()) {
            lines.addAll(style.wrap(
                    margin,
                    style.paint(TextStyle.UNKNOWN, "?") + " ",
                    style.line(String.join(", ", acts.unknown())) + "  known after this"));
        }
        acts.cannotUndo()
                .ifPresent(why -> style.wrap(margin, "  ", style.line("cannot be rolled back: " + why))
                        .forEach(line -> lines.add("  " + style.paint(TextStyle.WARNING, line.strip()))));
        return lines;
    }

    /** Aligns the description after the subject, or continues it below the subject if a terminal is too narrow. */
    private List<String> act(Act act, int margin) {
        String symbol = symbol(act.kind()) + " ";
        String subject = style.line(act.subject()) + "  ";
        List<String> description =
                act.description().strip().lines().map(style::line).toList();
        List<String> aligned =
                OutputSanitizer.withPrefix(symbol + subject, description.isEmpty() ? List.of("") : description);
        if (description.isEmpty()
                || aligned.stream().allMatch(line -> style.fits(margin + OutputSanitizer.width(line)))) {
            return aligned;
        }
        List<String> lines = new ArrayList<>(style.wrap(margin, symbol, subject + description.getFirst()));
        description.stream().skip(1).forEach(line -> lines.addAll(style.wrap(margin, "  ", line)));
        return lines;
    }

    private String symbol(Act.Kind kind) {
        return switch (kind) {
            case CREATE -> style.paint(TextStyle.ADDED, "+");
            case CHANGE -> style.paint(TextStyle.CHANGED, "~");
            case REMOVE -> style.paint(TextStyle.REMOVED, "-");
            case INTERRUPT -> style.paint(TextStyle.WARNING, "!");
            case CHECK, ASK -> "=";
        };
    }

    private List<String> unlessRepeated(List<String> diff, Optional<String> printedFor) {
        return printedFor
                .filter(_ -> !verbose && diff.size() > MAX_REPEATED_LINES)
                .map(host -> List.of("    " + style.paint(TextStyle.FAINT, "(same diff as " + host + ")")))
                .orElse(diff);
    }

    private List<String> difference(Act act, Act.Difference difference) {
        if (!(difference.before() instanceof Value.Text(String before))
                || !(difference.after() instanceof Value.Text(String after))) {
            return List.of("    " + style.paint(TextStyle.FAINT, "(not shown: contains a secret)"));
        }
        if (!before.equals(after)
                && style.secrets().maskContent(before).equals(style.secrets().maskContent(after))) {
            return List.of("    " + style.paint(TextStyle.FAINT, "(only a secret changes)"));
        }
        List<String> lines = DiffText.lines(act, style.secrets());
        List<String> shown = new ArrayList<>();
        int limit = verbose || completeDiffs ? lines.size() : Math.min(lines.size(), MAX_DIFF_LINES);
        lines.subList(0, limit).forEach(l -> shown.add("    " + coloured(l)));
        if (limit < lines.size()) {
            shown.add("    " + style.text("… " + (lines.size() - limit) + " more lines (-v)"));
        }
        if (lines.isEmpty()) {
            String none = before.equals(after) ? "(empty)" : "(only line endings change)";
            shown.add("    " + style.paint(TextStyle.FAINT, none));
        }
        return Collections.unmodifiableList(shown);
    }

    private String coloured(String line) {
        return switch (line.isEmpty() ? ' ' : line.charAt(0)) {
            case '+' -> style.paint(TextStyle.ADDED, line);
            case '-' -> style.paint(TextStyle.REMOVED, line);
            case '@' -> style.paint(TextStyle.UNKNOWN, line);
            default -> style.text(line);
        };
    }

    private static String oneLine(String text) {
        return text.strip().replaceAll("\\s*\\R\\s*", " ");
    }
}
