package dev.rappel.cli.session;

import dev.rappel.cli.help.OptionGroup;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanDirectory;
import dev.rappel.engine.text.LocalPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Selects the directory in which a command resolves relative paths. */
@OptionGroup(OptionGroup.Heading.PLAYBOOK)
public final class DirectoryOption {
    @Option(
            names = PlanDirectory.OPTION,
            paramLabel = "DIR",
            converter = Converter.class,
            description = "Resolve relative paths in this directory. For resume and undo, the default is the run's.")
    private @Nullable Path given;

    static final class Converter implements CommandLine.ITypeConverter<Path> {
        @Override
        public Path convert(String text) {
            return find(text)
                    .orElseThrow(() -> new CommandLine.TypeConversionException("`" + text + "` is not a directory"));
        }
    }

    private static Optional<Path> find(String text) {
        try {
            return Optional.of(Path.of(LocalPaths.expandHome(text)).toRealPath())
                    .filter(Files::isDirectory);
        } catch (IOException | InvalidPathException missing) {
            return Optional.empty();
        }
    }

    /** Applies the option ahead of the parser, which resolves the paths that precede it too. */
    public static void enterIfGiven(String[] arguments) {
        for (int i = 1; i < arguments.length; i++) {
            if (arguments[i - 1].equals(PlanDirectory.OPTION)) {
                find(arguments[i]).ifPresent(LocalPaths::enter);
            } else if (arguments[i].startsWith(PlanDirectory.OPTION + "=")) {
                find(arguments[i].substring(PlanDirectory.OPTION.length() + 1)).ifPresent(LocalPaths::enter);
            }
        }
    }

    /** Enters the directory of an earlier run, unless the option was given or its checkout has moved. */
    public void enterThatOf(Plan earlier) {
        if (given == null) {
            PlanDirectory.existing(earlier).ifPresent(LocalPaths::enter);
        }
    }
}
