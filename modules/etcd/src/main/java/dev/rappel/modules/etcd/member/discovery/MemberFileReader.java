package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.modules.etcd.access.probe.ProbeOutput;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.MemberFile.Role;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Interprets the facts of {@code file-facts.sh}, and decides when each file last changed. */
final class MemberFileReader {
    /** Whole seconds since the epoch, and then the same time as a date, which has their fraction. */
    private static final Pattern TIME = Pattern.compile("(-?\\d+)(?:[^.]*(\\.\\d{1,3}))?.*");

    private static final Pattern IMAGE_LINE = Pattern.compile(" *-* *image:.*");

    /** @param inodeChanged the ctime */
    private record Stat(String mode, String owner, double modified, double inodeChanged) {
        /** For a file that only a container has. */
        static final Stat NONE = new Stat("600", "root:root", 0, 0);
    }

    private final ProbeOutput facts;
    private final Map<String, Stat> stats;
    private final double relabelledUntil;

    /** @param relabelledUntil the time before which a change of a file's inode alone does not count */
    MemberFileReader(ProbeOutput facts, double relabelledUntil) {
        this.facts = facts;
        this.stats = stats(facts.all("stat"));
        this.relabelledUntil = relabelledUntil;
    }

    List<MemberFile> files() {
        return Stream.concat(
                        links(),
                        facts.rows("file", 3)
                                .map(row ->
                                        file(Role.valueOf(row[0].toUpperCase(Locale.ROOT)), row[2], decode(row[1]))))
                .toList();
    }

    private Stream<MemberFile> links() {
        Map<String, Stat> linkStats = stats(facts.all("link_stat"));
        return facts.all("link").stream()
                .distinct()
                .map(link -> link.split("\\|", 2))
                .map(link -> {
                    String path = link[1].startsWith("/") ? link[1] : facts.text("cwd") + "/" + link[1];
                    return new MemberFile(
                            Role.LINK,
                            link[1],
                            link[0],
                            "777",
                            "",
                            linkStats.getOrDefault(path, Stat.NONE).inodeChanged);
                });
    }

    private MemberFile file(Role role, String path, String text) {
        Stat stat = stats.getOrDefault(path, Stat.NONE);
        if (role == Role.MANIFEST) {
            String[] live = facts.rows("live_manifest", 3).findFirst().orElseThrow();
            Stat liveStat = stats.getOrDefault(live[2], Stat.NONE);
            // The kubelet applies its own manifest by itself, and another image alone is no other configuration.
            boolean edited = !withoutImage(text).equals(withoutImage(decode(live[1])));
            return new MemberFile(
                    role,
                    path,
                    text,
                    liveStat.mode,
                    liveStat.owner,
                    edited ? Math.max(stat.modified, stat.inodeChanged) : 0);
        }
        // cp -p and rsync -a bring a file with its old time, and then only its inode shows that it is new here.
        boolean relabelled = (role == Role.CONFIG || role == Role.TRUSTED) && stat.inodeChanged < relabelledUntil;
        double changed =
                relabelled || wasPutBack(path, stat) ? stat.modified : Math.max(stat.modified, stat.inodeChanged);
        return new MemberFile(role, path, text, stat.mode, stat.owner, changed);
    }

    /** Earlier releases noted whole seconds if stat had no more. */
    private boolean wasPutBack(String path, Stat stat) {
        return facts.rows("put_back", 2)
                .filter(row -> row[1].equals(path))
                .anyMatch(row -> ProbeOutput.toNumber(row[0])
                        == (row[0].contains(".") ? stat.inodeChanged : Math.floor(stat.inodeChanged)));
    }

    /** A later record for the same file replaces an earlier one. */
    List<TranslatedFile> translatedFiles() {
        Map<String, String> targets =
                facts.rows("translation", 2).collect(Collectors.toMap(row -> row[0], row -> row[1], (_, last) -> last));
        SequencedMap<List<String>, TranslatedFile> files = new LinkedHashMap<>();
        facts.rows("translated", 4)
                .forEach(row -> files.putLast(
                        List.of(row[0], row[3]),
                        new TranslatedFile(
                                row[0],
                                Optional.ofNullable(targets.get(row[0])).flatMap(MinorVersion::parse),
                                row[3],
                                row[1],
                                row[2].startsWith("=") ? Optional.of(decode(row[2].substring(1))) : Optional.empty(),
                                row[2].equals("!"))));
        return List.copyOf(files.values());
    }

    private static Map<String, Stat> stats(List<String> lines) {
        return lines.stream()
                .map(line -> line.split("\\|", 5))
                .collect(Collectors.toMap(
                        row -> row[4], row -> new Stat(row[0], row[1], time(row[2]), time(row[3])), (_, last) -> last));
    }

    private static double time(String text) {
        return ProbeOutput.toNumber(TIME.matcher(text).replaceFirst("$1$2"));
    }

    private static List<String> withoutImage(String manifest) {
        return manifest.stripTrailing()
                .lines()
                .filter(IMAGE_LINE.asMatchPredicate().negate())
                .toList();
    }

    private static String decode(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }
}
