package dev.rappel.engine.run;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.run.task.StartedServicesCheck;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Applies the {@link Pace} within a batch, to the waves in which a guard lets its members go. */
final class WavePace {
    private final RunLog log;
    private final RunControl control;
    private final RunPlaybook playbook;
    private final RunHosts hosts;
    private final Pacer pacer;
    private final StartedServicesCheck services;

    /** The interruptions that a soak has followed in this run. */
    private final Set<Long> soaked = ConcurrentHashMap.newKeySet();

    WavePace(
            RunLog log,
            RunControl control,
            RunPlaybook playbook,
            RunHosts hosts,
            Pacer pacer,
            StartedServicesCheck services) {
        this.log = log;
        this.control = control;
        this.playbook = playbook;
        this.hosts = hosts;
        this.pacer = pacer;
        this.services = services;
    }

    boolean isSet() {
        return control.settings().pace().isSet();
    }

    /**
     * Returns those hosts of a wave that may go now.
     *
     * @throws InterruptedException if the run ends here
     */
    List<String> begin(int play, List<String> wave) throws InterruptedException {
        boolean rolls = playbook.plan(play).rolls();
        List<String> going = rolls ? wave : pacer.limitWave(play, wave);
        pacer.begin(play, going, !rolls);
        return going;
    }

    /** Returns the hosts of a wave that have not survived their soak. */
    Map<String, Failure> end(int play, List<String> wave) throws InterruptedException {
        pacer.end(play, wave);
        return soak(
                play,
                wave.stream()
                        .flatMap(host -> interruptions(play, host).stream())
                        .toList());
    }

    /** Repeats the soak after the last interruption of a killed run, which may have been in the middle of it. */
    Map<String, Failure> catchUp(int play, List<String> batch) throws InterruptedException {
        Ledger killed = playbook.plan().resumed();
        return !control.settings().pace().inherited()
                ? Map.of()
                : soak(
                        play,
                        batch.stream()
                                .flatMap(host -> interruptions(play, host).stream())
                                .filter(entry -> !log.ledger().isSincePlan(entry) && killed.isPinned(entry))
                                .max(Comparator.comparingLong(Entry::id))
                                .stream()
                                .toList());
    }

    /** Whether the last changes of a batch were interruptions that have had their soak. */
    boolean hasSoaked(int play, List<String> batch) {
        return batch.stream()
                .flatMap(host -> log.ledger().entries(host).reversed().stream()
                        .filter(entry -> entry.place().play() == play && !entry.isInHook())
                        .limit(1))
                .allMatch(entry -> soaked.contains(entry.id()));
    }

    private List<Entry> interruptions(int play, String host) {
        return !log.ledger().awaited(host).isEmpty()
                ? List.of()
                : log.ledger().open(host).stream()
                        .filter(entry ->
                                entry.place().play() == play && entry.controlsService() && entry.hasSucceeded())
                        .toList();
    }

    private Map<String, Failure> soak(int play, List<Entry> interruptions) throws InterruptedException {
        Duration time = control.settings().pace().soak().orElse(Duration.ZERO);
        List<String> due = interruptions.stream()
                .filter(entry -> soaked.add(entry.id()))
                .map(entry -> entry.place().host())
                .distinct()
                .toList();
        if (due.isEmpty() || !time.isPositive()) {
            return Map.of();
        }
        Map<String, Failure> lost = new SoakTime(log, control, hosts, play).watch(due, time);
        return lost.isEmpty() ? services.findCrashed(due) : lost;
    }
}
