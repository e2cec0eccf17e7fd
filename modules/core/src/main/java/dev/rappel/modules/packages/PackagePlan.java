package dev.rappel.modules.packages;

import dev.rappel.engine.module.PackageChange;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * The changes that the host's package manager would make.
 *
 * @param root whether the task's user may change packages
 * @param changes in the package manager's order
 * @param available the {@code name=version} of those packages that the repositories still offer
 * @param stale whether the package lists need a refresh, for a task that names no package
 * @param units the services of the changed packages
 * @param automatic the changed packages that apt has installed only for others
 * @param settings what the changes may lose besides versions
 */
public record PackagePlan(
        boolean root,
        List<Changed> changes,
        Set<String> available,
        boolean stale,
        PackageUnits units,
        Set<String> automatic,
        PackageSettings settings) {

    PackagePlan(boolean root, List<Changed> changes, Set<String> available) {
        this(root, changes, available, false, PackageUnits.NONE, Set.of(), PackageSettings.NONE);
    }

    PackagePlan with(List<Changed> remaining) {
        return new PackagePlan(root, remaining, available, stale, units, automatic, settings);
    }

    PackagePlan with(PackageUnits predicted) {
        return new PackagePlan(root, changes, available, stale, predicted, automatic, settings);
    }

    /**
     * The change to one package.
     *
     * @param before the installed version; empty if not installed
     * @param after the resulting version; empty if removed
     */
    public record Changed(String name, Optional<String> before, Optional<String> after) {
        /** Returns the form that the engine's undo reads. */
        PackageChange toEffect(PackageUnits units) {
            return new PackageChange(
                    name,
                    before.orElse(""),
                    after.orElse(""),
                    units.owned().getOrDefault(name, Set.of()).stream().sorted().toList());
        }

        /** Formats the change for a list that mixes installs, upgrades and removals. */
        String text() {
            if (before.isEmpty()) {
                return name + " " + after.orElse("") + " (new)";
            }
            return name + " " + before.get() + " → " + after.orElse("removed");
        }

        /** Formats name and version, for a list of only installs or only removals. */
        String plain() {
            return name + " " + after.or(() -> before).orElse("");
        }
    }

    /** Returns the changes that this task still has to make once the changes of earlier tasks are applied. */
    PackagePlan after(List<Changed> earlier, PackageArguments args) {
        Map<String, Changed> made = new LinkedHashMap<>();
        for (Changed one : earlier) {
            made.merge(one.name(), one, (first, last) -> new Changed(one.name(), first.before(), last.after()));
        }
        Map<String, List<Changed>> left =
                changes.stream().collect(Collectors.groupingBy(Changed::name, LinkedHashMap::new, Collectors.toList()));
        for (Changed there : made.values()) {
            List<Changed> own = Objects.requireNonNullElse(left.remove(there.name()), List.of());
            if (own.size() > 1) {
                // Versions that are installed side by side, such as kernels, change independently.
                left.put(
                        there.name(),
                        own.stream().filter(change -> !earlier.contains(change)).toList());
                continue;
            }
            Optional<String> wanted = args.wanted(there, own.stream().findFirst());
            if (!wanted.equals(there.after())) {
                left.put(there.name(), List.of(new Changed(there.name(), there.after(), wanted)));
            }
        }
        Set<String> sources = new HashSet<>(available);
        earlier.forEach(one -> one.after().ifPresent(version -> sources.add(one.name() + "=" + version)));
        return new PackagePlan(
                root,
                left.values().stream().flatMap(List::stream).toList(),
                sources,
                stale,
                units,
                automatic,
                settings);
    }

    /**
     * Matches a line of {@code apt-get -s}, such as {@code Inst curl [7.88.1-10] (7.88.1-10+deb12u5
     * Debian:12.5/stable [amd64])}.
     */
    private static final Pattern APT = Pattern.compile("(Inst|Remv|Purg) (\\S+)(?: \\[([^]]+)])?(?: \\((\\S+) .*)?.*");

    /**
     * Matches a line of {@code apt-cache madison}, such as {@code curl | 7.88.1-10 | http://…}. Rappel's dnf query
     * uses the same format.
     */
    private static final Pattern AVAILABLE = Pattern.compile("\\s*(\\S+)\\s+\\|\\s+(\\S+)(?:\\s+\\|.*)?");

    /** A line of dnf's table: name, architecture, version, repository. */
    private static final Pattern TABLE = Pattern.compile(" (\\S+)\\s+(\\S+)\\s+(\\S+)\\s+\\S+.*");

    /**
     * Matches the line in dnf's table that names a replaced package, as {@code name.arch version}. dnf 5 prints this
     * line with the same columns as a regular row.
     */
    private static final Pattern REPLACING =
            Pattern.compile(" {2,}replacing\\s+(?:(\\S+)\\.\\w+ (\\S+)\\s*|(\\S+)\\s+\\S+\\s+(\\S+).*)");

    private static final Pattern XML =
            Pattern.compile("<(/?to-[a-z-]+|solvable)\\b([^>]*)>|<install-summary|<search-result");

    private static final Pattern ATTRIBUTE = Pattern.compile("([a-z-]+)=\"([^\"]*)\"");

    /** Parses the script's output for a task that names no package. */
    static PackagePlan readAge(ScriptResult reply) throws Failure {
        if (!reply.ok()) {
            throw refused(reply);
        }
        List<String> lines = reply.lines();
        return new PackagePlan(
                lines.contains("me=0"),
                List.of(),
                Set.of(),
                lines.contains("stale"),
                PackageUnits.NONE,
                Set.of(),
                PackageSettings.NONE);
    }

    static PackagePlan read(ScriptResult reply) throws Failure {
        List<String> lines = reply.out().lines().toList();
        if (!reply.ok()) {
            throw refused(reply);
        }
        int end = lines.indexOf("can be had");
        List<String> plan = lines.subList(0, end < 0 ? lines.size() : end);
        List<String> rest = lines.subList(plan.size(), lines.size());
        Set<String> available = new HashSet<>();
        Map<String, String> installed = new HashMap<>();
        Set<String> automatic = new HashSet<>();
        for (String line : rest) {
            String[] words = line.split(" ", -1);
            Matcher there = AVAILABLE.matcher(line);
            if (there.matches()) {
                available.add(there.group(1) + "=" + there.group(2).replaceFirst("^0:", ""));
            } else if (words.length == 3 && words[0].equals("rpm")) {
                installed.put(words[1], words[2]);
            } else if (words.length == 2 && words[0].equals("automatic")) {
                automatic.add(words[1]);
            }
        }
        List<Changed> changes = switch (plan.stream()
                .filter(l -> l.startsWith("tool="))
                .findFirst()
                .orElse("")) {
            case "tool=apt" -> apt(plan);
            case "tool=zypper" -> zypper(String.join("\n", plan));
            // Installing and upgrading are simulated separately, and may share a
            // dependency.
            default -> dnf(plan, installed).stream().distinct().toList();
        };
        for (Map<String, String> found : solvables(String.join("\n", rest))) {
            if (!found.getOrDefault("repository", "").equals("(System Packages)")) {
                available.add(found.get("name") + "=" + found.get("edition"));
            }
        }
        return new PackagePlan(
                lines.contains("me=0"),
                changes,
                available,
                false,
                PackageUnits.parse(rest),
                automatic,
                PackageSettings.parse(rest));
    }

    /**
     * Builds a failure from the package manager's error: apt's {@code E:} line or dnf's {@code
     * Error:} line.
     */
    private static Failure refused(ScriptResult reply) {
        String why = reply.lines().stream()
                .filter(line -> line.matches("(E|Error): .*"))
                // dnf reports skipped repositories as errors too, before the fatal one.
                .reduce((first, next) -> first.startsWith("E:") ? first : next)
                .map(line -> line.substring(line.indexOf(' ') + 1))
                .or(() -> xmlError(reply.out()))
                .or(() -> reply.lastLines().stream().reduce((_, last) -> last))
                .orElse("status " + reply.status());
        return Failure.of(Failure.Kind.FAILED, "cannot plan the package changes")
                .why(why)
                .help(
                        PackageSimulation.lacksRepositories(reply)
                                ? "check the host's repositories and its access to them; a proxy can be set with `environment`"
                                : why.startsWith("Held packages")
                                        ? "unhold the packages first: `apt-mark unhold NAME`"
                                        : "correct `name`, or set `update_cache: true` to refresh the package lists first")
                .evidence(
                        reply.err().lines().filter(line -> !line.contains(why)).toList());
    }

    private static Optional<String> xmlError(String out) {
        try {
            XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
            factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
            XMLStreamReader xml =
                    factory.createXMLStreamReader(new StringReader(out.substring(Math.max(0, out.indexOf('<')))));
            while (xml.hasNext()) {
                if (xml.next() == XMLStreamConstants.START_ELEMENT
                        && xml.getLocalName().equals("message")
                        && "error".equals(xml.getAttributeValue(null, "type"))) {
                    return Optional.of(xml.getElementText());
                }
            }
        } catch (XMLStreamException notXml) {
            // Only zypper answers in XML.
        }
        return Optional.empty();
    }

    private static List<Changed> apt(List<String> lines) {
        List<Changed> changes = new ArrayList<>();
        for (String line : lines) {
            Matcher matcher = APT.matcher(line);
            if (matcher.matches()) {
                // A previously removed package has only its configuration left.
                boolean rest = matcher.group(1).equals("Purg") && matcher.group(3) == null;
                changes.add(new Changed(
                        matcher.group(2),
                        rest ? Optional.of("(configuration)") : Optional.ofNullable(matcher.group(3)),
                        Optional.ofNullable(matcher.group(4))));
            }
        }
        return changes;
    }

    /**
     * Parses dnf's transaction table, which has a heading for each kind of change. A long name
     * wraps, with the remaining columns on the next line. Obsoleted packages are listed below their
     * replacement, as are the old versions of upgraded packages in dnf 5.
     */
    private static List<Changed> dnf(List<String> lines, Map<String, String> installed) {
        List<Changed> changes = new ArrayList<>();
        List<Changed> replaced = new ArrayList<>();
        String heading = "";
        String name = "";
        for (String line : lines) {
            if (line.matches("(Install|Upgrad|Updat|Remov|Downgrad|Reinstall).*:")) {
                heading = line;
                continue;
            } else if (line.isBlank()) {
                continue;
            } else if (!line.startsWith(" ")) {
                // Such as "Skipping packages with broken dependencies:", or the summary.
                heading = "";
                continue;
            } else if (heading.isEmpty()) {
                continue;
            } else if (line.matches(" {2,}replacing .*")) {
                replacedPackage(line).ifPresent(replaced::add);
                continue;
            } else if (line.matches(" \\S+\\s*")) {
                name = line.stripTrailing();
                continue;
            }
            Matcher row = TABLE.matcher(name.isEmpty() ? line : name + line);
            name = "";
            if (row.matches()) {
                String version = row.group(3).replaceFirst("^0:", "");
                boolean gone = heading.startsWith("Remov");
                Optional<String> old = heading.startsWith("Install")
                        ? Optional.empty()
                        : Optional.ofNullable(installed.get(row.group(1)));
                changes.add(new Changed(
                        row.group(1),
                        gone ? Optional.of(version) : old,
                        gone ? Optional.empty() : Optional.of(version)));
            }
        }
        Set<String> listed = changes.stream()
                .filter(change -> change.before().isPresent())
                .map(Changed::name)
                .collect(Collectors.toSet());
        replaced.stream().filter(change -> !listed.contains(change.name())).forEach(changes::add);
        return changes;
    }

    private static Optional<Changed> replacedPackage(String line) {
        Matcher row = REPLACING.matcher(line);
        if (!row.matches()) {
            return Optional.empty();
        }
        int name = row.group(1) != null ? 1 : 3;
        return Optional.of(new Changed(
                row.group(name), Optional.of(row.group(name + 1).replaceFirst("^0:", "")), Optional.empty()));
    }

    private static List<Changed> zypper(String xml) {
        List<Changed> changes = new ArrayList<>();
        for (Map<String, String> one : solvables(xml)) {
            String edition = one.getOrDefault("edition", "");
            boolean gone = one.getOrDefault("in", "").equals("to-remove");
            if (one.getOrDefault("type", one.getOrDefault("kind", "package")).equals("package")) {
                changes.add(new Changed(
                        one.getOrDefault("name", ""),
                        gone ? Optional.of(edition) : Optional.ofNullable(one.get("edition-old")),
                        gone ? Optional.empty() : Optional.of(edition)));
            }
        }
        return changes;
    }

    /**
     * Returns the attributes of each {@code solvable} element in zypper's XML output. The name of the parent element
     * is added under the key {@code in}.
     */
    private static List<Map<String, String>> solvables(String xml) {
        List<Map<String, String>> found = new ArrayList<>();
        String in = "";
        Matcher tag = XML.matcher(xml);
        while (tag.find()) {
            String name = Optional.ofNullable(tag.group(1)).orElse("");
            if (name.equals("solvable")) {
                Map<String, String> attributes = new HashMap<>(Map.of("in", in));
                Matcher one = ATTRIBUTE.matcher(tag.group(2));
                while (one.find()) {
                    attributes.put(one.group(1), one.group(2));
                }
                found.add(attributes);
            } else {
                in = name;
            }
        }
        return found;
    }
}
