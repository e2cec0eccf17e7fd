package dev.rappel.lab.host;

import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The processes that need Docker, although they may have no container yet. The caller holds the lock under which Docker
 * is stopped. A reused PID only keeps Docker running.
 *
 * @param directory has an empty file named after each PID
 */
record DockerUsers(Path directory) {
    void add(long pid) throws Failure {
        try {
            Files.write(Files.createDirectories(directory).resolve(Long.toString(pid)), new byte[0]);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Removes a process and all that have exited, and returns whether none remains. */
    boolean release(long pid) throws Failure {
        if (!Files.isDirectory(directory)) {
            return true;
        }
        try (Stream<Path> listing = Files.list(directory)) {
            List<Path> users = listing.toList();
            List<Path> gone = users.stream().filter(user -> !isOther(user, pid)).toList();
            for (Path user : gone) {
                Files.delete(user);
            }
            return gone.size() == users.size();
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private static boolean isOther(Path user, long pid) {
        String name = String.valueOf(user.getFileName());
        return name.matches("\\d{1,18}")
                && Long.parseLong(name) != pid
                && ProcessHandle.of(Long.parseLong(name)).isPresent();
    }

    private Failure unwritable(IOException cause) {
        return Failure.of(Failure.Kind.FAILED, "cannot write to " + directory).because(cause);
    }
}
