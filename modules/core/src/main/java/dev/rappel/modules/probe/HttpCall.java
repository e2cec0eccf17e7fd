package dev.rappel.modules.probe;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Probe;
import dev.rappel.engine.module.Undo;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What the {@code uri} of both languages plans and undoes in the same way. */
public interface HttpCall extends Probe {

    /** The result fields that are known only after the request. */
    Set<String> RESPONSE_FIELDS = Set.of("status", "content", "json", "url", "elapsed");

    Set<Integer> REDIRECT_STATUSES = Set.of(301, 302, 303, 307, 308);

    String method();

    List<Integer> statusCode();

    /** Whether the method is safe (read-only) as defined by HTTP. */
    default boolean isReadOnly() {
        return Set.of("GET", "HEAD", "OPTIONS").contains(method());
    }

    default String expectedStatuses() {
        return statusCode().stream().map(String::valueOf).collect(Collectors.joining(" or "));
    }

    default Act act(String subject) {
        return isReadOnly()
                ? Act.quiet(Act.Kind.CHECK, subject, "returns " + expectedStatuses())
                : Act.quiet(Act.Kind.CHANGE, subject, method());
    }

    default Undo undo() {
        return isReadOnly()
                ? new Undo.Nothing()
                : new Undo.Impossible("the effects of a " + method() + " request are unknown");
    }
}
