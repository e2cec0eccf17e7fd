package dev.rappel.lab.process;

import dev.rappel.engine.text.Failure;

/** Work that must also be done after an interrupt. */
@FunctionalInterface
public interface Cleanup {

    void run() throws Failure, InterruptedException;

    /** Runs a cleanup with the interrupt flag cleared, because its commands could not run otherwise, and restores the flag. */
    static void runDespiteInterrupt(Cleanup cleanup) throws Failure, InterruptedException {
        boolean interrupted = Thread.interrupted();
        try {
            cleanup.run();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
