package dev.rappel.lab.release;

import java.time.Duration;

/**
 * Timeouts for release sources. When a timeout expires, the next source is tried.
 *
 * @param connect the timeout for establishing a connection
 * @param answer the timeout for the start of the response, including DNS lookup and connecting
 * @param stall the maximum time without data during a download
 * @param build the timeout for the compiler or Debian's package tools
 * @param lock how long to wait for another process that is fetching the same release
 */
public record ReleaseTimeouts(Duration connect, Duration answer, Duration stall, Duration build, Duration lock) {
    /** Returns defaults that suit a slow network and a small machine. */
    public static ReleaseTimeouts defaults() {
        return new ReleaseTimeouts(
                Duration.ofSeconds(4),
                Duration.ofSeconds(10),
                Duration.ofSeconds(30),
                Duration.ofMinutes(20),
                Duration.ofMinutes(25));
    }
}
