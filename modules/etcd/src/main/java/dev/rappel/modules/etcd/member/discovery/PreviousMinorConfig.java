package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.Sha256;
import dev.rappel.modules.etcd.format.config.ConfigTranslation;
import dev.rappel.modules.etcd.format.config.ContainerDefinition;
import dev.rappel.modules.etcd.format.config.ImageEdit;
import dev.rappel.modules.etcd.format.config.ParsedPodManifest;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Restores the configuration that a member had under a previous minor version. Translating down and
 * up again loses options that the older version lacks, so the original files are restored instead,
 * unless one has been edited since, or its backup is lost.
 *
 * @param files the files that still need restoring
 */
public record PreviousMinorConfig(List<TranslatedFile> files) {
    public PreviousMinorConfig {
        files = List.copyOf(files);
    }

    /**
     * Returns the configuration to restore; empty if it was never translated from {@code to} to {@code from}, or has
     * been edited since. Backups made in the opposite direction are ignored. For example, a backup from a 3.6 to 3.5
     * downgrade is not used for a 3.7 to 3.6 downgrade.
     *
     * @param from the current minor version
     * @param to the previous minor version
     */
    public static Optional<PreviousMinorConfig> of(Member member, MinorVersion from, MinorVersion to) {
        List<TranslatedFile> all = written(member, from, to);
        List<TranslatedFile> files = new ArrayList<>();
        for (TranslatedFile kept : all) {
            if (kept.lost()) {
                return Optional.empty();
            }
            TranslatedFile past = withCurrentImage(member, kept);
            if (text(member, past.path()).equals(past.before())) {
                continue;
            }
            if (!isAsWritten(member, kept)) {
                return Optional.empty();
            }
            files.add(past);
        }
        // Records of early Rappel releases lack the target version, so unchanged files prove
        // nothing.
        return files.isEmpty() && all.stream().allMatch(p -> p.to().isEmpty())
                ? Optional.empty()
                : Optional.of(new PreviousMinorConfig(files));
    }

    /** Returns the files written by the translation from {@code to} to {@code from}. */
    public static List<TranslatedFile> written(Member member, MinorVersion from, MinorVersion to) {
        return of(member.translatedFiles(), to).stream()
                .filter(p -> p.to().filter(next -> !next.equals(from)).isEmpty())
                .toList();
    }

    private static List<TranslatedFile> of(List<TranslatedFile> all, MinorVersion minor) {
        return all.stream().filter(p -> p.minor().equals(minor.toString())).toList();
    }

    /** Whether a translation from this minor version was started and has not been rolled back. */
    public static boolean isUnderWay(Member member, MinorVersion from) {
        return of(member.translatedFiles(), from).stream().anyMatch(p -> isAsWritten(member, p));
    }

    /** Keeps the current image in a restored file that names it, because other tasks manage it. */
    private static TranslatedFile withCurrentImage(Member member, TranslatedFile past) {
        Optional<String> before = past.before()
                .map(text -> text(member, past.path())
                        .map(now -> withImageOf(member, past.path(), text, now))
                        .orElse(text));
        return new TranslatedFile(past.minor(), past.to(), past.path(), past.sha256(), before, past.lost());
    }

    private static boolean isAsWritten(Member member, TranslatedFile past) {
        return text(member, past.path())
                .map(now -> past.before()
                        .map(text -> withImageOf(member, past.path(), now, text))
                        .orElse(now))
                .map(text -> Sha256.of(text.getBytes(StandardCharsets.UTF_8)))
                .filter(past.sha256()::equals)
                .isPresent();
    }

    /** Returns one text of a file with the image that another text of it selects, if the file names the image. */
    private static String withImageOf(Member member, String path, String text, String other) {
        if (member.manifest().filter(manifest -> manifest.path().equals(path)).isPresent()) {
            return ParsedPodManifest.of(path, other)
                    .imageName()
                    .map(ParsedPodManifest.of(path, text)::withImage)
                    .orElse(text);
        }
        return member.container()
                .flatMap(_ -> ContainerDefinition.of(member.sources().with(path, other)))
                .flatMap(definition -> ImageEdit.of(member.sources().with(path, text), definition.image()))
                .filter(edit -> edit.path().equals(path))
                .map(ConfigTranslation.FileChange::after)
                .orElse(text);
    }

    private static Optional<String> text(Member member, String path) {
        return ConfigFileInstaller.found(member, path).map(MemberFile::text);
    }

    /** Returns the member as it will be once the files are restored. */
    public Member restored(Member member) {
        List<MemberFile> texts = new ArrayList<>();
        for (MemberFile text : member.files()) {
            Optional<TranslatedFile> past =
                    files.stream().filter(p -> p.path().equals(text.path())).findFirst();
            if (past.isEmpty()) {
                texts.add(text);
            } else {
                past.get()
                        .before()
                        .ifPresent(t -> texts.add(text.with(t, member.host().clock())));
            }
        }
        return member.withFiles(texts);
    }
}
