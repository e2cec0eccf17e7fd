package dev.rappel.lab.release;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs concurrent Go builds one at a time, and moves the caches of each to the next. Releases have the standard library
 * and most modules in common, so these are downloaded and compiled once. The caches are always inside a work
 * directory, and are deleted with the last one.
 */
final class GoBuildCache {
    private final ReentrantLock running = new ReentrantLock(true);
    private final List<Path> waiting = new CopyOnWriteArrayList<>();

    /** @param caches the directory of the build's caches, which must not exist yet */
    LocalCommand.Result run(LocalCommand build, Path caches, ProgressListener.Step step)
            throws IOException, Failure, InterruptedException {
        step.now("waiting for the build of another release");
        waiting.add(caches);
        try {
            running.lockInterruptibly();
        } finally {
            waiting.remove(caches);
        }
        try {
            Files.createDirectories(caches);
            LocalCommand.Result result = build.run();
            for (Path next : waiting.stream().limit(1).toList()) {
                Files.move(caches, next);
            }
            return result;
        } finally {
            running.unlock();
        }
    }
}
