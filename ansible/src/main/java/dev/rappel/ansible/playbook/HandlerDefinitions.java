package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.Action;
import dev.rappel.ansible.task.Keywords;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.task.TaskContext;
import dev.rappel.engine.playbook.model.ConditionalInclude;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TaskScope;
import dev.rappel.engine.playbook.model.TaskSequence;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the handlers of a play. As in Ansible, a handler hides an earlier one of the same name once the role that
 * defines it has been included.
 */
final class HandlerDefinitions {
    private final TaskExpander expander;
    private final List<Definition> definitions = new ArrayList<>();

    /** @param place its includes are those that load the handler */
    private record Definition(YamlNode.Mapping node, Optional<String> name, Set<String> topics, ExpansionPoint place) {}

    /** The tasks of one copy of a handler. */
    private record Copy(List<Task> tasks) implements ExpansionPoint.Output {
        @Override
        public void add(Task task) {
            tasks.add(task);
        }

        @Override
        public void flush(TaskContext context, SourceSpan span) throws Refusal {
            throw Refusal.malformed("a handler cannot flush handlers", span);
        }

        @Override
        public boolean isHandler() {
            return true;
        }
    }

    HandlerDefinitions(TaskExpander expander) {
        this.expander = expander;
    }

    /** Adds the handlers of one file or play. A block hides what precedes it, and is hidden by what follows it. */
    void add(List<YamlNode> nodes, ExpansionPoint place) throws Refusal {
        if (place.output().isHandler()) {
            return; // The flush that is being expanded would not know them.
        }
        ExpansionPoint inner = place.with(new Copy(List.of()));
        int start = 0;
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i) instanceof YamlNode.Mapping node && TaskExpander.isBlock(node)) {
                addGroup(read(nodes.subList(start, i), inner));
                addGroup(read(List.of(node), inner));
                start = i + 1;
            }
        }
        addGroup(read(nodes.subList(start, nodes.size()), inner));
    }

    /** Adds adjacent handlers. Of those with the same name, only the first one that has a topic is notified by it. */
    private void addGroup(List<Definition> group) {
        Map<String, Set<String>> taken = new HashMap<>();
        for (Definition definition : group) {
            definition.name().ifPresent(name -> {
                Set<String> topics = taken.computeIfAbsent(name, _ -> new HashSet<>());
                definition.topics().removeIf(topic -> !topics.add(topic));
            });
            definitions.add(definition);
        }
    }

    private List<Definition> read(List<YamlNode> nodes, ExpansionPoint place) throws Refusal {
        List<Definition> found = new ArrayList<>();
        for (YamlNode element : nodes) {
            YamlNode.Mapping node = Nodes.mapping(element, "a handler");
            if (TaskExpander.isBlock(node)) {
                Keywords.check(
                        node, Keywords.union(Keywords.OF_ROLES, Set.of("block", "notify")), "a block of handlers");
                found.addAll(read(Nodes.elements(node, "block"), place.inside(node)));
                continue;
            }
            Action action = Action.of(node);
            if (action.name().equals("import_tasks")) {
                Invocation task = new Invocation(node, action, Optional.empty(), place, place.inside(node));
                Path file = new TaskIncludes(expander).importedFile(task);
                if (place.files().contains(file)) {
                    throw Refusal.unsupported("a file that includes itself", action.span());
                }
                found.addAll(read(
                        expander.playbook().files().list(file, "handlers"),
                        task.place().inFile(file)));
            } else {
                found.add(define(node, place));
            }
        }
        return found;
    }

    private Definition define(YamlNode.Mapping node, ExpansionPoint place) {
        // If the name cannot be evaluated, the handler can be notified only through `listen`.
        Optional<String> name =
                Nodes.get(node, "name").flatMap(written -> expander.statics().constantText(written, place.variables()));
        Set<String> topics = new HashSet<>();
        Nodes.elements(node, "listen").forEach(topic -> topics.add(topic.toString()));
        name.ifPresent(topics::add);
        place.role().map(RoleUse::role).ifPresent(role -> {
            for (String topic : List.copyOf(topics)) {
                topics.addAll(List.of(role.name() + " : " + topic, role.qualifiedName() + " : " + topic));
            }
        });
        return new Definition(node, name, topics, place);
    }

    /** Stops these names from notifying the handlers so far, because the native play defines handlers with them. */
    void hide(Set<String> names) {
        definitions.forEach(
                definition -> definition.name().filter(names::contains).ifPresent(definition.topics()::remove));
    }

    List<TaskSequence.Handler> build() {
        List<TaskSequence.Handler> handlers = new ArrayList<>();
        for (int i = 0; i < definitions.size(); i++) {
            Definition definition = definitions.get(i);
            List<Definition> later = definitions.subList(i + 1, definitions.size()).stream()
                    .filter(other -> other.name().isPresent() && other.name().equals(definition.name()))
                    .filter(other -> !Collections.disjoint(other.topics(), definition.topics()))
                    .toList();
            Set<String> own = new HashSet<>(definition.topics());
            later.forEach(other -> own.removeAll(other.topics()));
            Set<String> shared = new HashSet<>(definition.topics());
            shared.removeAll(own);
            handlers.add(handler(definition, own, List.of()));
            if (!shared.isEmpty()
                    && later.stream().allMatch(other -> isLoaded(other, false).isPresent())) {
                handlers.add(handler(definition, shared, later));
            }
        }
        return handlers;
    }

    /** Returns the condition that some host has included a handler's role, or that none has; empty if it is static. */
    private Optional<ConditionalInclude> isLoaded(Definition definition, boolean expected) {
        // An include stores its choice only on hosts that have passed the enclosing ones.
        return definition.place().context().includes().reversed().stream()
                .filter(include -> include.when().getFirst() instanceof Marker marker
                        && !marker.test().test(Optional.empty()))
                .findFirst()
                .map(include -> new ConditionalInclude(
                        include.id() + (expected ? " on any host" : " on no host"),
                        List.of(new OnAnyHost(
                                include.when().getFirst(), expander.statics().hostNames(), expected)),
                        TaskScope.LEARNED));
    }

    private TaskSequence.Handler handler(Definition definition, Set<String> topics, List<Definition> hiddenBy) {
        SourceSpan span = Nodes.start(definition.node());
        return new TaskSequence.Handler(
                topics,
                () -> {
                    Copy copy = new Copy(new ArrayList<>());
                    List<ConditionalInclude> conditions = new ArrayList<>();
                    isLoaded(definition, true).ifPresent(conditions::add);
                    hiddenBy.forEach(other -> isLoaded(other, false).ifPresent(conditions::add));
                    TaskContext context = definition.place().context();
                    expander.expand(
                            List.of(definition.node()),
                            definition
                                    .place()
                                    .with(copy)
                                    .with(new TaskContext(context.variables(), context.keywords(), conditions)));
                    return copy.tasks();
                },
                span);
    }
}
