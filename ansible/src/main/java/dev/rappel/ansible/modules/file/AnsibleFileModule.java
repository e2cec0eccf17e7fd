package dev.rappel.ansible.modules.file;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DelegatedCalls;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.ansible.FileAttributes;
import dev.rappel.modules.file.ansible.PathPlan;
import dev.rappel.modules.file.ansible.PathSnapshot;
import dev.rappel.modules.file.ansible.Permissions;
import dev.rappel.modules.file.ansible.WriteOptions;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.PathUndo;
import dev.rappel.modules.file.path.UploadedContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Ansible's {@code file}. */
public final class AnsibleFileModule extends PathModule<AnsibleFileArguments, AnsibleFileModule.Target>
        implements Remover<AnsibleFileArguments, PathModule.State<AnsibleFileModule.Target>> {
    public static final ModuleSpec<AnsibleFileArguments> SPEC = ModuleSpec.of(
            "ansible.builtin.file",
            AnsibleFileArguments.class,
            "Creates or removes a file, directory or link, and sets its permissions.",
            """
            - file: {path: /srv/app, state: directory, mode: u=rwX}
            """);

    private static final String DETAILS = ScriptFactory.text(AnsibleFileModule.class, "file-details.sh");
    private static final String HARD_LINK = ScriptFactory.text(AnsibleFileModule.class, "hard-link.sh");

    /**
     * @param self queries the path without following a link
     * @param subject queries what the permissions apply to; with {@code src}, the link's target
     */
    record Target(ExpandedPath path, Optional<String> src, PathQuery self, PathQuery subject, TreePermissions tree) {}

    @Override
    public ModuleSpec<AnsibleFileArguments> spec() {
        return SPEC;
    }

    @Override
    FileAttributes attributes(AnsibleFileArguments args) {
        return args.attributes();
    }

    @Override
    public ObservationMethod<State<Target>> observe(ModuleCall<AnsibleFileArguments> call) {
        AnsibleFileArguments args = call.args();
        List<String> written = new ArrayList<>(List.of(args.path()));
        args.src().ifPresent(src -> {
            String directory = args.path().substring(0, args.path().lastIndexOf('/') + 1);
            boolean besideLink = !args.is(AnsibleFileArguments.State.HARD) && "/~$".indexOf(src.charAt(0)) < 0;
            if (src.contains("$")) {
                written.add(src);
            }
            written.add(besideLink ? directory + src : src);
        });
        return observePaths(call, written, paths -> {
            HostPath path = paths.getFirst().location();
            if (!args.recurse()) {
                return observe(args, paths, TreePermissions.EMPTY);
            }
            return new ObservationMethod.Direct<>(host -> DelegatedCalls.observe(
                    host,
                    observe(
                            args,
                            paths,
                            TreePermissions.read(
                                    host, path, args.follow(), args.attributes().deadline()))));
        });
    }

    private static ObservationMethod<State<Target>> observe(
            AnsibleFileArguments args, List<ExpandedPath> paths, TreePermissions tree) {
        ExpandedPath path = paths.getFirst();
        HostPath other = paths.getLast().location();
        boolean absent = args.is(AnsibleFileArguments.State.ABSENT);
        PathQuery self = absent
                ? new PathQuery(path.location(), false, Optional.empty(), FileOwnership.ANY, true)
                : args.attributes().query(path.location(), false, Optional.empty());
        boolean follow = args.follow() || args.src().isPresent() || path.endsWithSlash();
        Target target = new Target(
                path,
                args.src()
                        .map(src -> src.contains("$") || src.startsWith("~")
                                ? paths.get(1).text()
                                : src),
                self,
                absent ? self : args.attributes().query(other, follow, Optional.empty()),
                tree);
        List<String> parameters =
                new ArrayList<>(List.of(path.location().text(), args.src().isPresent() ? other.text() : ""));
        parameters.addAll(args.times().queryParameters(args.is(AnsibleFileArguments.State.TOUCH)));
        return new PathSnapshot.Request(List.of(self, target.subject()), args.recurse(), DETAILS, parameters)
                .observe(args.attributes().deadline(), snapshot -> new State<>(target, snapshot));
    }

    @Override
    public List<String> removals(ModuleCall<AnsibleFileArguments> call) {
        AnsibleFileArguments args = call.args();
        if (args.is(AnsibleFileArguments.State.ABSENT)) {
            return List.of(args.path());
        }
        return args.force() && args.src().isPresent() ? List.of(args.path() + " (replaced by a link)") : List.of();
    }

    @Override
    void plan(PathPlan plan, Target target, ModuleCall<AnsibleFileArguments> call) throws BlockedException {
        AnsibleFileArguments args = call.args();
        PathEntry entry = plan.state(target.self()).at();
        AnsibleFileArguments.State kind = args.state().orElse(impliedState(entry, args.recurse()));
        if (target.src().isPresent() && args.state().isEmpty() && kind != AnsibleFileArguments.State.LINK) {
            throw new BlockedException(
                    "`src` is set, but " + target.path().text() + " is not a link", "add `state: link`");
        }
        Optional<PathQuery> subject = switch (kind) {
            case ABSENT -> remove(plan, target, entry);
            case FILE -> requireFile(plan, target);
            case TOUCH -> touch(plan, target, args);
            case LINK -> link(plan, target, args);
            case HARD -> hardLink(plan, target, args);
            case DIRECTORY -> {
                plan.ensureDirectory(target.subject(), args.attributes().permissions());
                yield Optional.of(target.subject());
            }
        };
        if (subject.isPresent() && kind != AnsibleFileArguments.State.DIRECTORY) {
            var _ = plan.setPermissions(subject.get(), args.attributes().permissions());
        }
        if (subject.isPresent()) {
            boolean current = call.done().isPresent()
                    || plan.snapshot().state(subject.get()).at() instanceof PathEntry.Absent;
            args.times().plan(plan, subject.get(), kind == AnsibleFileArguments.State.TOUCH, current);
        }
        describe(plan, target, kind, entry);
        // A running service may add entries at any time, so a finished change is not verified.
        if (args.recurse() && call.done().isEmpty() && !(entry instanceof PathEntry.Absent)) {
            target.tree().plan(plan, target.subject(), args.attributes().permissions());
        }
    }

    private static AnsibleFileArguments.State impliedState(PathEntry entry, boolean recurse) {
        if (recurse || entry instanceof PathEntry.Directory) {
            return AnsibleFileArguments.State.DIRECTORY;
        }
        return entry instanceof PathEntry.Link ? AnsibleFileArguments.State.LINK : AnsibleFileArguments.State.FILE;
    }

    private static void describe(PathPlan plan, Target target, AnsibleFileArguments.State kind, PathEntry before)
            throws BlockedException {
        String text = target.path().text();
        switch (kind) {
            case FILE, DIRECTORY, ABSENT -> {
                boolean followed = before instanceof PathEntry.Link
                        && target.subject().follow()
                        && !target.path().endsWithSlash();
                plan.result()
                        .put("path", followed ? plan.place(target.subject()).text() : text);
                plan.describe(target.subject());
            }
            case TOUCH, LINK, HARD -> {
                plan.result().put("dest", text);
                plan.describe(target.self());
                target.src()
                        .or(() -> before instanceof PathEntry.Link link ? Optional.of(link.target()) : Optional.empty())
                        .ifPresent(src -> plan.result().put("src", src));
                if (kind == AnsibleFileArguments.State.HARD) {
                    plan.result().put("state", "hard");
                }
            }
        }
    }

    private static Optional<PathQuery> remove(PathPlan plan, Target target, PathEntry entry) throws BlockedException {
        if (entry instanceof PathEntry.Absent) {
            return Optional.empty();
        }
        if (target.path().endsWithSlash() && !(entry instanceof PathEntry.Directory)) {
            throw new BlockedException(
                    target.path().text() + " ends with a slash but is " + entry.noun(), "remove the slash from `path`");
        }
        plan.remove(target.self());
        return Optional.empty();
    }

    private static Optional<PathQuery> requireFile(PathPlan plan, Target target) throws BlockedException {
        PathEntry entry = plan.state(target.subject()).at();
        if (entry instanceof PathEntry.RegularFile || entry instanceof PathEntry.Other) {
            return Optional.of(target.subject());
        }
        plan.result().put("path", target.path().text());
        plan.describe(target.subject());
        throw new BlockedException(
                        "file (%s) is %s, cannot continue"
                                .formatted(
                                        target.path().text(),
                                        entry instanceof PathEntry.Absent ? "absent" : entry.noun()),
                        "correct `path` or `state`, or create the file in an earlier task")
                .returning(plan.result().fields());
    }

    private static Optional<PathQuery> touch(PathPlan plan, Target target, AnsibleFileArguments args)
            throws BlockedException {
        PathState state = plan.state(target.self());
        if (state.at() instanceof PathEntry.Absent) {
            Permissions permissions = args.attributes().permissions();
            PathEntry.Owned owned =
                    plan.resolve(permissions, plan.createdInPlace(target.self(), permissions, false), false, state);
            plan.write(target.self(), UploadedContent.of(new Value.Text("")), owned, WriteOptions.NONE, "");
        } else if (args.follow() && plan.state(target.subject()).at() instanceof PathEntry.Link link) {
            throw new BlockedException(
                    target.path().text() + " is a link to the missing " + link.target(), "touch the target instead");
        }
        return Optional.of(target.subject());
    }

    private static Optional<PathQuery> link(PathPlan plan, Target target, AnsibleFileArguments args)
            throws BlockedException {
        String path = target.path().text();
        PathEntry entry = plan.state(target.self()).at();
        PathEntry pointee = plan.state(target.subject()).at();
        boolean dangling = pointee instanceof PathEntry.Absent || pointee instanceof PathEntry.Link;
        if (target.src().isEmpty()) {
            if (!(entry instanceof PathEntry.Link)) {
                throw new BlockedException(path + " is not a link", "set `src` to create it");
            }
        } else {
            if (dangling && !args.force()) {
                throw new BlockedException(
                        "the link's target does not exist: "
                                + target.subject().path().text(),
                        "create it first, or set `force: true`");
            }
            if (!(entry instanceof PathEntry.Absent || entry instanceof PathEntry.Link)) {
                requireReplaceable(plan, target, args, entry);
                if (!(entry instanceof PathEntry.RegularFile)) {
                    plan.remove(target.self());
                }
            }
            plan.link(target.self(), target.src().get(), args.follow() ? Permissions.DEFAULT : Permissions.OWNER);
        }
        return args.follow() ? Optional.of(target.subject()).filter(_ -> !dangling) : Optional.of(target.self());
    }

    private static void requireReplaceable(PathPlan plan, Target target, AnsibleFileArguments args, PathEntry entry)
            throws BlockedException {
        String path = target.path().text();
        if (!args.force()) {
            // Roles test for Ansible's wording.
            throw new BlockedException(
                    "refusing to convert from " + (entry instanceof PathEntry.Directory ? "directory" : "file") + " to "
                            + (args.is(AnsibleFileArguments.State.HARD) ? "hard link" : "symlink") + " for " + path,
                    "set `force: true`");
        }
        if (entry instanceof PathEntry.Directory) {
            if (plan.snapshot().isTouched(plan.place(target.self()))) {
                throw new BlockedException(
                        FileOwnership.unpredictable(target.self().path()));
            }
            if (plan.snapshot().value("empty").isEmpty() || args.is(AnsibleFileArguments.State.HARD)) {
                throw new BlockedException(
                        "refusing to replace the directory " + path + " with a link", "remove it in an earlier task");
            }
        }
    }

    private static Optional<PathQuery> hardLink(PathPlan plan, Target target, AnsibleFileArguments args)
            throws BlockedException {
        HostPath path = target.self().path();
        String source = target.subject().path().text();
        if (!(plan.state(target.subject()).at() instanceof PathEntry.RegularFile file)) {
            throw new BlockedException(source + " is not a regular file", "correct `src`, or create it first");
        }
        PathEntry entry = plan.state(target.self()).at();
        if (!(entry instanceof PathEntry.Absent)) {
            if (plan.snapshot().isTouched(plan.place(target.subject()))
                    || plan.snapshot().isTouched(plan.place(target.self()))) {
                throw new BlockedException(FileOwnership.unpredictable(path));
            }
            if (entry instanceof PathEntry.RegularFile
                    && plan.snapshot().value("same").isPresent()) {
                return Optional.of(target.self());
            }
            requireReplaceable(plan, target, args, entry);
            plan.remove(target.self());
        }
        PathState state = plan.state(target.self());
        if (!state.hasParentDirectory()) {
            throw new BlockedException("no such directory: " + path.parent().text(), "create it first");
        }
        plan.add(
                state.placed(Act.quiet(
                                Act.Kind.CREATE,
                                path.text(),
                                "hard link to " + source,
                                PathChangeSteps.run(HARD_LINK, source, path.text()))
                        .withEffects(List.of(new FileEffect.Written(path, file)))),
                PathUndo.of(
                        plan.place(target.self()),
                        PathUndo.Original.ABSENT,
                        PathUndo.Written.hardLinkTo(target.subject().path()),
                        false));
        return Optional.of(target.self());
    }
}
