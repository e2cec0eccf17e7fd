package dev.rappel.engine.run;

import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.GuardFileFormat;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Reads every file as one {@link MemoryGuard}, which is also the bundled guard that needs no name. */
final class MemoryGuardFormat implements GuardFileFormat {
    final AtomicInteger reads = new AtomicInteger();
    boolean detects;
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
    public List<DeclaredGuard> detecting(List<DeclaredGuard> named) {
        return detects ? List.of(guard) : List.of();
    }
}
