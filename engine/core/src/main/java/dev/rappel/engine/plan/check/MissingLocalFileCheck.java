package dev.rappel.engine.plan.check;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.plan.resolve.CallBuilder;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.registry.ModuleUseErrorCode;
import dev.rappel.engine.text.BundledPlaybooks;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Reports missing local files that tasks name through variables, such as a release passed with
 * {@code -e}, before any host is contacted. Paths that depend on facts or earlier tasks are checked
 * during planning.
 */
public final class MissingLocalFileCheck {
    private final Inventory inventory;
    private final AssignedVariables assigned = new AssignedVariables();
    private final SequencedMap<String, SequencedMap<SourceSpan, TemplatedValue>> missing = new LinkedHashMap<>();

    /** The variable that names each missing file, if one does. */
    private final Map<String, InventoryVariable> definitions = new HashMap<>();

    private MissingLocalFileCheck(Inventory inventory) {
        this.inventory = inventory;
    }

    /** Returns one error per missing file, listing every place that refers to it. */
    public static List<Diagnostic> missing(List<Playbook> playbooks, Inventory inventory) {
        MissingLocalFileCheck check = new MissingLocalFileCheck(inventory);
        for (Playbook playbook : playbooks) {
            for (Play play : playbook.plays()) {
                check.assigned.addPlay(play);
                play.tasks().stream()
                        .filter(task -> play.rescuingBlock(task).isEmpty())
                        .forEach(task -> check.task(play, task));
            }
        }
        List<Diagnostic> all = new ArrayList<>();
        check.missing.forEach((path, places) -> all.add(check.diagnostic(path, places)));
        return all;
    }

    private Diagnostic diagnostic(String path, SequencedMap<SourceSpan, TemplatedValue> places) {
        InventoryVariable definition = definitions.get(path);
        if (definition != null
                && BundledPlaybooks.contain(
                        places.firstEntry().getKey().source().name())) {
            return Diagnostic.error(ModuleUseErrorCode.LOCAL_FILE, "cannot read `" + path + "`", definition.span())
                    .note("no such file")
                    .help("set `" + definition.name() + "` to a file on the machine that runs rappel");
        }
        Diagnostic diagnostic = CallBuilder.unreadable(path, places.firstEntry().getValue(), "no such file");
        if (definition != null) {
            diagnostic = diagnostic.related(definition.span(), "`" + definition.name() + "` is defined here");
        }
        for (SourceSpan place : places.keySet()) {
            if (!place.equals(places.firstEntry().getKey())) {
                diagnostic = diagnostic.related(place, "also used here");
            }
        }
        return diagnostic;
    }

    private void task(Play play, Task task) {
        for (Map.Entry<String, TemplatedValue> argument : task.arguments().entrySet()) {
            TemplatedValue given =
                    argument.getValue() instanceof TemplatedValue.Fallback(String _, TemplatedValue value)
                            ? value
                            : argument.getValue();
            ArgumentTextKind meaning = task.module()
                    .argument(argument.getKey())
                    .map(DeclaredArgument::meaning)
                    .orElse(ArgumentTextKind.VALUE);
            if (given instanceof TemplatedValue.Filled path && task.loop().isEmpty() && meaning.isFile()) {
                play.hosts().stream()
                        .flatMap(name -> inventory.host(name).stream())
                        .forEach(host -> file(play, task, host, meaning, path));
            }
        }
    }

    private void file(Play play, Task task, Host host, ArgumentTextKind meaning, TemplatedValue.Filled path) {
        NameBindings names = task.scope().bindings(host, assigned.on(host.name()));
        if (task.conditions().stream().allMatch(condition -> holds(condition, names))
                && TemplatedValueEvaluator.evaluate(path, names) instanceof EvaluationResult.Known(Value.Scalar value)
                && !meaning.mayBeRemote(value.written())
                && isMissing(value.written(), path)) {
            missing.computeIfAbsent(value.written(), _ -> new LinkedHashMap<>()).putIfAbsent(path.span(), path);
            play.names().vars(host).all().values().stream()
                    .map(VariableLayers.Definition::variable)
                    .filter(variable -> variable.value() instanceof Value.Scalar given
                            && given.written().equals(value.written()))
                    .forEach(variable -> definitions.putIfAbsent(value.written(), variable));
        }
    }

    private static boolean holds(Expression condition, NameBindings names) {
        return condition.evaluate(names) instanceof EvaluationResult.Known(Value.Bool(boolean truth, String _))
                && truth;
    }

    private static boolean isMissing(String text, TemplatedValue input) {
        try {
            return !Files.exists(CallBuilder.local(Path.of(text), input));
        } catch (InvalidPathException _) {
            return true;
        }
    }
}
