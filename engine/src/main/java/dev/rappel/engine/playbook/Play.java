package dev.rappel.engine.playbook;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.text.SourceSpan;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Tasks for some hosts, and the order in which the hosts are changed.
 *
 * @param name what the file calls it; empty when it has no name
 * @param pattern which hosts, as written
 * @param hosts the names of the hosts that the pattern and {@code --limit} leave, in the pattern's
 *     order; empty without an inventory
 * @param names what its texts and expressions may use
 * @param become whether its tasks run as another user, unless they say otherwise
 * @param strategy in which order, how many at a time
 * @param tags of the play itself; its tasks have them too
 * @param ignoreUnreachable whether it goes on without hosts that cannot be reached when a plan is
 *     made
 * @param allowOutage whether it may interrupt services without asking their guards
 * @param ifStopped what its author tells whoever stands before a run that stopped in this play with
 *     something changed, and how to go on from there
 * @param importConditions the conditions beside {@code import_playbook}; each task has them too
 * @param tasks those that the tags select, in order
 * @param span where it stands
 */
public record Play(
        Optional<String> name,
        String pattern,
        List<String> hosts,
        PlayNames names,
        BecomeSettings become,
        Strategy strategy,
        Set<String> tags,
        boolean ignoreUnreachable,
        boolean allowOutage,
        Optional<String> ifStopped,
        List<Expression> importConditions,
        List<Task> tasks,
        SourceSpan span) {

    public Play {
        hosts = List.copyOf(hosts);
        tags = Set.copyOf(tags);
        importConditions = List.copyOf(importConditions);
        tasks = List.copyOf(tasks);
    }

    /** The same for fewer hosts. */
    public Play without(Collection<String> some) {
        return new Play(
                name,
                pattern,
                hosts.stream().filter(h -> !some.contains(h)).toList(),
                names,
                become,
                strategy,
                tags,
                ignoreUnreachable,
                allowOutage,
                ifStopped,
                importConditions,
                tasks,
                span);
    }

    /** The address of each host that the pattern selects and that is not in {@link #hosts}. */
    public SequencedMap<String, String> excludedHosts() {
        SequencedMap<String, String> addresses = names.addresses(pattern, span);
        hosts.forEach(addresses::remove);
        return addresses;
    }

    /** The name, or the pattern where there is none. */
    public String title() {
        return name.orElse(pattern);
    }
}
