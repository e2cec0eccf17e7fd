package dev.rappel.engine.registry;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import java.util.List;
import java.util.Optional;

/** Turns guard files into service guards, and holds the bundled files. Found with {@link java.util.ServiceLoader}. */
public interface GuardFileFormat {

    /** Returns the names of the bundled files, sorted. */
    List<String> bundledNames();

    Optional<SourceText> bundled(String name);

    /** Returns one guard for each YAML document of a file, or none if an error was reported. */
    List<DeclaredGuard> read(SourceText file, DiagnosticCollector problems);

    /**
     * Returns the bundled guards in the form that applies without being named. They pass a server that nothing shows to be
     * clustered, and share one {@link ServiceGuard#detection}. Called for each act, so it must read no file.
     *
     * @param named the guards that the host's variable names. Their servers are left to them
     */
    List<DeclaredGuard> detecting(List<DeclaredGuard> named);
}
