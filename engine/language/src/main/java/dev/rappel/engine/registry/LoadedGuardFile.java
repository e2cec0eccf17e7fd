package dev.rappel.engine.registry;

import dev.rappel.engine.text.SourceText;
import java.util.List;
import java.util.Optional;

/**
 * A guard file that has been read without errors.
 *
 * @param bundledName empty for a user's file, whose path is the name of its source
 */
public record LoadedGuardFile(SourceText source, Optional<String> bundledName, List<DeclaredGuard> guards) {

    public LoadedGuardFile {
        guards = List.copyOf(guards);
    }

    /** Returns the bundled name or the path. */
    public String name() {
        return bundledName.orElse(source.name());
    }
}
