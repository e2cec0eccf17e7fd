package dev.rappel.cli.session;

import dev.rappel.engine.plan.WriteScope;
import dev.rappel.engine.text.DigestKey;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.KnownSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The directory for state that outlives a run. Run directories are readable only by their owner.
 */
public record StateDirectory(Path directory) {
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Uses {@code $RAPPEL_STATE} if set, otherwise the XDG state directory. */
    static StateDirectory of(Map<String, String> environment, String home) {
        Optional<String> configured =
                Optional.ofNullable(environment.get("RAPPEL_STATE")).filter(s -> !s.isBlank());
        Optional<Path> xdg = Optional.ofNullable(environment.get("XDG_STATE_HOME"))
                .filter(s -> s.startsWith("/"))
                .map(s -> Path.of(s).resolve("rappel"));
        return new StateDirectory(
                configured.map(Path::of).or(() -> xdg).orElse(Path.of(home, ".local", "state", "rappel")));
    }

    public static StateDirectory ofThisUser() {
        return of(System.getenv(), System.getProperty("user.home"));
    }

    /** Returns an empty registry of secrets whose digests use this directory's key. */
    public KnownSecrets newSecrets() {
        return new KnownSecrets(new DigestKey(() -> DigestKeyFile.read(directory.resolve("digest.key"))));
    }

    public Path fleets() {
        return directory.resolve("fleets");
    }

    Path runs() {
        return directory.resolve("runs");
    }

    /**
     * Creates the directory for a run, with a name that sorts by time, such as {@code
     * 20261121-100211-7K3}.
     */
    public Path newRun(Instant now, String plan) throws Failure {
        return create(runs(), now, plan);
    }

    /** Creates the directory for a run, and records in it where the run may write. */
    Path newRun(Instant now, String plan, WriteScope scope) throws Failure {
        Path run = newRun(now, plan);
        try {
            RunMarker.write(run, scope);
            return run;
        } catch (IOException e) {
            boolean _ = run.toFile().delete();
            throw cannotCreate(run, e);
        }
    }

    /** Creates the directory for a rehearsal, apart from the runs that can be resumed or reported. */
    public Path newRehearsal(Instant now, String id) throws Failure {
        return create(directory.resolve("rehearsals"), now, id);
    }

    /** Returns the directory of a fleet run, which it creates unless another shard has. It is a state directory too. */
    public StateDirectory fleet(String name) throws Failure {
        return new StateDirectory(create(fleets(), name, true));
    }

    public boolean hasFleet(String name) {
        return Files.isDirectory(fleets().resolve(name));
    }

    /** Returns a name that sorts by time. */
    public static String name(Instant now, String id) {
        return NAME.format(now) + "-" + id;
    }

    private static Path create(Path parent, Instant now, String id) throws Failure {
        return create(parent, name(now, id), false);
    }

    private static Path create(Path parent, String name, boolean mayExist) throws Failure {
        Path runDirectory = parent.resolve(name);
        FileAttribute<?> ownerOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
        try {
            Files.createDirectories(parent);
            if (mayExist) {
                Files.createDirectories(runDirectory, ownerOnly);
            } else {
                Files.createDirectory(runDirectory, ownerOnly);
            }
            return runDirectory;
        } catch (IOException e) {
            throw cannotCreate(runDirectory, e);
        }
    }

    private static Failure cannotCreate(Path runDirectory, IOException e) {
        return Failure.of(Failure.Kind.REFUSED, "cannot create " + runDirectory)
                .why(e.getClass().getSimpleName() + " " + e.getMessage())
                .help("choose another directory with RAPPEL_STATE=DIR")
                .cause(e);
    }
}
