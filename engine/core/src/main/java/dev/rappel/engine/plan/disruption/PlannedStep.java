package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.command.DataChanges;
import dev.rappel.engine.command.DisruptingCommand;
import dev.rappel.engine.command.UserCommand;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Probe;
import dev.rappel.engine.module.ServiceClient;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A task iteration that changes a host, may do so, or checks its services.
 *
 * @param acts its changing acts; for a task that is known later, those that it would have if it ran
 * @param onPath false if it rescues a failure that the plan does not predict
 */
public record PlannedStep(
        Place place, TaskEvaluation evaluation, CallResolution resolution, List<Act> acts, boolean onPath) {
    private static final Pattern TEMPLATE = Pattern.compile("\\{\\{\\s*(.*?)\\s*}}");

    private static final Pattern ARCHIVE_OR_CONTENTS = Pattern.compile(".*(?:/|\\.(?:tar(?:\\.\\w+)?|tgz|zip))");

    /** The arguments that hold what a file module writes. */
    private static final List<String> CONTENT_ARGUMENTS = List.of("line", "block", "content", "replace");

    public PlannedStep {
        acts = List.copyOf(acts);
    }

    /** The host that the task runs for. */
    public String host() {
        return place.host();
    }

    public Task task() {
        return evaluation.task();
    }

    /** The task's index in its play. */
    int number() {
        return place.task();
    }

    /** Whether it interrupts or starts something. */
    boolean controlsService() {
        return acts.stream()
                .flatMap(act -> act.effects().stream())
                .anyMatch(effect -> effect instanceof Disruption || effect instanceof ServiceStart);
    }

    /** Whether it is a probe, as far as that is known before its arguments are. */
    public boolean isProbe() {
        Class<? extends Record> arguments = task().module().schema().record();
        return call().map(ready -> ready.isProbe(task()))
                .orElseGet(() -> task().retry().isPresent()
                        || Probe.class.isAssignableFrom(arguments)
                        || ServiceClient.isIn(arguments));
    }

    /** Whether the task has {@code changed_when: false}. */
    public boolean neverReportsChange() {
        return new ResultJudge(evaluation).neverReportsChange();
    }

    /** The host that the task changes. */
    public String on() {
        return call().map(CallResolution.Ready::on).orElse(host());
    }

    /** The host that the task runs on, also if its arguments are known later; empty if its delegate is. */
    public Optional<String> knownTarget() {
        if (call().isPresent() || task().delegateTo().isEmpty()) {
            return Optional.of(on());
        }
        return TemplatedValueEvaluator.evaluate(task().delegateTo().get(), evaluation.names())
                                instanceof EvaluationResult.Known(Value.Text(String delegate))
                        && evaluation.play().names().host(delegate).isPresent()
                ? Optional.of(delegate)
                : Optional.empty();
    }

    Optional<CallResolution.Ready<?, ?>> call() {
        return resolution instanceof CallResolution.Ready<?, ?> ready ? Optional.of(ready) : Optional.empty();
    }

    RunAs privileges(CallResolver calls) {
        return call().map(CallResolution.Ready::privileges)
                .orElseGet(() -> calls.privileges(task(), evaluation.host()));
    }

    public boolean isAnsible() {
        return task().isAnsible();
    }

    String title() {
        return CallResolver.title(evaluation.task(), evaluation.names());
    }

    public PlannedStep withActs(List<Act> others) {
        return new PlannedStep(place, evaluation, resolution, others, onPath);
    }

    /** Returns this step as it would be if its conditions were true. */
    public PlannedStep ignoringConditions(CallResolver calls) {
        return call().isPresent()
                ? this
                : new PlannedStep(place, evaluation, calls.ignoringConditions(evaluation), acts, onPath);
    }

    /** Returns the commands that the task runs. If its arguments are known later, their source text stands in. */
    List<UserCommand> commands() {
        return resolution instanceof CallResolution.Ready<?, ?> ready ? commands(ready) : commandsInArguments();
    }

    /** Whether the task runs a command line of the user's, in either language. */
    public boolean isCommand(CallResolver calls) {
        return calls.module(task()) instanceof UserCommand.Source<?, ?>
                || task().module().argument("cmd").isPresent();
    }

    /** Like {@link #commands}, but also for a native module, which does not list them. */
    public List<UserCommand> commandLines() {
        List<UserCommand> listed = commands();
        return listed.isEmpty() ? commandsInArguments() : listed;
    }

    private List<UserCommand> commandsInArguments() {
        return Stream.of("cmd", "argv")
                .flatMap(name -> argument(name).stream())
                .map(source -> UserCommand.ofScript(source, argument("chdir").orElse(""), Map.of()))
                .toList();
    }

    private static <A extends Record, S> List<UserCommand> commands(CallResolution.Ready<A, S> ready) {
        return ready.module() instanceof UserCommand.Source<A, S> source
                ? source.userCommands(ready.call())
                : List.of();
    }

    /** @param variables the values of shell variables that a command may use without setting them */
    DataChanges dataChanges(Map<String, String> variables) {
        List<UserCommand> commands = commands();
        if (!commands.isEmpty()) {
            return DataChanges.of(commands, variables);
        }
        List<String> removed =
                new ArrayList<>(call().map(CallResolution.Ready::removals).orElse(List.of()));
        List<String> overwritten = new ArrayList<>(copyTarget().stream().toList());
        List<String> written = new ArrayList<>();
        for (Act act : acts) {
            if (act.kind() == Act.Kind.REMOVE) {
                removed.add(act.place());
            } else if (act.steps().stream().anyMatch(Step.Put.class::isInstance)) {
                overwritten.add(act.place());
            }
            act.difference()
                    .ifPresent(change -> written.addAll(addedLines(text(change.before()), text(change.after()))));
        }
        boolean absent = argument("state").filter("absent"::equals).isPresent();
        if (acts.isEmpty() && !absent) {
            CONTENT_ARGUMENTS.forEach(name -> argument(name).ifPresent(text -> written.addAll(addedLines("", text))));
            call().ifPresent(ready -> ready.call().contents().values().forEach(content -> {
                if (content instanceof FileContent.Inline inline) {
                    written.addAll(addedLines("", text(inline.text())));
                }
            }));
        }
        return new DataChanges(List.of(), written, removed, overwritten);
    }

    /** Returns where a module with {@code src} and {@code dest} puts its source. */
    private Optional<String> copyTarget() {
        return argument("dest")
                .flatMap(directory -> argument("src")
                        .map(from -> directory + "/"
                                + (ARCHIVE_OR_CONTENTS.matcher(from).matches()
                                        ? "*"
                                        : from.substring(from.lastIndexOf('/') + 1))));
    }

    /** Installing a script does not run it, so its lines do not count. */
    private static List<String> addedLines(String before, String after) {
        Set<String> old = before.lines().collect(Collectors.toSet());
        return after.startsWith("#!")
                ? List.of()
                : after.lines().filter(line -> !old.contains(line)).toList();
    }

    private static String text(Value value) {
        return (value instanceof Value.Secret secret ? secret.reveal() : value) instanceof Value.Scalar scalar
                ? scalar.written()
                : "";
    }

    /** Returns an argument's value if it is a known scalar, and otherwise its source with the known variables filled in. */
    public Optional<String> argument(String name) {
        return Optional.ofNullable(task().arguments().get(name))
                .map(written -> TemplatedValueEvaluator.evaluate(written, evaluation.names())
                                instanceof EvaluationResult.Known(Value.Scalar value)
                        ? value.written()
                        : DisruptingCommand.scriptOf(
                                withKnownVariables(written.span().text())));
    }

    private String withKnownVariables(String source) {
        return TEMPLATE.matcher(source)
                .replaceAll(template -> Matcher.quoteReplacement(
                        evaluation.names().find(template.group(1)) instanceof NameBindings.Known(Value.Scalar value)
                                ? value.written()
                                : template.group()));
    }

    public boolean mayChangeHost(CallResolver calls) {
        return call().map(CallResolution.Ready::mayChangeHost).orElseGet(() -> !calls.isReadOnly(task()));
    }
}
