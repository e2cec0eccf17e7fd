package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.task.Conditions;
import dev.rappel.ansible.task.Loop;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.VariableStack;
import dev.rappel.engine.playbook.model.TaskScope;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a dynamic include chooses on each host.
 *
 * <p>The include is a task that evaluates its condition, loop and target once, and stores one entry per loop item. Every
 * target that an item may have is expanded behind it, under the condition that it was chosen. The possible targets are
 * evaluated when the playbook is read; where they depend on facts or results, they are guessed from the files that
 * exist. A host that chooses anything else is refused.
 */
final class Selection {

    /** How many more items than its variables are known to have a loop has room for, if its list is known later. */
    private static final int SPARE_ITEMS = 16;

    /** In a playbook of fewer tasks than {@link #SMALL_PLAYBOOK}, it has room for as many as fit into this many tasks. */
    private static final int SPARE_TASKS = 256;

    private static final int SMALL_PLAYBOOK = 2000;

    /** The setting that makes room for more items, in every such loop. */
    private static final String MIN_ROOM = "rappel_include_items";

    private static final String TARGET = "target";
    private static final String VARIABLES = "variables";

    private final String key;
    private final SourceSpan span;
    private final Optional<Loop> loop;
    private final List<JinjaExpression> when;
    private final Evaluable target;
    private final Set<Choice> expanded = new HashSet<>();

    /** The variables that the loop names. */
    private final Set<String> loopNames;

    /** If positive, the list is known later. Its items that are not skipped then take the first positions, of which there are at least this many. */
    private int room;

    /**
     * A target of one loop item.
     *
     * @param item the item's index
     */
    record Choice(int item, String target) {}

    /**
     * The possible choices.
     *
     * @param guessed those that no host is known to make
     */
    record Choices(SequencedSet<Choice> all, Set<Choice> guessed) {}

    /** @param target evaluates to a string that identifies what is included */
    Selection(
            String key,
            SourceSpan span,
            Optional<Loop> loop,
            Set<String> loopNames,
            List<JinjaExpression> when,
            Evaluable target) {
        this.loopNames = loopNames;
        this.key = key;
        this.span = span;
        this.loop = loop;
        this.when = when;
        this.target = target;
    }

    String key() {
        return key;
    }

    /** Returns the conditions that the engine evaluates. Those of a loop are evaluated per item, with the target. */
    List<JinjaExpression> taskConditions() {
        return loop.isPresent() ? List.of() : when;
    }

    /**
     * Determines the possible choices, ordered by item.
     *
     * @param guesses returns the targets to expand for an item whose target is not known
     * @param predictsEntries whether later templates may rely on the entries, regardless of the include's conditions
     */
    Choices choices(StaticValues statics, VariableStack variables, Guesses guesses, boolean predictsEntries)
            throws Refusal {
        Set<Choice> known = new LinkedHashSet<>();
        Set<Integer> open = new TreeSet<>();
        List<HostScope> scopes = statics.scopes(variables);
        room = scopes.stream().anyMatch(this::hasUnknownList)
                ? Math.max(
                        minRoom(scopes.getFirst()),
                        SPARE_ITEMS
                                + scopes.stream()
                                        .mapToInt(this::knownItems)
                                        .max()
                                        .orElse(0))
                : 0;
        for (HostScope scope : scopes) {
            List<Binding> entries = predict(scope);
            for (int item = 0; item < entries.size(); item++) {
                if (entries.get(item) instanceof Binding.Known(Value entry)) {
                    known.add(new Choice(item, targetOf(entry).orElseThrow()));
                } else {
                    open.add(item);
                }
            }
            boolean itemsKnown =
                    loop.isEmpty() || (room == 0 && loop.get().items().evaluate(scope) instanceof Binding.Known);
            if (predictsEntries && itemsKnown && list(entries).force() instanceof Binding.Known(Value all)) {
                statics.predict(scope, key, all);
            }
        }
        Set<Choice> guessed = new LinkedHashSet<>();
        for (String guess : open.isEmpty() ? List.<String>of() : guesses.get()) {
            open.forEach(item -> guessed.add(new Choice(item, guess)));
        }
        guessed.removeAll(known);
        return new Choices(
                Stream.concat(known.stream(), guessed.stream())
                        .sorted(Comparator.comparingInt(Choice::item))
                        .collect(Collectors.toCollection(LinkedHashSet::new)),
                guessed);
    }

