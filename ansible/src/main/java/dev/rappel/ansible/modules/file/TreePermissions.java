package dev.rappel.ansible.modules.file;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.FileMode;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.ansible.PathPlan;
import dev.rappel.modules.file.ansible.Permissions;
import dev.rappel.modules.file.path.BackupScripts;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.HostQueries;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.PathUndo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The permissions of everything in a directory. Entries with the same type and permissions are counted on the host, so
 * the state stays small for a directory of any size.
 *
 * @param scopes the directory's contents, followed by whatever links in it lead to outside of it
 */
record TreePermissions(List<Scope> scopes) {
    static final TreePermissions EMPTY = new TreePermissions(List.of());

    private static final String READ = ScriptFactory.text(TreePermissions.class, "tree-permissions.sh");
    private static final String REAL_PATHS = ScriptFactory.text(TreePermissions.class, "real-paths.sh");
    private static final String SET =
            BackupScripts.WRITING_FUNCTIONS + ScriptFactory.text(TreePermissions.class, "set-tree-permissions.sh");
    private static final String RESTORE =
            BackupScripts.WRITING_FUNCTIONS + ScriptFactory.text(TreePermissions.class, "restore-tree-permissions.sh");
    private static final String INSPECT = BackupScripts.FUNCTIONS
            + BackupScripts.REPORT
            + ScriptFactory.text(TreePermissions.class, "inspect-tree-permissions.sh");

    /** The contents of a directory, or a single entry. */
    record Scope(HostPath path, boolean contents, List<Group> groups) {
        boolean covers(HostPath other) {
            return contents ? other.isIn(path) && !other.equals(path) : other.equals(path);
        }
    }

    /** @param type a letter of {@code find -type} */
    record Group(long count, String type, PathEntry.Owned owned) {
        static Group parse(String line) {
            String[] fields = line.strip().split(" ", -1);
            return new Group(
                    Long.parseLong(fields[0]),
                    fields[1],
                    new PathEntry.Owned(
                            Long.parseLong(fields[3]),
                            Long.parseLong(fields[4]),
                            "",
                            "",
                            Integer.parseInt(fields[2], 8)));
        }
    }

    /** @param follow whether to include the direct target of each link, and the contents of linked directories */
    static TreePermissions read(HostAccess host, HostPath directory, boolean follow, Duration deadline)
            throws Failure, InterruptedException {
        Reader reader = new Reader(host, follow, deadline, new ArrayList<>());
        reader.read(directory, true);
        return new TreePermissions(List.copyOf(reader.scopes()));
    }

    private record Reader(HostAccess host, boolean follow, Duration deadline, List<Scope> scopes) {
        void read(HostPath path, boolean contents) throws Failure, InterruptedException {
            List<String> fields = run(READ, List.of(path.text(), contents ? "1" : "0", follow ? "1" : "0"));
            if (fields.isEmpty()) {
                return;
            }
            scopes.add(new Scope(
                    new HostPath(fields.get(0)),
                    contents,
                    fields.get(1).lines().map(Group::parse).toList()));
            List<String> paths = new ArrayList<>();
            List<Integer> links = IntStream.iterate(2, i -> i < fields.size(), i -> i + 3)
                    .filter(i -> !"NL?".contains(fields.get(i)))
                    .boxed()
                    .toList();
            for (int i : links) {
                String target = (fields.get(i + 2).startsWith("/") ? "" : fields.get(i + 1) + "/") + fields.get(i + 2);
                paths.addAll(List.of(target.substring(0, target.lastIndexOf('/') + 1), target));
            }
            List<String> real = paths.isEmpty() ? paths : run(REAL_PATHS, paths);
            for (int n = 0; n < links.size(); n++) {
                String name = paths.get(2 * n + 1).substring(paths.get(2 * n).length());
                HostPath direct = new HostPath(real.get(2 * n)).leadsTo(name);
                HostPath last = new HostPath(real.get(2 * n + 1));
                if (scopes.stream().noneMatch(scope -> scope.covers(direct))) {
                    read(direct, false);
                }
                if (fields.get(links.get(n)).equals("d")
                        && scopes.stream().noneMatch(scope -> scope.contents() && last.isIn(scope.path()))) {
                    read(last, true);
                }
            }
        }

