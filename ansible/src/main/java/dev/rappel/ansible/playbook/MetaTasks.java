package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.task.TaskCompiler;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.engine.playbook.model.ConditionalInclude;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Expands {@code meta} tasks, and tracks those after which a host leaves its role or play. */
final class MetaTasks {
    private final TaskExpander expander;
    private final List<String> hostExits = new ArrayList<>();
    private final List<ConditionalInclude> playExits = new ArrayList<>();
    private final IdentityHashMap<RoleUse, List<ConditionalInclude>> roleExits = new IdentityHashMap<>();

    MetaTasks(TaskExpander expander) {
        this.expander = expander;
    }

    void expand(Invocation task) throws Refusal {
        YamlNode node = task.required("free_form");
        String name = expander.statics().text(node, task.place().variables());
        if (name.startsWith("end_") && task.place().output().isHandler()) {
            throw Refusal.unsupported("`meta: " + name + "` in a handler", node.span());
        }
        switch (name) {
            case "noop", "clear_host_errors" -> {} // A run does not continue after a failure that is not rescued.
            case "flush_handlers" -> flush(task);
            case "reset_connection" -> expander.logInAgain(task);
            case "end_host" -> {
                String key = mark(task, false);
                hostExits.add(key);
                expander.playbook().variables().noteChange();
                playExits.add(exit(name, key, task));
            }
            case "end_play" -> {
                if (expander.rolls()) {
                    throw Refusal.unsupported("`end_play` in a play with `serial`", node.span());
                }
                playExits.add(exit(name, mark(task, true), task));
            }
            case "end_role" -> {
                RoleUse role = task.place()
                        .role()
                        .orElseThrow(() -> Refusal.malformed("`end_role` is outside a role", node.span()));
                ConditionalInclude exit = exit(name, mark(task, false), task);
                roleExits.computeIfAbsent(role, _ -> new ArrayList<>()).add(exit);
            }
            default -> throw Refusal.unsupported("`meta: " + name + "`", node.span());
        }
    }

    private void flush(Invocation task) throws Refusal {
        ExpansionPoint place = task.place();
        if (!task.conditions().isEmpty()) {
            String key = mark(task, false);
            place = place.within(Marker.reached(
                            key, "the handlers are flushed", task.action().span(), task.conditions())
                    .toInclude("flush"));
        }
        flush(place, task.action().span());
    }

    /** Runs the pending handlers on the hosts that reach this place. */
    void flush(ExpansionPoint place, SourceSpan span) throws Refusal {
        place.output().flush(place.context().within(notEnded(place)), span);
    }

    private static ConditionalInclude exit(String name, String key, Invocation task) {
        return Marker.notReached(
                        key, "`" + name + "` was not reached", task.action().span())
                .toInclude(name);
    }

    /** Adds a task that records whether the host has reached this one; returns its key. */
    private String mark(Invocation task, boolean forAllHosts) {
        String key = expander.playbook().newKey(task.action().span());
        expander.store(
                new TaskCompiler.Assignment(
                        key, Evaluable.of(new Value.Bool(true)), TaskCompiler.title(task.node(), task.action())),
                task.conditions(),
                forAllHosts,
                task.place());
        return key;
    }

    /** Returns the names of the hosts that have not reached an {@code end_host}. */
    Evaluable remaining(Evaluable hosts) {
        return hosts.then((all, scope) -> {
            if (hostExits.isEmpty()) {
                return new Binding.Known(all);
            }
            List<String> remaining = new ArrayList<>();
            for (String name : StaticValues.flatten(all).toList()) {
                HostScope host = scope.on(name).orElseThrow();
                Optional<Binding> exit = hostExits.stream()
                        .flatMap(key -> host.learned(key).stream())
                        .findFirst();
                if (exit.isEmpty()) {
                    remaining.add(name);
                } else if (exit.get() instanceof Binding.Unknown unknown) {
                    return unknown;
                }
            }
            return new Binding.Known(MagicVariables.texts(remaining));
        });
    }

    /** Returns the conditions that a host has not left the play or an enclosing role before this place. */
    List<ConditionalInclude> notEnded(ExpansionPoint place) {
        // A handler has the conditions of its flush.
        return place.output().isHandler()
                ? List.of()
                : Stream.concat(
                                playExits.stream(),
                                place.roles().stream()
                                        .flatMap(role -> roleExits.getOrDefault(role, List.of()).stream()))
                        .toList();
    }
}
