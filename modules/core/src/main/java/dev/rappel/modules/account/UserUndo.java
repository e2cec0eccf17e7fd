package dev.rappel.modules.account;

import dev.rappel.engine.host.BackupIndex;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.BackupScripts;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PathUndo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The undo of a change to a user.
 *
 * <ul>
 *   <li>A new user, with a new home directory and key, is deleted once the processes that later tasks started as that user
 *       have stopped. A home directory that has been written to stays, and so does a user who still owns files.
 *   <li>A changed user gets back the attributes that the change has altered, and keeps all others as they are by then.
 *   <li>A removed user is recreated.
 * </ul>
 */
record UserUndo(UserModule.User before, UserArguments args, List<Act> acts) {
    private static final String REMOVE_HOME =
            BackupScripts.REPORT + ScriptFactory.text(UserUndo.class, "remove-home.sh");
    private static final String INSPECT = BackupScripts.REPORT + ScriptFactory.text(UserUndo.class, "inspect-user.sh");
    private static final String ATTRIBUTES = ShellResource.compact(UserUndo.class, "user-attributes.sh");
    private static final String RESTORE_ATTRIBUTES =
            ATTRIBUTES + ShellResource.compact(UserUndo.class, "restore-attributes.sh");
    private static final String INSPECT_ATTRIBUTES = BackupScripts.INSPECTION_FUNCTIONS
            + ATTRIBUTES
            + ShellResource.compact(UserUndo.class, "inspect-attributes.sh");
    private static final String ANY = "*";

    /** The shell functions {@code report} and {@code owns_files}. */
    static final String OWNERSHIP = BackupScripts.REPORT + ShellResource.compact(UserUndo.class, "owns-files.sh");

    private static final String DELETE = OWNERSHIP + ShellResource.compact(UserUndo.class, "delete-user.sh");

    /** Retains the saved password hash of the user $1 if the operator wants that, and otherwise deletes it. */
    private static final String TIDY = BackupIndex.FUNCTIONS + """
        kept=/var/lib/rappel/account/$1.${rappel_change:-0}
        [ -z "${rappel_undo_secrets-}" ] || [ ! -f "$kept" ] || ! retain "$kept" || exit 0
        rm -f "$kept"
        rmdir "${kept%/*}" /var/lib/rappel 2>/dev/null
        flush "$kept"
        """;

    Undo undo() {
        List<Undo.Steps> files = new ArrayList<>();
        operation("home").ifPresent(parameters -> files.add(removeHome(parameters)));
        operation("key").ifPresent(parameters -> files.addAll(removeKey(path(parameters.getFirst()))));
        Undo.Steps removals = PathUndo.combine(files);
        List<Step> steps = new ArrayList<>();
        List<Step> then = new ArrayList<>();
        removals.steps().forEach(step -> (UndoInspection.isInspection(step) ? steps : then).add(step));
        if (before.entry().isEmpty()) {
            steps.add(inspection());
            then.add(PathChangeSteps.run(
                    DELETE, args.name(), before.namesakeGid().orElse("")));
        } else if (args.state() == GroupArguments.State.ABSENT) {
            steps.addAll(List.of(recreate(before.entry().get()), inspection()));
        } else {
            steps.addAll(restoreAttributes());
        }
        List<Step> tidy = new ArrayList<>(removals.tidy());
        tidy.add(PathChangeSteps.run(TIDY, args.name(), savesShadow() ? UndoInspection.SECRET : ""));
        return new Undo.Steps(steps, then, tidy);
    }

    /** Returns the parameters of an operation of {@code user.sh}, if one of the acts runs it. */
    private Optional<List<String>> operation(String name) {
        return acts.stream()
                .flatMap(act -> act.steps().stream())
                .flatMap(step -> step instanceof Step.Run(Script script) ? Stream.of(script.parameters()) : Stream.of())
                .filter(parameters -> parameters.getFirst().equals(new Value.Text(name)))
                .map(parameters -> parameters.stream()
                        .skip(2)
                        .map(value -> value instanceof Value.Text(String text) ? text : "")
                        .toList())
                .findFirst();
    }

    private static HostPath path(String text) {
        return new HostPath("/").leadsTo(text);
    }

    private static Undo.Steps removeHome(List<String> parameters) {
        HostPath home = path(parameters.getFirst());
        String subject = PathUndo.treeSubject(home);
        String skeleton = parameters.size() < 2 || parameters.get(1).isEmpty() ? "/etc/skel" : parameters.get(1);
        return new Undo.Steps(List.of(
                PathChangeSteps.run(REMOVE_HOME, home.text(), subject, skeleton), PathUndo.inspectNew(subject)));
    }

    private List<Undo.Steps> removeKey(HostPath key) {
        List<Undo.Steps> parts = new ArrayList<>();
        if (!before.sshDirectory()) {
            parts.add(PathUndo.ofDirectories(List.of(key.parent())));
        }
        for (HostPath file : List.of(key, path(key.text() + ".pub"))) {
            parts.add(PathUndo.of(file, PathUndo.Original.ABSENT, PathUndo.Written.NOTED, false));
        }
        return parts;
    }

    private List<Step> restoreAttributes() {
        String[] parameters = Stream.concat(
                        Stream.of(args.name(), savesShadow() ? "shadow" : ""),
                        acts.stream()
                                .flatMap(act -> act.effects(AttributeChange.class))
                                .flatMap(change -> Stream.of(change.name(), change.before(), change.after())))
                .toArray(String[]::new);
        List<Step> steps = new ArrayList<>();
        if (parameters.length > 2) {
            steps.add(PathChangeSteps.run(RESTORE_ATTRIBUTES, parameters));
        }
        if (savesShadow()) {
            steps.add(UserModule.step(args, "password-back"));
        }
        if (!steps.isEmpty()) {
            steps.add(PathUndo.inspection(INSPECT_ATTRIBUTES, parameters));
        }
        return steps;
    }

    private Step recreate(UserModule.Entry entry) {
        return UserModule.step(
                args,
                "back",
                entry.gid(),
                entry.group(),
                "-u",
                Long.toString(entry.uid()),
                "-c",
                entry.comment(),
                "-d",
                entry.home(),
                "-s",
                entry.shell(),
                "-G",
                String.join(",", before.groups()));
    }

    private boolean savesShadow() {
        return before.entry().isPresent()
                && Stream.of("password", "remove")
                        .anyMatch(name -> operation(name).isPresent());
    }

    /** Returns the inspection of a user that the change creates or removes. */
    private Step inspection() {
        Optional<UserModule.Entry> old = before.entry();

        String written = String.join(
                ":",
                args.uid().map(String::valueOf).orElse(ANY),
                ANY,
                args.comment().orElse(ANY),
                args.home().orElse(ANY),
                args.shell().orElse(ANY));
        return PathUndo.inspection(
                INSPECT,
                args.name(),
                savesShadow() ? "shadow" : "",
                old.map(e -> String.join(":", "" + e.uid(), e.gid(), e.comment(), e.home(), e.shell()))
                        .orElse(""),
                String.join(",", before.groups()),
                args.state() == GroupArguments.State.ABSENT ? "" : written);
    }
}
