package dev.rappel.engine.playbook.model;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.text.SourceSpan;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One invocation of a module.
 *
 * @param name the title, which may be a template
 * @param arguments values by argument name, including all required ones
 * @param includes the enclosing conditional includes, outermost first
 * @param sections the enclosing blocks that have {@code rescue} or {@code always}, outermost first
 * @param when further conditions, which must all be true
 * @param register the variable that stores the result
 * @param retry the retry settings, if the task has {@code until}
 * @param loop a list; the task runs once per element
 * @param loopPause the time between two iterations, a duration
 * @param runOnce whether to run only on the first host of the play or batch
 * @param delegateTo the host to run on instead of the current host
 * @param become the effective settings, including those inherited from the play
 * @param scope the variables that it sees
 * @param results how its result is interpreted
 * @param notified the handler topics to notify if it reports a change; each is a string or a list of strings
 * @param throttle the maximum number of hosts that run it at once
 * @param tags its own tags and those of its includes and play
 * @param span the location of the module name
 */
public record Task(
        Optional<TemplatedValue> name,
        ModuleSpec<?> module,
        SequencedMap<String, TemplatedValue> arguments,
        List<ConditionalInclude> includes,
        List<BlockSection> sections,
        List<Expression> when,
        Optional<String> register,
        Optional<RetrySettings> retry,
        Optional<TemplatedValue> loop,
        Optional<TemplatedValue> loopPause,
        boolean runOnce,
        Optional<TemplatedValue> delegateTo,
        BecomeSettings become,
        TaskScope scope,
        ResultRules results,
        List<TemplatedValue> notified,
        OptionalInt throttle,
        Set<String> tags,
        SourceSpan span) {

    public Task {
        arguments = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(arguments));
        includes = List.copyOf(includes);
        sections = List.copyOf(sections);
        when = List.copyOf(when);
        notified = List.copyOf(notified);
        tags = Set.copyOf(tags);
    }

    /**
     * Hashes only the source location, which is nearly unique, because the default implementation would traverse
     * every component.
     */
    @Override
    public int hashCode() {
        return span.hashCode();
    }

    /**
     * Returns a copy that is also enclosed by these includes and blocks.
     *
     * @param copy distinguishes the task's own blocks from those of other copies
     */
    Task within(List<ConditionalInclude> outer, List<BlockSection> outerSections, String copy) {
        Stream<BlockSection> own =
                sections.stream().map(section -> new BlockSection(section.block() + " in " + copy, section.part()));
        List<ConditionalInclude> all =
                Stream.concat(outer.stream(), includes.stream()).toList();
        return new Task(
                name,
                module,
                arguments,
                all,
                Stream.concat(outerSections.stream(), own).toList(),
                when,
                register,
                retry,
                loop,
                loopPause,
                runOnce,
                delegateTo,
                become,
                scope,
                results,
                notified,
                throttle,
                tags,
                span);
    }

    /** Returns a copy with these tags. */
    public Task withTags(Set<String> others) {
        return new Task(
                name,
                module,
                arguments,
                includes,
                sections,
                when,
                register,
                retry,
                loop,
                loopPause,
                runOnce,
                delegateTo,
                become,
                scope,
                results,
                notified,
                throttle,
                others,
                span);
    }

    /** Returns the facts and variables that the task may set, apart from its {@code register} variable. */
    public Set<String> assignedNames() {
        Set<String> names = new HashSet<>(results.format().factNames());
        module.facts().forEach(fact -> names.add(fact.name()));
        if (module.anyName().isPresent()) {
            arguments.keySet().stream()
                    .filter(argument -> module.argument(argument).isEmpty())
                    .forEach(names::add);
        }
        return names;
    }

    /** Returns every name that may get a value during the run because of this task. */
    public Set<String> runtimeNames() {
        Set<String> names = new HashSet<>(assignedNames());
        register.ifPresent(names::add);
        if (isRescue()) {
            names.addAll(BlockSection.FAILURE_VARIABLES);
        }
        includes.forEach(include -> include.notification().ifPresent(n -> names.add(n.variable())));
        return names;
    }

    /** Returns all conditions, starting with those of the includes. */
    public List<Expression> conditions() {
        return Stream.concat(includes.stream().flatMap(i -> i.when().stream()), when.stream())
                .toList();
    }

    /** Returns the source text of each argument. */
    public Map<String, String> argumentSources() {
        Map<String, String> sources = new LinkedHashMap<>();
        arguments.forEach(
                (argument, value) -> sources.put(argument, value.span().text()));
        return sources;
    }

    /** Returns the hook that the task belongs to. */
    public Optional<Hook> hook() {
        return sections.isEmpty()
                ? Optional.empty()
                : Stream.of(Hook.values())
                        .filter(hook -> sections.getFirst().equals(BlockSection.of(hook)))
                        .findFirst();
    }

    /** Whether the task runs only after another one has failed. */
    public boolean isRescue() {
        return sections.stream().anyMatch(section -> section.part() == BlockSection.Part.RESCUE);
    }

    /** Whether the task is in the {@code always} of another task's block, with the condition that that task has failed. */
    boolean followsFailureOf(Task other) {
        return other.register().isPresent()
                && !isAnsible()
                && sections.stream()
                        .anyMatch(section -> section.part() == BlockSection.Part.ALWAYS
                                && other.sections().contains(new BlockSection(section.block(), BlockSection.Part.BODY)))
                && conditions().stream()
                        .anyMatch(condition ->
                                condition.text().strip().equals(other.register().get() + ".failed"));
    }

    /** Whether the task runs only if it has been notified. */
    public boolean isHandler() {
        return includes.stream().anyMatch(include -> include.notification().isPresent());
    }

    /** Whether the task is written in Ansible's language. */
    public boolean isAnsible() {
        return !results.withDiff(Optional.empty()).equals(ResultRules.NATIVE);
    }
}
