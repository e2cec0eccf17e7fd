package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.format.config.ConfigTranslation;
import dev.rappel.modules.etcd.format.config.ConfigTranslation.FileChange;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes and restores the configuration files of a member. */
public final class ConfigFileInstaller {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String NEW_MODE = "644";
    private static final String NEW_OWNER = "root:root";
    private static final Pattern SECRET =
            Pattern.compile("discovery-password|ETCD_DISCOVERY_PASSWORD|ETCDCTL_(PASSWORD|USER)");

    private ConfigFileInstaller() {}

    /**
     * Describes the option rewrites in one file. Rewrites that belong to no changed file are listed under the last
     * changed file.
     */
    private static String describeRewrites(ConfigTranslation translation, FileChange file) {
        Set<String> paths = translation.files().stream().map(FileChange::path).collect(Collectors.toSet());
        boolean last = translation.files().getLast().equals(file);
        return translation.rewrites().stream()
                .filter(r -> r.path().equals(file.path()) || (last && !paths.contains(r.path())))
                .map(ConfigTranslation.Rewrite::toString)
                .collect(Collectors.joining(";\n"));
    }

    /**
     * Returns an act in which etcd validates the options before any file is changed.
     *
     * @param binary the binary or staging directory, passed to {@code oracle.sh}
     */
    public static Act check(String version, String binary, ConfigTranslation translation) {
        return Act.quiet(
                Act.Kind.CHECK,
                "etcd " + version,
                "accepts the new options",
                MemberScripts.run(
                        "oracle.sh",
                        TIMEOUT,
                        Stream.concat(Stream.of(binary), translation.flags().stream())
                                .toArray(String[]::new)));
    }

    /**
     * Returns the act that writes a file.
     *
     * @param first steps to run before the write
     */
    public static Act write(Member member, ConfigTranslation translation, FileChange file, List<Step> first) {
        Optional<MemberFile> old = found(member, file.path());
        List<Step> steps = new ArrayList<>();
        if (old.isEmpty()) {
            String directory = file.path().substring(0, file.path().lastIndexOf('/'));
            steps.add(MemberScripts.run("folder.sh", TIMEOUT, directory));
        }
        steps.addAll(beforeChange(member, file.path()));
        steps.addAll(first);
        steps.add(put(file.path(), file.after(), old));
        steps.add(settle(file.path(), old.isEmpty()));
        return new Act(
                        old.isPresent() ? Act.Kind.CHANGE : Act.Kind.CREATE,
                        file.path(),
                        (old.isPresent() ? "" : "new, 0" + NEW_MODE + ", " + NEW_OWNER + ";\n")
                                + describeRewrites(translation, file),
                        Optional.of(new Act.Difference(text(file.before()), text(file.after()))),
                        false,
                        steps)
                .withEffects(hiddenContent(old));
    }

    /**
     * Limits the diff of a member's file to the lines that change, which the operator must review. Only a unit is known
     * to be in a directory that all users may enter.
     */
    public static List<HiddenContent> hiddenContent(Optional<MemberFile> old) {
        boolean isPublic = old.isEmpty()
                || (old.get().role() == MemberFile.Role.UNIT
                        && !HiddenContent.isPrivate(Integer.parseInt(old.get().mode(), 8)));
        return isPublic ? List.of() : List.of(HiddenContent.CONTEXT);
    }

    /** Only a new file gets the policy's SELinux label. An existing one may be readable only with the label that it has. */
    private static Step settle(String path, boolean isNew) {
        return isNew
                ? MemberScripts.run("settle.sh", TIMEOUT, path)
                : ScriptFactory.step("systemctl daemon-reload", TIMEOUT, path);
    }

    /** Returns the steps that must precede any change of a file, for its start and for its rollback. */
    public static List<Step> beforeChange(Member member, String path) {
        List<Step> steps = new ArrayList<>(member.supervisor().beforeEdit(member));
        found(member, path)
                .flatMap(ConfigFileInstaller::secretBackup)
                .ifPresent(backup -> steps.add(MemberScripts.run("keep.sh", TIMEOUT, path, backup)));
        return steps;
    }

    /** Returns where a file with a password is backed up during the run, because the journal cannot hold its text. */
    private static Optional<String> secretBackup(MemberFile old) {
        int name = old.path().lastIndexOf('/') + 1;
        return SECRET.matcher(old.text()).find()
                ? Optional.of("%s.%s.%.8s.rappel-before"
                        .formatted(
                                old.path().substring(0, name),
                                old.path().substring(name),
                                FileRevert.digest(old.text())))
                : Optional.empty();
    }

