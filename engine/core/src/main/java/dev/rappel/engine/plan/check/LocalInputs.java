package dev.rappel.engine.plan.check;

import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.resolve.CallBuilder;
import dev.rappel.engine.plan.resolve.LocalFileDigestCache;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.secret.DigestKey;
import dev.rappel.engine.text.LocalFileSink;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the local files that tasks take as arguments, whether or not the hosts need them now. */
public record LocalInputs(List<Play> plays, Inventory inventory, Function<String, NameBindings> learned) {
    /** Considers only the paths that are known without contacting a host. */
    public static LocalInputs offline(List<Play> plays, Inventory inventory) {
        AssignedVariables assigned = new AssignedVariables();
        plays.forEach(assigned::addPlay);
        return new LocalInputs(plays, inventory, assigned::on);
    }

    /** Returns the files of the selected tasks that exist. */
    public List<Plan.FileHash> files(Predicate<Task> selected) {
        LocalFileDigestCache digests = new LocalFileDigestCache();
        return paths(selected).stream()
                .filter(path -> Files.isRegularFile(path) && Files.isReadable(path))
                .map(digests::file)
                .map(file -> new Plan.FileHash(file.file().toString(), file.sha256()))
                .toList();
    }

    /** Returns the paths that the selected tasks name, whether or not there is such a file. */
    public Set<Path> paths(Predicate<Task> selected) {
        Set<Path> paths = new TreeSet<>();
        for (Play play : plays) {
            play.tasks().stream()
                    .filter(selected)
                    .forEach(task -> task.arguments()
                            .forEach((name, value) ->
                                    paths(play, task, name, value).forEach(paths::add)));
        }
        return paths;
    }

    private Stream<Path> paths(Play play, Task task, String argument, TemplatedValue value) {
        if (value instanceof TemplatedValue.TemplateFile template) {
            return Stream.of(template.file());
        } else if (!takesFile(task, argument)) {
            return Stream.empty();
        }
        return play.hosts().stream()
                .flatMap(name -> inventory.host(name).stream())
                .flatMap(host -> new TaskEvaluation(play, task, host, learned.apply(host.name())).iterations())
                .filter(iteration -> iteration.skipped().isEmpty())
                .flatMap(iteration -> path(value, iteration.names()).stream());
    }

    /** Reports the files that the arguments of one iteration name. */
    public static void report(TaskEvaluation iteration, LocalFileSink sink) {
        Task task = iteration.task();
        task.arguments().forEach((name, value) -> {
            if (value instanceof TemplatedValue.TemplateFile template) {
                sink.source(template.file());
            } else if (takesFile(task, name)) {
                NameBindings names = iteration.names();
                path(value, names).filter(Files::isRegularFile).ifPresent(sink::data);
                if (TemplatedValueEvaluator.evaluate(value, names) instanceof EvaluationResult.Unknown) {
                    sink.unknownName(value.span());
                }
            }
        });
    }

    private static boolean takesFile(Task task, String argument) {
        return task.module()
                .argument(argument)
                .filter(declared -> declared.meaning().isFile())
                .isPresent();
    }

    private static Optional<Path> path(TemplatedValue value, NameBindings names) {
        try {
            return TemplatedValueEvaluator.evaluate(value, names) instanceof EvaluationResult.Known(Value known)
                            && SecretTexts.reveal(known) instanceof Value.Scalar path
                    ? Optional.of(CallBuilder.local(Path.of(path.written()), value))
                    : Optional.empty();
        } catch (InvalidPathException reportedByThePlan) {
            return Optional.empty();
        }
    }

    /** Returns a keyed digest of the values that variables end up with; empty text if there are none. */
    public static String digest(List<InventoryVariable> variables, DigestKey key) {
        SequencedMap<String, Value> values = new TreeMap<>();
        variables.forEach(variable -> values.put(variable.name(), variable.value()));
        return values.isEmpty() ? "" : key.digest(ValueJson.revealing(new Value.MapValue(values)));
    }
}
