package dev.rappel.cli.command;

import dev.rappel.engine.text.LocalPaths;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts a command-line argument to a path, with a usage error for an invalid one. */
public final class PathConverter implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
        if (text.isBlank()) {
            throw new TypeConversionException("a path cannot be empty");
        }
        try {
            return LocalPaths.of(text);
        } catch (InvalidPathException e) {
            throw new TypeConversionException("`"
                    + text
                    + "` contains characters that the current locale cannot encode; run with LC_ALL=C.UTF-8");
        }
    }
}
