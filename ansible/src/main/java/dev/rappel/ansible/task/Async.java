package dev.rappel.ansible.task;

import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.module.Detachable;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The keywords of an asynchronous task. A task that polls runs in the foreground, with the limit as its deadline.
 *
 * @param seconds the time limit
 * @param polls whether the task waits for the result
 */
record Async(long seconds, boolean polls, SourceSpan span) {
    /** The modules with a deadline for which Ansible rejects {@code async}. */
    private static final Set<String> SYNCHRONOUS =
            Keywords.words("async_status copy fetch raw reboot script template unarchive wait_for_connection");

    private static final Set<String> DETACHABLE = Set.of("command", "shell");

    static Optional<Async> of(
            YamlNode.Mapping task, Action action, TaskContext context, TaskCompiler.Constants constants)
            throws Refusal {
        Optional<YamlNode> limit = Nodes.get(task, "async").filter(value -> !Nodes.is(value, false));
        long seconds = limit.isPresent() ? number(limit.get(), context, constants) : 0;
        if (seconds == 0) {
            return Optional.empty();
        }
        Optional<YamlNode> poll = Nodes.get(task, "poll");
        // Only a command can be left running. For another module, waiting does no harm unless a task asks for its job.
        boolean runsInForeground = !DETACHABLE.contains(action.name())
                && Nodes.get(task, "register").isEmpty();
        boolean polls = runsInForeground || poll.isEmpty() || number(poll.get(), context, constants) > 0;
        Optional<YamlNode> timeout =
                context.keywords().get("timeout").filter(value -> polls && !Nodes.is(value, false));
        long other = timeout.isPresent() ? number(timeout.get(), context, constants) : 0;
        return Optional.of(new Async(
                other > 0 ? Math.min(seconds, other) : seconds,
                polls,
                limit.orElseThrow().span()));
    }

    private static long number(YamlNode node, TaskContext context, TaskCompiler.Constants constants) throws Refusal {
        Evaluable whole = Coercion.to(ValueType.Simple.INT, Templates.of(node));
        if (constants.evaluate(whole, node, context.variables()) instanceof Value.Int value
                && value.number() >= 0
                && value.number() <= Integer.MAX_VALUE) {
            return value.number();
        }
        throw Refusal.unsupported("`async` or `poll` other than a number of seconds", Nodes.start(node));
    }

    /** Returns the context from which the module gets its deadline. */
    TaskContext limit(TaskContext context) {
        return polls ? context.withKeyword("timeout", Long.toString(seconds), span) : context;
    }

    /** Returns the module to call in place of the given one. */
    ModuleSpec<?> apply(ModuleSpec<?> spec, Modules modules) throws Refusal {
        String name = spec.name().substring(spec.name().lastIndexOf('.') + 1);
        if (SYNCHRONOUS.contains(name) || spec.argument("deadline").isEmpty()) {
            throw Refusal.unsupported("`async` for this module", span).help("remove `async` and `poll`");
        }
        if (polls) {
            return spec;
        }
        if (!(modules.module(spec) instanceof Detachable module)) {
            throw Refusal.unsupported("`poll: 0` with `register` for this module", span)
                    .help("remove one of them, or use `command` or `shell`");
        }
        Module<?, ?> detached = module.detached(Duration.ofSeconds(seconds));
        return spec.implementedBy(spec.name(), () -> detached);
    }
}
