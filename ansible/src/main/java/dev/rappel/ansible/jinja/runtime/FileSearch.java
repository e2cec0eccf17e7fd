package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.text.LocalFileSink;
import dev.rappel.engine.text.SourceSpan;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One search for the local files that a task may read. An evaluation ends at the first value that is unknown; during a
 * search, the includes, lookups and variables behind that value are then evaluated one by one. Not thread-safe.
 */
public final class FileSearch {
    private final LocalFileSink sink;
    private final Set<Object> visited = new HashSet<>();
    private final Deque<Runnable> deferred = new ArrayDeque<>();
    private int namesResolved;

    public FileSearch(LocalFileSink sink) {
        this.sink = sink;
    }

    /** See {@link LocalFileSink#data}. */
    public void data(Path file) {
        nameResolved();
        sink.data(file);
    }

    /** See {@link LocalFileSink#source}. */
    public void source(Path file) {
        nameResolved();
        sink.source(file);
    }

    /** Notes that a file's name is known, although there is no file to report. */
    public void nameResolved() {
        namesResolved++;
    }

    /** Evaluates something that reads a file, and reports its place if it ends at an unknown value before it has a name. */
    public Binding reading(SourceSpan place, Supplier<Binding> evaluation) {
        int before = namesResolved;
        Binding result = evaluation.get();
        if (result instanceof Binding.Unknown && namesResolved == before) {
            sink.unknownName(place);
        }
        return result;
    }

    /** Whether this part has yet to be searched. */
    public boolean visit(Object part) {
        return visited.add(part);
    }

    /** Searches a part later, when the variable that is being evaluated no longer is. */
    public void defer(Object part, Runnable search) {
        if (visit(part)) {
            deferred.add(search);
        }
    }

    public void finish() {
        while (!deferred.isEmpty()) {
            deferred.remove().run();
        }
    }
}
