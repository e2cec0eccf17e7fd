package dev.rappel.engine.plan.observe;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.EnabledGuards;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.GuardFileFormat;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records, while a play is planned, which of its interruptions a guard file recognizes, including the bundled files that
 * are not enabled. Thread-safe.
 */
public final class InterruptedServices {
    private final CallResolver calls;
    private final Play play;
    private final Optional<GuardFileFormat> format;
    private final Set<List<Object>> examined = ConcurrentHashMap.newKeySet();
    private final Set<HostTarget> recognized = ConcurrentHashMap.newKeySet();
    private final Map<String, Set<String>> notEnabled = new ConcurrentHashMap<>();

    private record HostTarget(String host, Disruption.Target target) {}

    /** Scripts for a batch, and the code that reads their results from it. */
    record Detection(List<Script> scripts, Reader reader) {
        static final Detection NONE = new Detection(List.of(), _ -> {});

        interface Reader {
            void read(ObservationBatch results) throws Failure, InterruptedException;
        }
    }

    public InterruptedServices(CallResolver calls, Play play) {
        this.calls = calls;
        this.play = play;
        this.format = calls.modules().guardFiles().format();
    }

    /** Examines an interruption in a round trip of its own, unless the guards' detection has included it. */
    public void examine(HostAccess host, List<Disruption.Target> targets, GuardSettings settings)
            throws Failure, InterruptedException {
        Detection detection = detection(host.name(), targets, settings);
        detection.reader().read(new ObservationBatch(host, detection.scripts(), System::nanoTime));
    }

    Detection detection(String host, List<Disruption.Target> targets, GuardSettings settings) throws Failure {
        if (format.isEmpty() || !examined.add(List.of(host, targets))) {
            return Detection.NONE;
        }
        // A reboot interrupts everything, so that one known service says nothing about the others.
        List<DeclaredGuard> enabled = targets.contains(new Disruption.WholeHost())
                ? List.of()
                : play.guards().on(host);
        List<String> candidates = candidates(host);
        List<Script> scripts = new ArrayList<>();
        for (DeclaredGuard guard : enabled) {
            scripts.add(guard.detection(host, targets, settings));
        }
        if (!candidates.isEmpty()) {
            scripts.add(format.get().bundledDetection(candidates, targets));
        }
        return new Detection(scripts, results -> {
            List<DeclaredGuard> guarding = new ArrayList<>();
            for (DeclaredGuard guard : enabled) {
                if (guard.recognizes(targets, results.next())) {
                    guarding.add(guard);
                }
            }
            record(
                    host,
                    targets,
                    guarding,
                    candidates.isEmpty() ? List.of() : format.get().affectedBundled(targets, results.next()));
        });
    }

    /** Returns the bundled files that are neither enabled on a host nor replaced by a guard of the same name. */
    private List<String> candidates(String host) {
        Set<String> present = Stream.concat(
                        calls.guards(play, host).stream().map(ServiceGuard::service),
                        play.guards().entriesOn(host).stream().flatMap(entry -> entry.file().bundledName().stream()))
                .collect(Collectors.toSet());
        return format.orElseThrow().bundledNames().stream()
                .filter(name -> !present.contains(name))
                .toList();
    }

    private void record(
            String host, List<Disruption.Target> targets, List<DeclaredGuard> guarding, List<String> bundled) {
        if (!guarding.isEmpty() || !bundled.isEmpty()) {
            targets.forEach(target -> recognized.add(new HostTarget(host, target)));
        }
        boolean hasOwnGuard = play.guards().entriesOn(host).stream()
                .map(EnabledGuards.Entry::file)
                .anyMatch(file ->
                        file.bundledName().isEmpty() && file.guards().stream().anyMatch(guarding::contains));
        if (!bundled.isEmpty() && !hasOwnGuard) {
            notEnabled.computeIfAbsent(host, _ -> ConcurrentHashMap.newKeySet()).addAll(bundled);
        }
    }

    /** Whether an enabled or a bundled file knows a service that goes down with the target. */
    public boolean isRecognized(String host, Disruption.Target target) {
        return recognized.contains(new HostTarget(host, target));
    }

    /** Returns the names of the bundled files that would guard an interruption if they were enabled, by host. */
    public SortedMap<String, SortedSet<String>> notEnabled() {
        SortedMap<String, SortedSet<String>> sorted = new TreeMap<>();
        notEnabled.forEach((host, names) -> sorted.put(host, new TreeSet<>(names)));
        return sorted;
    }
}
