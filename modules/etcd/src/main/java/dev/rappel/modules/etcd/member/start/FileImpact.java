package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Step;
import dev.rappel.modules.etcd.format.config.ReferencedFiles;
import dev.rappel.modules.etcd.member.discovery.Artifact;
import dev.rappel.modules.etcd.member.discovery.EtcdProcess;
import dev.rappel.modules.etcd.member.discovery.MemberFile;
import dev.rappel.modules.file.path.FileEffect;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files of a start that an act on a path affects. An act on a directory affects all that is in it. */
record FileImpact(Act act, MemberStart start) {
    /** Whether the act changes something that the member reads only when it starts, unlike its own certificates. */
    boolean needsRestart() {
        ReferencedFiles referenced = new ReferencedFiles(start.config(), "/");
        return !changesOnlyPermissions(act)
                && (onBinary()
                        || onOptions()
                        || overlaps(Stream.concat(referenced.trust().stream(), referenced.tokenKeys().stream())));
    }

    /** An empty directory is no content either. */
    static boolean changesOnlyPermissions(Act act) {
        List<FileEffect> effects = act.effects(FileEffect.class).toList();
        return !effects.isEmpty()
                && act.difference().isEmpty()
                && act.steps().stream().noneMatch(Step.Put.class::isInstance)
                && effects.stream()
                        .allMatch(effect -> effect instanceof FileEffect.PermissionsSet
                                || effect instanceof FileEffect.PermissionsSetRecursively
                                || effect instanceof FileEffect.DirectoryCreated);
    }

    boolean onData() {
        return overlaps(Stream.concat(
                start.previousData().stream(),
                start.directories().stream().flatMap(next -> Stream.of(next.data(), next.wal()))));
    }

    boolean onReferencedFile() {
        ReferencedFiles referenced = new ReferencedFiles(start.config(), "/");
        return overlaps(Stream.of(
                        referenced.identity(),
                        referenced.trust(),
                        referenced.tokenKeys(),
                        referenced.logs(),
                        TlsFiles.paths(start),
                        start.config().configFile().stream().toList())
                .flatMap(List::stream));
    }

    boolean onBinary() {
        return overlaps(Stream.of(
                        Optional.of(start.config().executable()),
                        start.member().etcd().map(Artifact::location),
                        start.member().process().map(EtcdProcess::exe))
                .flatMap(Optional::stream));
    }

    boolean onOptions() {
        String unit = Pattern.quote(start.member().unit().replaceFirst("(@.*)?\\.service$", ""));
        return overlaps(start.member().files().stream()
                        .filter(text -> text.role() != MemberFile.Role.TRUSTED)
                        .map(MemberFile::path))
                || overlaps(start.environmentFiles().stream())
                || overlaps(start.config().configFile().stream())
                || act.subject().matches(".*/systemd/system/" + unit + "(@.*)?\\.service(\\.d/.+\\.conf)?");
    }

    boolean onMounts() {
        return act.subject().equals("/etc/fstab") || act.subject().endsWith(".mount");
    }

    private boolean overlaps(Stream<String> paths) {
        return paths.filter(path -> path.startsWith("/"))
                .map(Path::of)
                .anyMatch(path -> Stream.of(act.subject(), act.place())
                        .map(Path::of)
                        .anyMatch(own -> own.startsWith(path) || path.startsWith(own)));
    }
}
