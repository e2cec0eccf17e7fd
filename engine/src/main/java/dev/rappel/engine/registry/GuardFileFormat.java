package dev.rappel.engine.registry;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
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

    /** Returns a read-only script that looks for the processes of these bundled files. It runs no probe. */
    Script bundledDetection(List<String> names, List<Disruption.Target> targets);

    /** Returns the bundled files whose processes go down with the targets, given the result of that script. */
    List<String> affectedBundled(List<Disruption.Target> targets, ScriptResult detected);
}
