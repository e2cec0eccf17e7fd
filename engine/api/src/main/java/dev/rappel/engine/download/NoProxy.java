package dev.rappel.engine.download;

import java.util.Locale;
import java.util.stream.Stream;

/** The value of {@code no_proxy}. Like Python, it matches by domain suffix, not by network. */
public record NoProxy(String exceptions) {
    /** Whether this server is reached without the proxy. */
    public boolean matches(String host, int port) {
        String name = "." + host.toLowerCase(Locale.ROOT);
        return exceptions.equals("*")
                || Stream.of(exceptions.toLowerCase(Locale.ROOT).split(","))
                        .map(String::strip)
                        .filter(suffix -> !suffix.isEmpty())
                        .map(suffix -> "." + suffix.replaceFirst("^\\.+", ""))
                        .anyMatch(suffix -> name.endsWith(suffix) || (name + ":" + port).endsWith(suffix));
    }
}