    /** Returns the targets that the include has in these scopes, whatever its conditions; empty if one is not known. */
    Optional<List<String>> targetsIn(List<HostScope> scopes) {
        List<Binding> targets = new ArrayList<>();
        for (HostScope scope : scopes) {
            if (loop.isEmpty()) {
                targets.add(target.evaluate(scope));
            } else if (loop.get().items().evaluate(scope) instanceof Binding.Known(Value.ListValue(var items))) {
                IntStream.range(0, items.size())
                        .forEach(index -> targets.add(
                                target.evaluate(scope.with(loop.get().variables(items, index)))));
            } else {
                targets.add(target.evaluate(scope.withUnknown(loop.get().names())));
            }
        }
        return targets.stream().anyMatch(Binding.Unknown.class::isInstance)
                ? Optional.empty()
                : Optional.of(targets.stream()
                        .flatMap(one -> one instanceof Binding.Known(Value.Text(String text))
                                ? Stream.of(text)
                                : Stream.empty())
                        .distinct()
                        .toList());
    }

    /** Whether {@link #choices} has found a list that is known later, for which it expands each target many times. */
    boolean hasRoom() {
        return room > 0;
    }

    private int minRoom(HostScope scope) throws Refusal {
        String count = scope.find(MIN_ROOM) instanceof NameBindings.Known(Value.Scalar value) ? value.written() : "0";
        if (!count.matches("[0-9]{1,5}")) {
            throw Refusal.malformed("`" + MIN_ROOM + "` must be a number below 100000", span);
        }
        return Integer.parseInt(count);
    }

    private boolean hasUnknownList(HostScope scope) {
        return loop.filter(items -> !items.isSingle() && items.items().evaluate(scope) instanceof Binding.Unknown)
                .isPresent();
    }

    private int knownItems(HostScope scope) {
        return loopNames.stream()
                .mapToInt(name -> switch (scope.lookup(name)) {
                    case Binding.Known(Value.ListValue(var items)) -> items.size();
                    case Binding.Known(Value.MapValue(var fields)) -> fields.size();
                    case Binding.Sequence(var items) -> items.size();
                    case Binding.Mapping mapping
                    when !name.equals("vars") -> mapping.keys().get().size();
                    default -> 0;
                })
                .sum();
    }

    private List<Binding> predict(HostScope scope) {
        if (loop.isEmpty()) {
            return List.of(entry(scope, new LinkedHashMap<>()));
        }
        Binding list = loop.get().items().evaluate(scope);
        if (room == 0 && list instanceof Binding.Known(Value.ListValue(var items))) {
            return IntStream.range(0, items.size())
                    .mapToObj(index -> entry(scope, loop.get().variables(items, index)))
                    .toList();
        }
        Binding any = target.then((name, _) -> entry(name, new LinkedHashMap<>()))
                .evaluate(scope.withUnknown(loop.get().names()));
        return Collections.nCopies(room == 0 ? 1 : Math.max(room, SPARE_TASKS), any);
    }

    /** Expands the tasks for each choice that the loop has room for. They follow the include. */
    void expand(Choices choices, PlaybookState playbook, Expansion expansion) throws Refusal {
        int start = playbook.taskCount();
        int position = -1;
        for (Choice choice : choices.all()) {
            boolean full = playbook.taskCount() >= Math.min(start + SPARE_TASKS, SMALL_PLAYBOOK);
            if (room > 0 && choice.item() >= room && choice.item() != position && full) {
                return;
            }
            position = choice.item();
            expanded.add(choice);
            expansion.expand(choice);
        }
    }

    /** Returns the value that the include's task stores. */
    Evaluable entries() {
        Evaluable single = scope -> list(List.of(entry(scope, new LinkedHashMap<>())));
        return loop.<Evaluable>map(items -> scope -> entries(items, scope)).orElse(single);
    }

    /** Like {@link #entries}, but fails for a choice that is not expanded. */
    Evaluable expandedEntries() {
        return entries().then((entries, _) -> {
            List<Value> all = entriesOf(entries).stream()
                    .filter(entry -> room == 0 || targetOf(entry).isPresent())
                    .toList();
            for (int item = 0; item < all.size(); item++) {
                Optional<String> chosen = targetOf(all.get(item));
                if (chosen.isPresent() && !expanded.contains(new Choice(item, chosen.get()))) {
                    return new Binding.Failed(notExpanded(item, all.size(), chosen.get()));
                }
            }
            return new Binding.Known(room == 0 ? entries : new Value.ListValue(all));
        });
    }

    private Diagnostic notExpanded(int item, int items, String chosen) {
        return room > 0 && item >= room
                ? AnsibleErrorCode.unsupported(
                                "including this more than " + item
                                        + " times, for a list that depends on facts or results,",
                                span)
                        .help("run the playbook again with -e " + MIN_ROOM + "=" + items)
                : AnsibleErrorCode.unsupported(
                                "including `" + chosen.lines().findFirst().orElse("") + "` here", span)
                        .help(
                                "it includes itself, or its name cannot be derived before the run: name it literally, with `when`");
    }

