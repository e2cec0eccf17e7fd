package dev.rappel.engine.text;

import java.nio.file.Path;

/** Receives the local files that a task reads, or may read once its variables are known. They need not exist. */
public interface LocalFileSink {
    /** A file or a directory whose content the task uses as it is, and which may therefore be a secret. */
    void data(Path file);

    /** A template, a file of variables, or code. */
    void source(Path file);

    /** A place that names a file with a value that is known later. */
    void unknownName(SourceSpan place);
}
