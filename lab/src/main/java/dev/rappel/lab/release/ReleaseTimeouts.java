package dev.rappel.lab.release;

import java.time.Duration;

/**
 * Timeouts for release sources. When one expires, the next source is tried.
 *
 * @param connect for establishing a connection
 * @param answer for the start of the response, including DNS lookup and connecting
 * @param stall for the next byte of a download
 * @param build for the compiler or Debian's package tools
 * @param lock for another process that is fetching the same release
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
