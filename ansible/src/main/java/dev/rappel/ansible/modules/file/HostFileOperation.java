package dev.rappel.ansible.modules.file;

import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.ansible.CopyDestination;
import dev.rappel.modules.file.ansible.PathPlan;
import dev.rappel.modules.file.ansible.PathSnapshot;
import dev.rappel.modules.file.ansible.Permissions;
import dev.rappel.modules.file.path.AttributeSource;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostContent;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Copies a file within the host. */
record HostFileOperation(ExpandedPath source, FileTarget target) implements CopyOperation {
    private static final String CHECKSUMS = ScriptFactory.text(HostFileOperation.class, "checksums.sh");
    private static final String COPY_TIMES = ScriptFactory.text(HostFileOperation.class, "copy-times.sh");

    static HostFileOperation of(ExpandedPath source, ExpandedPath dest, CopyDestination args) {
        return new HostFileOperation(
                source, new FileTarget(args, dest, Optional.of(source.name()), PathQuery.Wanted.anything(0)));
    }

    private PathQuery sourceQuery() {
        return PathQuery.hashing(source.location(), true, FileOwnership.ANY);
    }

    /** Returns the content of a source file, which must be predictable. */
    static HostContent content(PathEntry.RegularFile file, HostPath source, HostPath dest) throws BlockedException {
        return new HostContent(
                source,
                dest,
                file.sha256()
                        .filter(sha256 -> !sha256.isEmpty())
                        .orElseThrow(() -> new BlockedException(FileOwnership.unpredictable(source))));
    }

    @Override
    public PathSnapshot.Request request() {
        List<PathQuery> queries = new ArrayList<>(target.queries());
        queries.add(sourceQuery());
        return new PathSnapshot.Request(
                queries,
                target.args().options().backup(),
                CHECKSUMS,
                List.of(source.location().text()));
    }

    @Override
    public void plan(PathPlan plan) throws BlockedException {
        CopyDestination args = target.args();
        PathQuery from = sourceQuery();
        PathEntry entry = plan.state(from).at();
        if (!(entry instanceof PathEntry.RegularFile file)) {
            throw entry instanceof PathEntry.Directory
                    ? new BlockedException(FileOwnership.unpredictable(from.path()))
                    : new BlockedException(
                            "the source " + source.text() + " is "
                                    + (entry instanceof PathEntry.Absent ? "missing" : entry.noun()),
                            "correct `src`, or create it in an earlier task");
        }
        Optional<String> sha1 = plan.snapshot().isTouched(plan.place(from))
                ? Optional.empty()
                : plan.snapshot().value("sha1");
        if (sha1.isPresent()) {
            target.verify(sha1.get());
        }
        FileTarget.Choice choice = target.choose(plan);
        PathQuery query = choice.query();
        PathState state = plan.state(query);
        boolean exists = !(state.at() instanceof PathEntry.Absent);
        HostContent content = content(file, from.path(), query.follow() ? plan.place(query) : query.path());
        Permissions permissions = args.attributes().permissions(file.owned().mode());
        plan.result().put("dest", choice.text()).put("src", source.text());
        if (exists && !args.force()) {
            plan.result().put("msg", "file already exists");
            plan.describe(query);
            return;
        }
        if (plan.hasContent(query, content)) {
            var _ = plan.setPermissions(query, permissions);
        } else {
            // Unlike an upload, a copy that replaces a file keeps nothing of it, and has the source's mode
            // and extended attributes.
            PathEntry.Owned initial = plan.initial(state, 0666);
            PathEntry.Owned base = exists ? initial.mode(file.owned().mode()) : initial;
            plan.write(
                    query,
                    content,
                    plan.resolve(permissions, base, false, state),
                    args.options(),
                    "backup_file",
                    AttributeSource.copied(from.path(), initial));
            plan.append(PathChangeSteps.run(
                    COPY_TIMES, from.path().text(), content.dest().text()));
        }
        plan.describe(query);
        plan.result().put("size", file.size());
        sha1.ifPresentOrElse(checksum -> plan.result().put("checksum", checksum), () -> plan.markUnknown("checksum"));
    }
}