        private List<String> run(String text, List<String> parameters) throws Failure, InterruptedException {
            Script script = HostQueries.script(text, deadline, parameters).withImpact(Script.Impact.NONE);
            return HostQueries.fields(host.run(script), "cannot list " + parameters.getFirst());
        }
    }

    /** Plans one act for each scope in which permissions change. */
    void plan(PathPlan plan, PathQuery directory, Permissions permissions) throws BlockedException {
        PathState state = plan.state(directory);
        HostPath place = plan.place(directory);
        if (plan.snapshot().mayChangeContents(place)) {
            throw new BlockedException(FileOwnership.unpredictable(place));
        }
        for (Scope scope : scopes) {
            if (scope.path().isRoot()) {
                throw new BlockedException(
                        "the permissions of " + place.text() + " would be applied to /",
                        "correct `path`, or set `follow: false` if a link in it leads there");
            }
            List<String> changes = new ArrayList<>();
            long count = 0;
            for (Group group : scope.groups()) {
                PathEntry.Owned before = group.owned();
                PathEntry.Owned after =
                        plan.resolve(permissions, before, group.type().equals("d"), state);
                boolean chown = !after.ids().equals(before.ids());
                boolean chmod = !group.type().equals("l") && (chown || after.mode() != before.mode());
                if (chown || chmod) {
                    count += group.count();
                    changes.addAll(List.of(
                            group.type(),
                            FileMode.octal(before.mode()),
                            Long.toString(before.uid()),
                            Long.toString(before.gid()),
                            chown ? after.ids() : "",
                            chmod ? PathChangeSteps.octal(after) : ""));
                }
            }
            if (count > 0) {
                change(plan, state, scope, permissions, changes, count);
            }
        }
    }

    private void change(
            PathPlan plan, PathState state, Scope scope, Permissions permissions, List<String> changes, long count) {
        HostPath top = state.place().orElseThrow();
        // Backups are stored above the directory, where a user who owns only the directory cannot write.
        String record = state.above().mayWrite()
                ? top.parent()
                        .in("rappel-modes." + scopes.indexOf(scope) + "." + (top.isRoot() ? "" : top.name()))
                        .text()
                : "";
        List<String> parameters = new ArrayList<>(List.of(scope.path().text(), scope.contents() ? "1" : "0", record));
        parameters.addAll(changes);
        String requested = Stream.of(
                        permissions.mode().map(mode -> "mode " + mode.written()),
                        state.owner().map(owner -> "owner " + owner.user()),
                        state.group().map(group -> "group " + group.group()))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", "));
        String description = requested
                + (scope.contents() ? " for " + count + (count == 1 ? " entry" : " entries") + " in it" : "")
                + (scope.path().equals(top) ? "" : ", through a link in " + top.text());
        String owner =
                state.owner().map(account -> Long.toString(account.uid())).orElse("");
        plan.add(
                Act.quiet(
                                Act.Kind.CHANGE,
                                scope.path().text(),
                                description,
                                PathChangeSteps.run(SET, parameters.toArray(String[]::new)))
                        .withEffects(List.of(
                                new FileEffect.PermissionsSetRecursively(scope.path(), owner),
                                new FileEffect.Modified(scope.path())))
                        .withDetails(Map.of("permissions", requested, "recursive", Boolean.toString(scope.contents()))),
                record.isEmpty()
                        ? new Undo.Impossible("the old permissions cannot be recorded in "
                                + top.parent().text())
                        : undo(scope, record, parameters));
    }

    private static Undo undo(Scope scope, String record, List<String> parameters) {
        String subject = scope.contents()
                ? PathUndo.treeSubject(scope.path())
                : scope.path().text();
        String[] inspected =
                Stream.concat(Stream.of(subject, record), parameters.stream()).toArray(String[]::new);
        return new Undo.Steps(
                List.of(PathChangeSteps.run(RESTORE, record), PathUndo.inspection(INSPECT, inspected)),
                List.of(),
                List.of(BackupScripts.tidy(new HostPath(record), false)));
    }
}
