package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes rollback backups from the hosts at the end of every run, because a program that loads a whole directory
 * could otherwise read a backup along with the new file. Hosts that need manual repair keep their backups. A failure
 * to remove a backup is reported but does not fail the run.
 */
final class BackupCleanup {
    private final RunContext context;

    BackupCleanup(RunContext context) {
        this.context = context;
    }

    void removeBackups(List<String> hosts) throws InterruptedException {
        Set<String> excluded = Stream.of(Event.HostStatus.STUCK, Event.HostStatus.UNREACHABLE)
                .flatMap(s -> context.state().hosts(s).stream())
                .collect(Collectors.toSet());
        List<String> reachable =
                hosts.stream().filter(h -> !excluded.contains(h)).toList();
        List<Boolean> _ = context.parallel().each(reachable, this::removeBackups);
    }

    private boolean removeBackups(String host) throws InterruptedException {
        boolean allRemoved = true;
        for (StartedChange change : context.changes().committed(host)) {
            if (change.undo() instanceof Undo.Steps(var _, var _, List<Step> tidy)) {
                allRemoved &= removeBackups(change, tidy);
            }
        }
        return allRemoved;
    }

    private boolean removeBackups(StartedChange change, List<Step> steps) throws InterruptedException {
        try {
            for (Step step : steps) {
                Rollback.runStep(context.hosts().to(change.on(), change.privileges()), change, step);
            }
            return true;
        } catch (Failure failure) {
            Failure masked = context.settings().secrets().mask(failure);
            // Prefer the command's output: the failure's own message speaks of a rollback.
            String why = masked.evidence().stream().findFirst().orElseGet(masked::getMessage);
            context.emit(new Event.Message(
                    context.now(), change.place(), "could not remove the rollback backups: " + why, 0));
            return false;
        }
    }
}
