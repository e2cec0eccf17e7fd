package dev.rappel.engine.run.task;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.SubjectQuery;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Checks before the verdict of a roll that the files with which it has restarted a member are still as it left them.
 * Configuration management may have put one back since, and the member's next start would load that.
 */
public record LoadedFilesCheck(RunLog log, RunControl control, RunPlaybook playbook, RunHosts hosts) {
    /** Returns a failure for each host with such a file. What cannot be observed is no evidence. */
    public SequencedMap<String, Failure> findOverwritten(Collection<String> hosts) throws InterruptedException {
        // Such a service writes its own configuration when a role moves.
        boolean rewrites = playbook.plan().plays().stream()
                .anyMatch(play -> !play.rewritingMembers().isEmpty());
        List<String> rolled = hosts.stream()
                .filter(host -> !rewrites && lastRecord(host).isPresent())
                .toList();
        return control.failuresOf(rolled, this::check);
    }

    /** Returns the states in which a host's turn has left its files, unless the run has changed the machine since. */
    private Optional<HostRecord> lastRecord(String host) {
        boolean wasRolled = log.ledger().entries(host).stream()
                .filter(entry -> log.ledger().isSincePlan(entry)
                        && playbook.plan(entry.place().play()).rolls())
                .anyMatch(entry -> entry.has(Entry.Mark.MEMBER_RETURNED));
        if (!wasRolled) {
            return Optional.empty();
        }
        return log.ledger().records(host).reversed().stream()
                .filter(taken ->
                        taken.moment() == HostRecord.Moment.AFTER && taken.on().equals(host))
                .findFirst()
                .filter(taken -> taken.states().stream().anyMatch(LoadedFilesCheck::isFile))
                .filter(taken -> log.changesOn(host).stream().allMatch(entry -> entry.id() < taken.nextEntry()));
    }

    private static boolean isFile(HostRecord.State state) {
        return state.get("type").equals("file") && !state.get("content").isEmpty();
    }

    private void check(String host) throws Failure, InterruptedException {
        List<Entry> changes = log.ledger().entries(host).stream()
                .filter(entry -> entry.on().equals(host) && entry.isInEffect() && !entry.onlyRead())
                .toList();
        List<HostRecord.State> now;
        try {
            now = SubjectQuery.after(changes, hosts::connect, log.secrets());
        } catch (Failure unknown) {
            return;
        }
        List<String> overwritten = lastRecord(host).stream()
                .flatMap(taken -> taken.states().stream())
                .filter(left -> isFile(left) && now.stream().anyMatch(state -> differs(left, state)))
                .map(HostRecord.State::subject)
                .toList();
        if (!overwritten.isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, "the member's next start would differ from what was installed")
                    .why(String.join(", ", overwritten) + " has changed since the host's turn")
                    .help("stop or update the configuration management that has put it back, then resume the run");
        }
    }

    private static boolean differs(HostRecord.State left, HostRecord.State now) {
        boolean isKnown = now.get("type").equals("absent") || isFile(now);
        return now.subject().equals(left.subject())
                && isKnown
                && !now.get("content").equals(left.get("content"));
    }
}
