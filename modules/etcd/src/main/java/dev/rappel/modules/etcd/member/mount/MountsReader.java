package dev.rappel.modules.etcd.member.mount;

import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.etcd.access.probe.ProbeOutput;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Interprets the facts of {@code mounts.sh}. */
final class MountsReader {
    private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{3})");
    private static final String STARTED = "ActiveEnterTimestampMonotonic";

    private final String output;
    private final ProbeOutput facts;
    private final List<Map<String, String>> shown = new ArrayList<>();

    MountsReader(String output) {
        this.output = output;
        facts = ProbeOutput.parse(output);
        for (String block : String.join("\n", facts.all("unit")).split("\n\n", -1)) {
            shown.add(NameValueParser.pairs(block.lines().toList()));
        }
    }

    Mounts mounts() {
        return new Mounts(directories(), mounted(), fstab(), units(), required());
    }

    private Map<String, Mounts.Directory> directories() {
        Map<String, Mounts.Directory> directories = new HashMap<>();
        Pattern.compile("(?m)^directory (.*)\nresolved (.*)(\nexists yes)?")
                .matcher(output)
                .results()
                .forEach(match -> directories.put(
                        match.group(1), new Mounts.Directory(Path.of(match.group(2)), match.group(3) != null)));
        return directories;
    }

    private Map<Path, Mounts.Mounted> mounted() {
        Map<Path, Mounts.Mounted> mounted = new HashMap<>();
        double booted = startOf(unit -> "sysinit.target".equals(unit.get("Id")));
        facts.rows("mounted", 3).forEach(row -> {
            Path point = path(row[0]);
            boolean byRuntime = facts.text("container").equals("yes")
                    && startOf(unit -> point.toString().equals(unit.get("Where"))) <= booted;
            mounted.put(point, new Mounts.Mounted(row[1], byRuntime));
        });
        return mounted;
    }

    private double startOf(Predicate<Map<String, String>> unit) {
        return shown.stream()
                .filter(unit)
                .mapToDouble(found -> ProbeOutput.toNumber(found.getOrDefault(STARTED, "")))
                .max()
                .orElse(0);
    }

    private Map<Path, Mounts.Entry> fstab() {
        Map<Path, Mounts.Entry> entries = new HashMap<>();
        facts.rows("fstab", 3)
                .forEach(row -> entries.put(
                        path(row[0]),
                        new Mounts.Entry(
                                Set.copyOf(List.of(row[1].split(","))),
                                facts.all("present").contains(row[0]),
                                facts.all("source").contains(row[0] + " other"),
                                facts.rows("bind", 2)
                                        .filter(bind -> bind[0].equals(row[0]))
                                        .map(bind -> Path.of(bind[1]))
                                        .findFirst())));
        return entries;
    }

    private List<Mounts.MountUnit> units() {
        return shown.stream()
                .filter(unit -> !unit.getOrDefault("Where", "").isEmpty() && !"masked".equals(unit.get("LoadState")))
                .map(unit -> new Mounts.MountUnit(
                        unit.getOrDefault("Id", ""),
                        Path.of(unit.getOrDefault("Where", "")),
                        origin(unit.getOrDefault("FragmentPath", ""), unit.getOrDefault("SourcePath", "")),
                        words(unit, "WantedBy", "RequiredBy").findAny().isPresent()))
                .toList();
    }

    private static Mounts.MountUnit.Origin origin(String file, String source) {
        if (file.isEmpty() || source.equals("/etc/fstab")) {
            return Mounts.MountUnit.Origin.IMPLICIT;
        } else if (file.startsWith("/run/systemd/generator")) {
            return Mounts.MountUnit.Origin.GENERATOR;
        }
        return file.startsWith("/run/") ? Mounts.MountUnit.Origin.RUNTIME_FILE : Mounts.MountUnit.Origin.FILE;
    }

    private Mounts.Required required() {
        Map<String, String> member = shown.stream()
                .filter(unit -> unit.getOrDefault("Id", "").endsWith(".service"))
                .findFirst()
                .orElse(Map.of());
        Set<String> names = words(member, "Requires", "Wants", "BindsTo").collect(Collectors.toSet());
        return new Mounts.Required(
                units().stream()
                        .filter(unit -> names.contains(unit.name()))
                        .map(Mounts.MountUnit::point)
                        .collect(Collectors.toSet()),
                words(member, "RequiresMountsFor").map(Path::of).collect(Collectors.toSet()));
    }

    /** systemctl quotes a name with backslashes, and doubles them. */
    private static Stream<String> words(Map<String, String> unit, String... properties) {
        return Stream.of(properties)
                .flatMap(property -> Stream.of(unit.getOrDefault(property, "").split(" ")))
                .filter(word -> !word.isEmpty())
                .map(word -> word.replace("\"", "").replace("\\\\", "\\"));
    }

    private static Path path(String escaped) {
        return Path.of(OCTAL.matcher(escaped)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8)))));
    }
}
