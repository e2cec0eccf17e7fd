package dev.rappel.modules.file.path;

import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DelegatedCalls;
import dev.rappel.modules.ScriptFactory;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A path argument after {@code ~} and environment variables have been expanded on the host. A relative path is
 * resolved against the login directory.
 *
 * @param text the path as results report it
 * @param resolved the absolute path, without {@code ..}
 */
public record ExpandedPath(String text, String resolved) {
    private static final String SCRIPT = ScriptFactory.text(ExpandedPath.class, "expand-path.sh");
    private static final Pattern NEEDS_HOST = Pattern.compile("^[^/]|\\$|/\\.\\.(/|$)");
    private static final Pattern CURRENT_DIRECTORY = Pattern.compile("/\\.(?=/|$)");

    /** Rejects a path that is invalid on any host. */
    public static void check(String argument, String written) {
        if (written.isEmpty() || written.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("`" + argument + "` must name a path");
        }
        if (!NEEDS_HOST.matcher(written).find()) {
            var _ = new ExpandedPath(written, written).location(argument);
        }
    }

    /** Observes something that depends on paths. Expansion costs a round trip only if a path needs it. */
    public static <S> ObservationMethod<S> observe(
            List<String> written,
            SequencedMap<String, Value> environment,
            Function<List<ExpandedPath>, ObservationMethod<S>> observation) {
        if (written.stream().noneMatch(NEEDS_HOST.asPredicate())) {
            return observation.apply(
                    written.stream().map(path -> new ExpandedPath(path, path)).toList());
        }
        Script plain = ScriptFactory.reading(SCRIPT, written.toArray(String[]::new));
        Script script = new Script(SCRIPT, plain.parameters(), environment, plain.deadline(), plain.impact());
        return new ObservationMethod.Direct<>(host -> {
            List<String> fields = HostQueries.fields(host.run(script), "cannot expand " + written.getFirst());
            List<ExpandedPath> paths = IntStream.range(0, written.size())
                    .mapToObj(i -> new ExpandedPath(fields.get(2 * i), fields.get(2 * i + 1)))
                    .toList();
            ObservationMethod<S> method;
            try {
                method = observation.apply(paths);
            } catch (IllegalArgumentException e) {
                throw Failure.of(
                                Failure.Kind.FAILED, "cannot expand " + String.join(", ", new LinkedHashSet<>(written)))
                        .why("the result is not a valid absolute path")
                        .help("check that the user or environment variable exists on the host")
                        .cause(e);
            }
            return DelegatedCalls.observe(host, method);
        });
    }

    public HostPath location() {
        return location("path");
    }

    private HostPath location(String argument) {
        return HostPath.of(argument, CURRENT_DIRECTORY.matcher(resolved).replaceAll("/"));
    }

    public boolean endsWithSlash() {
        return text.endsWith("/");
    }

    /** Returns the last component; empty if the path ends with a slash. */
    public String name() {
        return text.substring(text.lastIndexOf('/') + 1);
    }

    public ExpandedPath child(String relative) {
        return new ExpandedPath(text + (endsWithSlash() ? "" : "/") + relative, resolved + "/" + relative);
    }
}
