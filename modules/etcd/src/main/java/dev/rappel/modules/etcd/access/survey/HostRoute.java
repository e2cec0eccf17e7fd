package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import java.util.List;
import java.util.Optional;

/**
 * The route from a host to an IP address.
 *
 * @param local whether the address is one of the host's own
 * @param source the address that the host connects from; empty if there is no route or the {@code ip} command is
 *     missing
 */
public record HostRoute(String address, boolean local, Optional<String> source) {
    /** Resolves a name or address on a host; empty if it does not resolve. */
    public static List<HostRoute> to(HostAccess host, String name) throws Failure, InterruptedException {
        String script = ScriptFactory.text(HostRoute.class, "routes.sh");
        return SafetyQuery.of("the route to " + name, script, name).lines(host).stream()
                .map(HostRoute::parse)
                .toList();
    }

    private static HostRoute parse(String line) {
        List<String> words = List.of(line.strip().split("\\s+"));
        int src = words.indexOf("src");
        return new HostRoute(
                words.getFirst(),
                words.indexOf("local") == 1,
                src < 0 ? Optional.empty() : Optional.of(words.get(src + 1)));
    }

    /** Whether the address is known to belong to another host. */
    public boolean isRemote() {
        return !local && source.isPresent();
    }
}
