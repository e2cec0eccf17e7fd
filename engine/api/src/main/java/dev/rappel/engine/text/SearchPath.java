package dev.rappel.engine.text;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The directories in which this machine's programs are searched. */
public record SearchPath(List<Path> directories) {
    /** Reads a value of {@code PATH}. Relative entries are ignored, so that a project cannot supply a program. */
    public static SearchPath parse(String variable) {
        return new SearchPath(Stream.of(variable.split(File.pathSeparator))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .toList());
    }

    public Optional<Path> find(String program) {
        return directories.stream()
                .map(directory -> directory.resolve(program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }
}
