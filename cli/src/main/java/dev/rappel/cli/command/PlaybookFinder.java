package dev.rappel.cli.command;

import dev.rappel.cli.session.ShippedFiles;
import dev.rappel.engine.text.LocalPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;

/**
 * Resolves a playbook argument to a path. Looks for a file of that name, with or without {@code .yml}, and falls back
 * to the playbooks shipped with Rappel.
 */
public final class PlaybookFinder implements ITypeConverter<Path> {
    private final ShippedFiles shipped;

    PlaybookFinder() {
        this(ShippedFiles.installed());
    }

    public PlaybookFinder(ShippedFiles shipped) {
        this.shipped = shipped;
    }

    @Override
    public Path convert(String argument) {
        Path path = new PathConverter().convert(argument);
        // A directory of the same name, such as an inventory, must not hide a shipped playbook.
        if (argument.contains("/") || Files.isRegularFile(path)) {
            return path;
        }
        Path withExtension = LocalPaths.of(argument + ".yml");
        if (Files.isRegularFile(withExtension)) {
            return withExtension;
        }
        Optional<Path> found = shipped.playbook(argument);
        return found.orElse(path);
    }
}