    /** Runs an act created by this class. */
    public static Value.MapValue act(HostAccess host, Act act) throws Failure, InterruptedException {
        String what = act.kind() == Act.Kind.CHECK
                ? act.subject() + " rejects the new options"
                : act.subject() + " was not changed";
        MemberScripts.all(host, what, act.steps());
        return ModuleCall.nothing();
    }

    public static Optional<MemberFile> found(Member member, String path) {
        return member.files().stream().filter(t -> t.path().equals(path)).findFirst();
    }

    public static Step put(String path, String text, Optional<MemberFile> old) {
        return new Step.Put(new Upload(
                FileContent.Inline.of(text(text)),
                path,
                old.map(MemberFile::mode).orElse(NEW_MODE),
                Optional.of(old.map(MemberFile::owner).orElse(NEW_OWNER))));
    }

    /** Wraps a string as a value, marked secret if it contains a password. */
    public static Value text(String text) {
        Value open = new Value.Text(text);
        return SECRET.matcher(text).find() ? new Value.Secret(open) : open;
    }

    public static Member promised(Member member, ConfigTranslation translation) {
        List<MemberFile> texts = new ArrayList<>(member.files());
        for (FileChange file : translation.files()) {
            Optional<MemberFile> old = found(member, file.path());
            MemberFile now = new MemberFile(
                    old.map(MemberFile::role).orElse(MemberFile.Role.UNIT),
                    file.path(),
                    file.after(),
                    old.map(MemberFile::mode).orElse(NEW_MODE),
                    old.map(MemberFile::owner).orElse(NEW_OWNER),
                    member.host().clock());
            if (old.isPresent()) {
                texts.set(texts.indexOf(old.get()), now);
            } else {
                texts.add(now);
            }
        }
        return member.withFiles(texts);
    }

    /** Returns the steps that restore the files changed by these acts. */
    public static Undo.Steps undo(Member before, List<Act> acts) {
        List<Step> steps = new ArrayList<>();
        List<Step> tidy = new ArrayList<>();
        for (Act act : acts.reversed()) {
            if (act.difference().isEmpty()) {
                continue;
            }
            String path = act.subject();
            String after = act.kind() == Act.Kind.REMOVE
                    ? FileRevert.ABSENT
                    : FileContent.Inline.of(act.difference().get().after()).sha256();
            Optional<MemberFile> old = found(before, path);
            if (old.isEmpty()) {
                FileRevert revert = new FileRevert(path, FileRevert.ABSENT, after, "");
                steps.add(revert.preserving(MemberScripts.run("gone.sh", TIMEOUT, path)));
                steps.add(revert.inspection());
            } else {
                Undo.Steps restore = restore(before, old.get(), after);
                steps.addAll(restore.steps());
                tidy.addAll(restore.tidy());
                String changed = BigDecimal.valueOf(old.get().changed()).toPlainString();
                steps.add(MemberScripts.run("since.sh", TIMEOUT, path, changed));
                steps.add(settle(path, act.kind() == Act.Kind.REMOVE));
            }
        }
        return new Undo.Steps(steps, List.of(), tidy);
    }

    /**
     * Returns the steps that restore the text of a file.
     *
     * @param after the digest of the text that the change writes
     */
    public static Undo.Steps restore(Member before, MemberFile old, String after) {
        Optional<String> backup = secretBackup(old);
        FileRevert revert = new FileRevert(old.path(), FileRevert.digest(old.text()), after, backup.orElse(""));
        List<Step> steps = new ArrayList<>(before.supervisor().beforeEdit(before));
        if (backup.isPresent()) {
            steps.add(revert.preserving(MemberScripts.run("restore-copy.sh", TIMEOUT, old.path(), backup.get())));
        } else {
            steps.add(revert.preserve());
            steps.add(put(old.path(), old.text(), Optional.of(old)));
        }
        steps.add(
                old.role() == MemberFile.Role.MANIFEST
                        ? revert.manifestInspection(before.pod().orElseThrow().manifest())
                        : revert.inspection());
        return new Undo.Steps(
                steps,
                List.of(),
                backup
                        .map(path ->
                                ScriptFactory.step(ShellResource.DURABLE + "rm -f -- \"$1\" && flush \"$1\"", path))
                        .stream()
                        .toList());
    }
}
