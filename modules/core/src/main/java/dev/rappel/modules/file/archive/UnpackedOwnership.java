package dev.rappel.modules.file.archive;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ownership of extracted files before the task's {@code owner} and {@code group} are applied.
 *
 * @param creator the owner of files that the task's user creates in the destination
 * @param restored the archive's owners as resolved on the host; empty unless tar runs as root
 */
record UnpackedOwnership(Names creator, List<Names> restored) {
    static final UnpackedOwnership UNKNOWN = new UnpackedOwnership(new Names("", ""), List.of());

    record Names(String user, String group) {
        static Names parse(String text) {
            int colon = text.indexOf(':');
            return new Names(text.substring(0, Math.max(colon, 0)), text.substring(colon + 1));
        }
    }

    /** The archive's owners as a parameter of {@link ArchiveScripts#INSPECT}. */
    static String query(ArchiveListing archive) {
        return archive.owners().stream()
                .map(owner -> String.join(":", owner.user(), owner.uid(), owner.group(), owner.gid()) + "\n")
                .collect(Collectors.joining());
    }

    /**
     * Parses the output of {@link ArchiveScripts#INSPECT}, given as lines keyed by their first token.
     */
    static UnpackedOwnership parse(Map<String, String> answer) {
        return new UnpackedOwnership(
                        Names.parse(answer.getOrDefault("creator", "")),
                        Stream.of(answer.getOrDefault("restored", "").split("/"))
                                .filter(names -> !names.isEmpty())
                                .map(Names::parse)
                                .toList())
                .withInheritedGroup(Optional.ofNullable(answer.get("setgid")));
    }

    /** Returns a copy in which new files inherit the group of a setgid destination directory. */
    UnpackedOwnership withInheritedGroup(Optional<String> group) {
        return new UnpackedOwnership(new Names(creator.user(), group.orElse(creator.group())), restored);
    }

    /** Returns each {@code owner:group} that the files will have. */
    String describe(Optional<String> owner, Optional<String> group, List<String> extraOpts) {
        boolean restores = !restored.isEmpty() && !extraOpts.contains("--no-same-owner") && !extraOpts.contains("-o");
        return (restores ? restored : List.of(creator))
                .stream()
                        .map(names -> owner.orElse(names.user()) + ":" + group.orElse(names.group()))
                        .distinct()
                        .collect(Collectors.joining(" and "));
    }
}
