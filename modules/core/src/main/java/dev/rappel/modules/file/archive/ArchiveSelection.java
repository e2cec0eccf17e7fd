package dev.rappel.modules.file.archive;

import dev.rappel.engine.module.Script;
import dev.rappel.modules.ScriptFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The entries to take from an archive, and how to read them.
 *
 * @param name the archive's name, for display
 * @param extraOpts options for tar
 */
public record ArchiveSelection(
        String name,
        boolean zip,
        List<String> include,
        List<String> exclude,
        List<String> extraOpts,
        Duration deadline) {

    public static boolean isZipName(String name) {
        return name.toLowerCase(Locale.ROOT).matches(".*\\.(zip|jar|war)");
    }

    /** The arguments for tar or unzip that follow the archive's name. */
    public List<String> arguments() {
        List<String> arguments = new ArrayList<>(extraOpts);
        if (zip) {
            arguments.addAll(include);
            if (!exclude.isEmpty()) {
                arguments.add("-x");
                arguments.addAll(exclude);
            }
        } else {
            exclude.forEach(entry -> arguments.add("--exclude=" + entry));
            arguments.add("--");
            arguments.addAll(include);
        }
        return arguments;
    }

    /** Creates a script with the task's deadline and the given parameters. */
    Script script(String text, List<String> first, List<String> additional) {
        return Script.of(text, deadline, ScriptFactory.values(Stream.concat(first.stream(), additional.stream())));
    }

    /** The text of the script that lists the archive; its parameters are the path and {@link #arguments}. */
    public String listingText() {
        return zip ? ArchiveScripts.LIST_ZIP : ArchiveScripts.LIST_TAR;
    }

    /** Returns the script that lists the archive at this path. */
    public Script listing(String path) {
        return script(listingText(), List.of(path), arguments());
    }

    /** Returns the script whose output {@link UnpackedState#read} parses, with a prelude before it. */
    public Script inspection(
            String prelude, String dest, Optional<String> owner, Optional<String> group, ArchiveListing listing) {
        List<String> first = List.of(dest, owner.orElse(""), group.orElse(""), UnpackedOwnership.query(listing));
        return script(prelude + ArchiveScripts.INSPECT, first, listing.names());
    }

    /** Returns the script that hashes the archive's files as they are in the destination. */
    public Script sum(String dest, ArchiveListing listing) {
        return script(ArchiveScripts.SUM, List.of(dest), listing.files());
    }
}
