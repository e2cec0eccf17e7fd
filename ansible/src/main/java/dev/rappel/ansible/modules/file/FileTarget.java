package dev.rappel.ansible.modules.file;

import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.ansible.CopyDestination;
import dev.rappel.modules.file.ansible.PathPlan;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathQuery;
import java.util.List;
import java.util.Optional;

/**
 * The two places where a single file can be copied: {@code dest} itself, or inside it if it is a directory.
 *
 * @param name the source's name; empty for literal content
 */
record FileTarget(CopyDestination args, ExpandedPath dest, Optional<String> name, PathQuery.Wanted wanted) {
    /** The place that was chosen. */
    record Choice(String text, PathQuery query) {}

    private PathQuery self() {
        return args.query(dest.location(), args.follow(), wanted);
    }

    /** Without a name, this only shows whether {@code dest} leads to a directory. */
    private ExpandedPath child() {
        return dest.child(name.orElse(".rappel-content"));
    }

    private PathQuery inside() {
        return args.query(child().location(), args.follow(), wanted);
    }

    List<PathQuery> queries() {
        return dest.endsWithSlash() ? List.of(inside()) : List.of(self(), inside());
    }

    /** Chooses the place, and creates the directory if {@code dest} ends with a slash. */
    Choice choose(PathPlan plan) throws BlockedException {
        if (!dest.endsWithSlash()) {
            PathEntry entry = plan.state(self()).at();
            if (!(entry instanceof PathEntry.Directory)
                    && !(entry instanceof PathEntry.Link && plan.state(inside()).hasParentDirectory())) {
                boolean followed = args.follow() && !plan.place(self()).equals(self().path());
                return new Choice(followed ? plan.place(self()).text() : dest.text(), self());
            }
        }
        if (name.isEmpty()) {
            throw new BlockedException(dest.text() + " is a directory", "with `content`, `dest` must be a file");
        }
        plan.createParents(inside(), args.directoryPermissions());
        return new Choice(child().text(), inside());
    }

    /** Rejects a source whose SHA-1 is not the expected one. */
    void verify(String sha1) throws BlockedException {
        if (args.checksum().filter(expected -> !expected.equals(sha1)).isPresent()) {
            throw new BlockedException(
                    "the source does not have the expected checksum", "correct `checksum` or the source");
        }
    }
}
