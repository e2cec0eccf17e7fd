package dev.rappel.dist;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The part of a package's version that grows with each commit: the commit's time, then the number of commits. The time
 * comes first because a shallow clone cannot count, and the count orders the commits of one second.
 */
final class PackageRelease {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private PackageRelease() {}

    static String of(Path project) throws IOException, InterruptedException {
        // Without this check, git would describe a repository in which the archive was unpacked.
        if (Files.exists(project.resolve(".git"))) {
            try {
                long seconds = Long.parseLong(git(project, "log", "-1", "--no-show-signature", "--format=%ct"));
                return TIME.format(Instant.ofEpochSecond(seconds)) + "." + git(project, "rev-list", "--count", "HEAD");
            } catch (Failure noGit) {
                System.err.println("the package's version follows the times of the files: " + noGit.getMessage());
            }
        }
        return TIME.format(newestSource(project)) + ".0";
    }

    /** {@code git archive} gives every file the time of its commit. */
    private static Instant newestSource(Path project) throws IOException {
        Instant newest = Instant.EPOCH;
        try (Stream<Path> files = Files.walk(project)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Instant modified = Files.getLastModifiedTime(file).toInstant();
                boolean built = ("/" + project.relativize(file)).contains("/target/");
                if (!built && modified.isAfter(newest)) {
                    newest = modified;
                }
            }
        }
        return newest;
    }

    private static String git(Path project, String... arguments) throws Failure, InterruptedException {
        return LocalCommand.of(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .in(project)
                .expect()
                .out()
                .strip();
    }
}
