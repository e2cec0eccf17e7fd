package dev.rappel.engine.playbook.model;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.text.SourceSpan;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A list of tasks, the hosts to run them on, and the rollout strategy.
 *
 * @param name empty if the play is unnamed
 * @param pattern the host pattern as written
 * @param hosts the hosts selected by the pattern and {@code --limit}, in pattern order; empty
 *     without an inventory
 * @param selection present if earlier plays decide which of the hosts take part
 * @param names the variables available to templates and expressions
 * @param become the default for its tasks
 * @param strategy host order and batch size
 * @param tags the play's tags, which its tasks inherit
 * @param ignoreUnreachable whether to continue without hosts that are unreachable during planning
 * @param allowOutage whether services may be interrupted without consulting their guards
 * @param ifStopped the author's recovery advice, shown when a run stops in this play after changing
 *     something
 * @param importConditions the conditions on {@code import_playbook}, which each task inherits
 * @param tasks the tasks selected by tags, in order, with the handlers at each flush; then those of the hooks
 * @param listeners the {@link Notification#variable}s of the handlers, by topic
 * @param guards the guard files that apply to its hosts
 * @param span the source location
 */
public record Play(
        Optional<String> name,
        String pattern,
        List<String> hosts,
        Optional<HostSelection> selection,
        PlayNames names,
        BecomeSettings become,
        Strategy strategy,
        Set<String> tags,
        boolean ignoreUnreachable,
        boolean allowOutage,
        Optional<String> ifStopped,
        List<Expression> importConditions,
        List<Task> tasks,
        Map<String, List<String>> listeners,
        EnabledGuards guards,
        SourceSpan span) {

    public Play {
        hosts = List.copyOf(hosts);
        tags = Set.copyOf(tags);
        importConditions = List.copyOf(importConditions);
        tasks = List.copyOf(tasks);
        listeners = Map.copyOf(listeners);
    }

    /** Returns a copy without the given hosts. */
    public Play without(Collection<String> some) {
        return only(hosts.stream().filter(h -> !some.contains(h)).toList());
    }

    /** Returns a copy with those of its hosts that are listed, in the order of the list. */
    public Play only(List<String> some) {
        return new Play(
                name,
                pattern,
                some.stream().filter(Set.copyOf(hosts)::contains).toList(),
                selection,
                names,
                become,
                strategy,
                tags,
                ignoreUnreachable,
                allowOutage,
                ifStopped,
                importConditions,
                tasks,
                listeners,
                guards,
                span);
    }

    /** Returns a copy that does not allow an outage, so that the service guards apply. */
    public Play guarded() {
        return new Play(
                name,
                pattern,
                hosts,
                selection,
                names,
                become,
                strategy,
                tags,
                ignoreUnreachable,
                false,
                ifStopped,
                importConditions,
                tasks,
                listeners,
                guards,
                span);
    }

    /** Returns a copy with these guard files. */
    public Play with(EnabledGuards enabled) {
        return new Play(
                name,
                pattern,
                hosts,
                selection,
                names,
                become,
                strategy,
                tags,
                ignoreUnreachable,
                allowOutage,
                ifStopped,
                importConditions,
                tasks,
                listeners,
                enabled,
                span);
    }

    /** Returns the addresses, by host name, of the hosts that match the pattern but are not in {@link #hosts}. */
    public SequencedMap<String, String> excludedHosts() {
        SequencedMap<String, String> addresses = names.addresses(pattern, span);
        hosts.forEach(addresses::remove);
        return addresses;
    }

    /** Returns the tasks without those of the hooks. */
    public List<Task> body() {
        int end = tasks.size();
        while (end > 0 && tasks.get(end - 1).hook().isPresent()) {
            end--;
        }
        return tasks.subList(0, end);
    }

    /** Whether a task is a rescue, or tests in an {@code always} that a task of its block has failed. */
    public boolean runsOnlyOnFailure(Task task) {
        return task.isRescue()
                || (task.sections().stream().anyMatch(section -> section.part() == BlockSection.Part.ALWAYS)
                        && tasks.stream().anyMatch(task::followsFailureOf));
    }

    public boolean hasHooks() {
        return body().size() < tasks.size();
    }

    /** Returns the indexes of a hook's tasks. */
    public List<Integer> indexesOf(Hook hook) {
        return IntStream.range(body().size(), tasks.size())
                .filter(task -> tasks.get(task).hook().equals(Optional.of(hook)))
                .boxed()
                .toList();
    }

    /** Returns the innermost block whose {@code rescue} handles a failure of the task. */
    public Optional<String> rescuingBlock(Task task) {
        return task.sections().reversed().stream()
                .filter(section -> section.part() == BlockSection.Part.BODY)
                .map(BlockSection::block)
                .filter(this::hasRescue)
                .findFirst();
    }

    /** Whether a block has {@code rescue} tasks that the tags select. */
    public boolean hasRescue(String block) {
        BlockSection rescue = new BlockSection(block, BlockSection.Part.RESCUE);
        return tasks.stream().anyMatch(task -> task.sections().contains(rescue));
    }

    /** Returns the play's name, or its host pattern if the play is unnamed. */
    public String title() {
        return name.orElse(pattern);
    }
}