    private Binding entries(Loop items, HostScope scope) {
        Evaluable condition = Conditions.all(when);
        Binding list = items.items().evaluate(scope);
        if (!(list instanceof Binding.Known(Value.ListValue(var values)))) {
            boolean skipped =
                    condition.evaluate(scope.withUnknown(items.names())) instanceof Binding.Known(Value.Bool holds)
                            && !holds.truth();
            return skipped ? list(List.of()) : list;
        }
        List<Binding> entries = new ArrayList<>();
        for (int index = 0; index < values.size(); index++) {
            SequencedMap<String, Value> variables = items.variables(values, index);
            entries.add(condition
                    .then((holds, _) -> holds instanceof Value.Bool bool && bool.truth()
                            ? entry(scope, variables)
                            : new Binding.Known(new Value.Nothing()))
                    .evaluate(scope.with(variables)));
        }
        return list(entries);
    }

    private Binding entry(HostScope scope, SequencedMap<String, Value> variables) {
        return target.then((name, _) -> entry(name, variables)).evaluate(scope.with(variables));
    }

    private static Binding entry(Value name, SequencedMap<String, Value> variables) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        fields.put(TARGET, name);
        fields.put(VARIABLES, new Value.MapValue(variables));
        return new Binding.Known(new Value.MapValue(fields));
    }

    private static Binding list(List<Binding> entries) {
        return new Binding.Sequence(
                entries.stream().<Supplier<Binding>>map(entry -> () -> entry).toList());
    }

    /**
     * What an include has chosen for one item of its loop.
     *
     * @param target empty if the item was skipped
     */
    record Item(Optional<String> target, Map<String, Value> variables) {}

    static List<Item> items(Value stored) {
        return entriesOf(stored).stream()
                .map(entry -> new Item(
                        targetOf(entry),
                        field(entry, VARIABLES).orElse(null) instanceof Value.MapValue(var variables)
                                ? variables
                                : Map.of()))
                .toList();
    }

    /** Returns the targets in a stored value, in order. */
    static List<String> targets(Value stored) {
        return entriesOf(stored).stream()
                .flatMap(entry -> targetOf(entry).stream())
                .toList();
    }

    private static List<Value> entriesOf(Value stored) {
        return revealed(stored) instanceof Value.ListValue(var entries) ? entries : List.of();
    }

    private static Optional<Value> entryAt(Value stored, int item) {
        return entriesOf(stored).stream().skip(item).findFirst();
    }

    private static Optional<String> targetOf(Value entry) {
        return field(entry, TARGET).map(name -> ((Value.Scalar) revealed(name)).written());
    }

    private static Optional<Value> field(Value mapping, String name) {
        return mapping instanceof Value.MapValue(var fields) ? Optional.ofNullable(fields.get(name)) : Optional.empty();
    }

    private static Value revealed(Value value) {
        return value instanceof Value.Secret secret ? secret.reveal() : value;
    }

    /** Returns empty unless the list is known later, so that nothing tells the tasks of its items apart yet. */
    Optional<TaskScope.SpareItem> spareItem(Choice choice) {
        return room > 0 ? Optional.of(new TaskScope.SpareItem(key, choice.item())) : Optional.empty();
    }

    /** Returns the condition that a host has made this choice. */
    Marker isChosen(Choice choice) {
        return new Marker(
                key,
                stored -> stored.flatMap(all -> entryAt(all, choice.item()))
                        .flatMap(Selection::targetOf)
                        .equals(Optional.of(choice.target())),
                when.isEmpty()
                        ? "included by " + span.at()
                        : when.stream().map(JinjaExpression::text).collect(Collectors.joining(" and ")),
                span,
                when);
    }

    /** Returns the loop variables of the tasks for an item. */
    Layer variables(int item) {
        Map<String, Evaluable> variables = new HashMap<>();
        for (String name : loop.map(Loop::names).orElse(List.of())) {
            variables.put(
                    name,
                    scope -> scope.learned(key).orElse(null) instanceof Binding.Known(Value stored)
                            ? entryAt(stored, item)
                                    .flatMap(entry -> field(entry, VARIABLES))
                                    .flatMap(all -> field(all, name))
                                    .<Binding>map(Binding.Known::new)
                                    .orElseGet(() -> new Binding.Undefined(name))
                            : new Binding.Unknown(name));
        }
        return Layer.ofEvaluables(variables);
    }

    /** Lists the targets to expand for an item whose own is not known. */
    @FunctionalInterface
    interface Guesses {
        List<String> get() throws Refusal;
    }

    /** Adds the tasks for a choice. */
    @FunctionalInterface
    interface Expansion {
        void expand(Choice choice) throws Refusal;
    }
}
