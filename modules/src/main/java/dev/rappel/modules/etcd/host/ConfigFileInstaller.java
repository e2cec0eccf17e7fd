package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.config.ConfigTranslation;
import dev.rappel.modules.etcd.config.ConfigTranslation.FileChange;
import dev.rappel.modules.etcd.host.DiscoveredMember.FoundText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the files of a member's configuration, and puts them back. */
public final class ConfigFileInstaller {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String NEW_MODE = "644";
    private static final String NEW_OWNER = "root:root";
    private static final Pattern SECRET =
            Pattern.compile("discovery-password|ETCD_DISCOVERY_PASSWORD|ETCDCTL_(PASSWORD|USER)");

    private ConfigFileInstaller() {}

    /** The rewrites of this file; those that are only added stand where they are added. */
    private static String described(ConfigTranslation done, FileChange file) {
        Set<String> paths = done.files().stream().map(FileChange::path).collect(Collectors.toSet());
        boolean last = done.files().getLast().equals(file);
        return done.rewrites().stream()
                .filter(r -> r.path().equals(file.path()) || (last && !paths.contains(r.path())))
                .map(ConfigTranslation.Rewrite::toString)
                .collect(Collectors.joining(";\n"));
    }

    /**
     * The program reads the options before any file is touched.
     *
     * @param program as {@code oracle.sh} has it
     */
    static Act check(String version, String program, ConfigTranslation done) {
        return Act.quiet(
                Act.Kind.CHECK,
                "etcd " + version,
                "takes the new options",
                MemberScripts.run(
                        "oracle.sh",
                        DEADLINE,
                        Stream.concat(Stream.of(program), done.flags().stream())
                                .toArray(String[]::new)));
    }

    /**
     * Writes a file.
     *
     * @param first steps that come before
     */
    static Act write(
            DiscoveredMember member, ConfigTranslation done, FileChange file, List<Step> first) {
        Optional<FoundText> old = found(member, file.path());
        List<Step> steps = new ArrayList<>();
        if (old.isEmpty()) {
            String folder = file.path().substring(0, file.path().lastIndexOf('/'));
            steps.add(MemberScripts.run("folder.sh", DEADLINE, folder));
        }
        steps.addAll(member.supervisor().beforeEdit(member));
        steps.addAll(first);
        steps.add(put(file.path(), file.after(), old));
        steps.add(MemberScripts.run("settle.sh", DEADLINE, file.path()));
        return new Act(
                old.isPresent() ? Act.Kind.CHANGE : Act.Kind.CREATE,
                file.path(),
                (old.isPresent() ? "" : "new, 0" + NEW_MODE + ", " + NEW_OWNER + ";\n")
                        + described(done, file),
                Optional.of(new Act.Difference(text(file.before()), text(file.after()))),
                false,
                steps);
    }

    /** Does one of these acts. */
    static Value.Fields act(HostAccess host, Act act) throws Failure, InterruptedException {
        String what =
                act.kind() == Act.Kind.CHECK
                        ? act.subject() + " rejects the new options"
                        : act.subject() + " was not changed";
        MemberScripts.all(host, what, act.steps());
        return ModuleCall.nothing();
    }

    static Optional<FoundText> found(DiscoveredMember member, String path) {
        return member.texts().stream().filter(t -> t.path().equals(path)).findFirst();
    }

    static Step put(String path, String text, Optional<FoundText> old) {
        return new Step.Put(
                new Upload(
                        FileContent.Inline.of(text(text)),
                        path,
                        old.map(FoundText::mode).orElse(NEW_MODE),
                        Optional.of(old.map(FoundText::owner).orElse(NEW_OWNER))));
    }

    /** A text as a value, as a secret where a password is in it. */
    public static Value text(String text) {
        Value open = new Value.Text(text);
        return SECRET.matcher(text).find() ? new Value.Secret(open) : open;
    }

    static DiscoveredMember promised(DiscoveredMember member, ConfigTranslation done) {
        List<FoundText> texts = new ArrayList<>(member.texts());
        for (FileChange file : done.files()) {
            Optional<FoundText> old = found(member, file.path());
            FoundText now =
                    new FoundText(
                            old.map(FoundText::role).orElse(DiscoveredMember.Role.UNIT),
                            file.path(),
                            file.after(),
                            old.map(FoundText::mode).orElse(NEW_MODE),
                            old.map(FoundText::owner).orElse(NEW_OWNER),
                            member.clock());
            if (old.isPresent()) {
                texts.set(texts.indexOf(old.get()), now);
            } else {
                texts.add(now);
            }
        }
        return member.withTexts(texts);
    }

    /** Puts back what stood in the files before these acts. */
    static Undo undo(DiscoveredMember before, List<Act> acts) {
        List<Step> steps = new ArrayList<>();
        for (Act act : acts.reversed()) {
            if (act.difference().isEmpty()) {
                continue;
            }
            String path = act.subject();
            Optional<FoundText> old = found(before, path);
            if (old.isEmpty()) {
                steps.add(MemberScripts.run("gone.sh", DEADLINE, path));
            } else {
                steps.addAll(before.supervisor().beforeEdit(before));
                steps.add(put(path, old.get().text(), old));
                String changed = BigDecimal.valueOf(old.get().changed()).toPlainString();
                steps.add(MemberScripts.run("since.sh", DEADLINE, path, changed));
                steps.add(MemberScripts.run("settle.sh", DEADLINE, path));
            }
        }
        return new Undo.Steps(steps);
    }
}
