package dev.rappel.ansible.modules.file;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.ansible.FileAttributes;
import dev.rappel.modules.file.ansible.PathPlan;
import dev.rappel.modules.file.ansible.PathSnapshot;
import dev.rappel.modules.file.ansible.Permissions;
import dev.rappel.modules.file.ansible.WriteOptions;
import dev.rappel.modules.file.path.AttributeSource;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostContent;
import dev.rappel.modules.file.path.HostQueries;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Copies a directory within the host. As in Ansible, entries get the modes of their sources, {@code mode} applies only
 * to the top directory, and {@code owner} and {@code group} apply to everything in it.
 *
 * @param names the source's entries, parents first
 * @param existing the permissions of what is already in the destination
 */
record HostTreeOperation(
        AnsibleCopyArguments copy, ExpandedPath source, ExpandedPath dest, List<String> names, TreePermissions existing)
        implements CopyOperation {
    private static final String LIST = ScriptFactory.text(HostTreeOperation.class, "list-tree.sh");

    /** Returns the operation for a source on the host, which may also be a single file. */
    static CopyOperation of(HostAccess host, ExpandedPath source, ExpandedPath dest, AnsibleCopyArguments copy)
            throws Failure, InterruptedException {
        Duration deadline = copy.destination().attributes().deadline();
        Script script =
                HostQueries.script(LIST, deadline, List.of(source.location().text()));
        List<String> fields =
                HostQueries.fields(host.run(script.withImpact(Script.Impact.NONE)), "cannot list " + source.text());
        if (fields.isEmpty()) {
            return HostFileOperation.of(source, dest, copy.destination());
        }
        List<String> names = fields.stream().skip(1).sorted().toList();
        return new HostTreeOperation(
                copy,
                source,
                dest,
                names,
                TreePermissions.read(host, dest.child(source.name()).location(), false, deadline));
    }

    private FileAttributes attributes() {
        return copy.destination().attributes();
    }

    private ExpandedPath root() {
        return dest.child(source.name());
    }

    private PathQuery directory(ExpandedPath path) {
        return attributes().query(path.location(), true, Optional.empty());
    }

    private PathQuery entry(ExpandedPath parent, String name) {
        return attributes().query(parent.child(name).location(), false, Optional.of(PathQuery.Wanted.anything(0)));
    }

    @Override
    public PathSnapshot.Request request() {
        List<PathQuery> queries = new ArrayList<>(List.of(directory(source), directory(dest), directory(root())));
        names.forEach(name -> queries.addAll(List.of(entry(source, name), entry(root(), name))));
        return new PathSnapshot.Request(queries, true);
    }

    @Override
    public void plan(PathPlan plan) throws BlockedException {
        if (plan.snapshot().mayChangeContents(plan.place(directory(source)))) {
            throw new BlockedException(FileOwnership.unpredictable(source.location()));
        }
        int mode =
                plan.state(directory(source)).at().permissions().orElseThrow().mode();
        PathQuery root = directory(root());
        plan.result().put("dest", root().text()).put("src", source.text());
        if (isMissing(plan, directory(dest))) {
            createDestination(plan);
        }
        boolean created = isMissing(plan, root);
        if (created || copy.destination().force()) {
            plan.ensureDirectory(root, created ? Permissions.of(mode) : Permissions.OWNER);
            Set<String> newDirectories = new HashSet<>(created ? Set.of("") : Set.of());
            for (String name : names) {
                copyEntry(plan, name, newDirectories);
            }
            plan.ensureDirectory(root, attributes().permissions(mode));
            plan.describe(root);
            if (!created
                    && (attributes().owner().isPresent() || attributes().group().isPresent())) {
                existing.plan(plan, root, Permissions.OWNER);
            }
        }
    }

    private void createDestination(PathPlan plan) throws BlockedException {
        PathQuery query = directory(dest);
        if (dest.endsWithSlash()) {
            plan.ensureDirectory(query, copy.destination().directoryPermissions());
        } else if (!plan.state(query).hasParentDirectory()) {
            throw new BlockedException(
                    "no such directory: " + query.path().parent().text(), "create it first, or end `dest` with `/`");
        } else if (!source.endsWithSlash()) {
            if (attributes().mode().isPresent()) {
                throw new BlockedException(
                        "`mode` would apply to " + dest.text() + " now, and to " + root().text() + " in the next run",
                        "end `dest` or `src` with `/`");
            }
            plan.ensureDirectory(query, Permissions.OWNER);
        }
    }

    private void copyEntry(PathPlan plan, String name, Set<String> newDirectories) throws BlockedException {
        PathQuery from = entry(source, name);
        PathQuery to = entry(root(), name);
        PathState state = plan.state(to);
        boolean missing = isMissing(plan, to);
        boolean inNewDirectory = newDirectories.contains(name.substring(0, Math.max(0, name.lastIndexOf('/'))));
        switch (plan.state(from).at()) {
            case PathEntry.Directory directory -> {
                plan.ensureDirectory(
                        to, missing ? Permissions.of(directory.owned().mode()) : Permissions.DEFAULT);
                if (missing) {
                    newDirectories.add(name);
                }
            }
            case PathEntry.RegularFile file
            when !(state.at() instanceof PathEntry.Link) -> {
                HostContent content = HostFileOperation.content(file, from.path(), to.path());
                if (!plan.hasContent(to, content)) {
                    PathEntry.Owned owned = plan.resolve(
                            Permissions.OWNER,
                            plan.inherited(state).mode(file.owned().mode()),
                            false,
                            state);
                    Optional<AttributeSource> attributes = inNewDirectory
                            ? AttributeSource.copied(from.path(), plan.inherited(state))
                            : AttributeSource.replaced(to.path(), state);
                    plan.write(to, content, owned, WriteOptions.NONE, "", attributes);
                }
            }
            case PathEntry.Link link
            when state.at() instanceof PathEntry.Link same && same.target().equals(link.target()) -> {}
            // Without `local_follow`, Ansible copies only the links in new directories.
            case PathEntry.Link link
            when missing && !copy.localFollow().orElse(!inNewDirectory) ->
                plan.link(to, link.target(), Permissions.OWNER);
            default ->
                throw new BlockedException(
                        "cannot copy %s, which is %s, to %s"
                                .formatted(
                                        from.path().text(),
                                        plan.state(from).at().noun(),
                                        to.path().text()),
                        "set `local_follow: false` to copy new links, or copy the directory with `command`");
        }
    }

    private static boolean isMissing(PathPlan plan, PathQuery query) throws BlockedException {
        return plan.state(query).at() instanceof PathEntry.Absent;
    }
}
