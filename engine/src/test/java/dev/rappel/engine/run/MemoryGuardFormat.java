package dev.rappel.engine.run;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.GuardFileFormat;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Reads every file as one {@link MemoryGuard}. The bundled {@code db} runs in the unit of that name on every host. */
final class MemoryGuardFormat implements GuardFileFormat {
    final AtomicInteger reads = new AtomicInteger();
    final AtomicInteger detections = new AtomicInteger();
    private final MemoryGuard guard;

    MemoryGuardFormat(MemoryGuard guard) {
        this.guard = guard;
    }

    @Override
    public List<String> bundledNames() {
        return List.of("db", "empty");
    }

    @Override
    public Optional<SourceText> bundled(String name) {
        return Optional.of(new SourceText(name + ".yml", name))
                .filter(_ -> bundledNames().contains(name));
    }

    @Override
    public List<DeclaredGuard> read(SourceText file, DiagnosticCollector problems) {
        reads.incrementAndGet();
        return file.text().equals("empty") ? List.of() : List.of(guard);
    }

    @Override
    public Script bundledDetection(List<String> names, List<Disruption.Target> targets) {
        detections.incrementAndGet();
        // Any script with output can stand for one that finds the process.
        return Script.of(names.contains("db") ? Hosts.UPTIME_SCRIPT : ":", Duration.ofMinutes(1));
    }

    @Override
    public List<String> affectedBundled(List<Disruption.Target> targets, ScriptResult detected) {
        return !detected.out().isEmpty() && targets.contains(new Disruption.Unit("db")) ? List.of("db") : List.of();
    }
}
