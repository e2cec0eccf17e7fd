package dev.rappel.modules.net;

import dev.rappel.modules.CommaSeparated;
import java.util.List;
import java.util.Locale;

/** The value of {@code no_proxy}. Like Python, it matches by domain suffix, not by network. */
public record NoProxy(String exceptions) {
    /** Whether this server is reached without the proxy. */
    public boolean matches(String host, int port) {
        String name = "." + host.toLowerCase(Locale.ROOT);
        return exceptions.equals("*")
                || CommaSeparated.split(List.of(exceptions.toLowerCase(Locale.ROOT))).stream()
                        .map(suffix -> "." + suffix.replaceFirst("^\\.+", ""))
                        .anyMatch(suffix -> name.endsWith(suffix) || (name + ":" + port).endsWith(suffix));
    }
}
