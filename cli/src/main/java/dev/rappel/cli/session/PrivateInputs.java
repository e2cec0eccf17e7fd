package dev.rappel.cli.session;

import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.plan.AdHocTask;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.playbook.read.ExtraVariables;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Takes the value of an {@code -e} or {@code -a} argument for a secret if it ends up only in data that the plan hides, such as a
 * private file. The plan would otherwise store it among its arguments.
 */
final class PrivateInputs {
    /** Short texts, words, names such as {@code web-01}, versions, addresses, paths and URLs, which would be masked wherever they occur by chance. */
    private static final Pattern ORDINARY = Pattern.compile(
            ".{0,7}|[\\p{L}_ -]{0,15}|v?[0-9]+(?:\\.\\w+)+(?:[-+~:].*)?|[a-z0-9-]+(?:\\.[a-z0-9-]+)+(?::[0-9]+)?"
                    + "|[~.]*(?:/[\\w.@-]+){2,}/?|\\w+://.*|[a-z]{3,}(?:-(?:[a-z]+|[a-z]?[0-9]+))+");

    private PrivateInputs() {}

    static void register(Plan plan, KnownSecrets secrets) {
        Stream<String> given = Stream.concat(
                plan.request().extra().stream(), plan.request().task().map(AdHocTask::arguments).stream());
        List<String> inline =
                given.filter(argument -> !argument.startsWith("@")).toList();
        for (InventoryVariable variable : ExtraVariables.parseAll(inline, new DiagnosticCollector())) {
            var _ = UntypedDecoder.map(variable.value(), leaf -> {
                if (leaf instanceof Value.Text(String text) && isPrivate(text, plan)) {
                    secrets.addInferred(variable.name(), text);
                }
                return leaf;
            });
        }
    }

    private static boolean isPrivate(String text, Plan plan) {
        return !ORDINARY.matcher(text).matches()
                && acts(plan).anyMatch(act -> hiddenValues(act).anyMatch(value -> contains(value, text)))
                && acts(plan).noneMatch(act -> shows(act, text))
                && printed(plan).noneMatch(line -> line.contains(text));
    }

    /** Returns the titles and messages, in which an author shows a value on purpose. */
    private static Stream<String> printed(Plan plan) {
        return Stream.concat(
                plan.plays().stream().flatMap(play -> play.tasks().stream()).map(TaskPlan::title),
                plan.outcomes()
                        .flatMap(outcome -> outcome instanceof PlannedOutcome.Same(var message)
                                ? message.stream()
                                : Stream.empty()));
    }

    private static Stream<Act> acts(Plan plan) {
        return plan.outcomes().flatMap(outcome -> outcome.changingActs().stream());
    }

    private static Stream<Value> hiddenValues(Act act) {
        if (HiddenContent.of(act).isEmpty()) {
            return Stream.empty();
        }
        Stream<Value> arguments = act.steps().stream()
                .flatMap(step -> step instanceof Step.Run(Script script)
                        ? Stream.concat(script.parameters().stream(), script.environment().values().stream())
                        : Stream.empty());
        return Stream.concat(act.difference().map(Act.Difference::after).stream(), arguments);
    }

    private static boolean shows(Act act, String text) {
        return act.place().contains(text)
                || act.steps().stream()
                        .anyMatch(step -> step instanceof Step.Run(Script script)
                                && script.command().contains(text))
                || HiddenContent.visible(act)
                        .filter(shown -> contains(shown.after(), text))
                        .isPresent();
    }

    private static boolean contains(Value value, String text) {
        return SecretTexts.reveal(value) instanceof Value.Scalar scalar
                && scalar.written().contains(text);
    }
}
