package dev.rappel.cli.session;

import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.platform.HomeDirectory;
import dev.rappel.engine.secret.DigestKeyFile;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory for state that outlives a run. Run directories are readable only by their owner.
 *
 * @param former where versions that ignored {@code HOME} kept the state; its runs are still found and continued
 */
public record StateDirectory(Path directory, Optional<Path> former) {

    public StateDirectory(Path directory) {
        this(directory, Optional.empty());
    }

    /** Uses {@code $RAPPEL_STATE} if set, otherwise the XDG state directory. */
    static StateDirectory of(Map<String, String> environment, Path home, Path accountHome) {
        Path directory = locate(environment, home);
        return new StateDirectory(
                directory, Optional.of(locate(environment, accountHome)).filter(former -> isOther(former, directory)));
    }

    private static Path locate(Map<String, String> environment, Path home) {
        Optional<String> configured =
                Optional.ofNullable(environment.get("RAPPEL_STATE")).filter(s -> !s.isBlank());
        Optional<Path> xdg = Optional.ofNullable(environment.get("XDG_STATE_HOME"))
                .filter(s -> s.startsWith("/"))
                .map(s -> Path.of(s).resolve("rappel"));
        return configured
                .map(LocalPaths::expandHome)
                .map(Path::of)
                .or(() -> xdg)
                .orElse(home.resolve(".local/state/rappel"));
    }

    private static boolean isOther(Path former, Path directory) {
        try {
            return Files.isReadable(former) && !(Files.exists(directory) && Files.isSameFile(former, directory));
        } catch (IOException e) {
            return false;
        }
    }

    public static StateDirectory ofThisUser() {
        return of(System.getenv(), Path.of(System.getProperty("user.home")), HomeDirectory.ofAccount());
    }

    /** Returns an empty registry of secrets whose digests use this directory's key. */
    public KnownSecrets newSecrets() {
        return new KnownSecrets(DigestKeyFile.in(directory, former));
    }

    RunHistory runHistory() {
        return new RunHistory(runs(), former.map(old -> new StateDirectory(old).runs()));
    }

    /** Returns the directories of the fleet runs, in no particular order. */
    List<Path> fleetRuns() throws Failure {
        return new RunHistory(fleets(), former.map(old -> new StateDirectory(old).fleets())).newestFirst();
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
        List<Path> earlier = scope == WriteScope.HOSTS ? runHistory().newestFirst() : List.of();
        Path run = newRun(now, plan);
        try {
            RunMarker.write(run, scope);
            if (!earlier.isEmpty()) {
                RunOrder.placeAfter(earlier.getFirst(), run, Instant.now());
            }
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
        Optional<Path> existing = existingFleet(name);
        return new StateDirectory(existing.isPresent() ? existing.get() : create(fleets(), name, true));
    }

    public boolean hasFleet(String name) {
        return existingFleet(name).isPresent();
    }

    private Optional<Path> existingFleet(String name) {
        return Stream.concat(Stream.of(this), former.map(StateDirectory::new).stream())
                .map(state -> state.fleets().resolve(name))
                .filter(Files::isDirectory)
                .findFirst();
    }

    /** Returns a name that sorts by time. */
    public static String name(Instant now, String id) {
        return RunOrder.TIME.format(now) + "-" + id;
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
                .because(e)
                .help("choose another directory with RAPPEL_STATE=DIR");
    }
}
