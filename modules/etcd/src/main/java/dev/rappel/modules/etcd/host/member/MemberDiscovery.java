package dev.rappel.modules.etcd.host.member;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.cluster.EtcdProcessScript;
import dev.rappel.modules.etcd.host.member.DiscoveredMember.Binary;
import dev.rappel.modules.etcd.host.member.DiscoveredMember.DataDirectory;
import dev.rappel.modules.etcd.host.member.DiscoveredMember.FoundText;
import dev.rappel.modules.etcd.host.member.DiscoveredMember.Role;
import dev.rappel.modules.etcd.host.member.DiscoveredMember.RunningMember;
import dev.rappel.modules.etcd.host.member.DiscoveredMember.TranslatedFile;
import dev.rappel.modules.etcd.version.MinorVersion;
import dev.rappel.modules.systemd.DependentUnits;
import dev.rappel.modules.systemd.UnreadUnitFiles;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Discovers the member on a host with one script, in one round trip. */
public final class MemberDiscovery {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** How long a result is shared, unless the host may have changed. */
    public static final Duration LIFETIME = Duration.ofSeconds(5);

    private static final int MAX_ATTEMPTS = 4;
    private static final long KIB = 1024;
    private static final double TICKS_PER_SECOND = 100;
    private static final Map<String, String> SCRIPTS = new ConcurrentHashMap<>();

    private final BinaryVersionCache digests;

    /**
     * @param digests the cache of binary digests and versions, which discovery reads and updates
     */
    public MemberDiscovery(BinaryVersionCache digests) {
        this.digests = digests;
    }

    /**
     * Returns the discovery script. A recent result may be reused if the host has not been changed
     * since.
     *
     * @param unit the unit name, with or without {@code .service}
     */
    public Script query(String unit) {
        return query(unit, LIFETIME);
    }

    /** Like {@link #query}, but never reuses a result. Used right before a change. */
    public Script askNow(String unit) {
        return query(unit, Duration.ZERO);
    }

    private Script query(String unit, Duration age) {
        return Script.of(
                        SafetyQuery.withFunctions("# Discovers the member\n" + DependentUnits.SCRIPT
                                + MemberScripts.POD_FUNCTIONS
                                + UnreadUnitFiles.SCRIPT
                                + EtcdProcessScript.CONTAINERS
                                + text("container.sh")
                                + text("discover.sh")),
                        TIMEOUT,
                        new Value.Text(fullName(unit)),
                        new Value.Text(digests.text()))
                .withImpact(new Script.Impact.Shared("etcd as " + fullName(unit), age));
    }

    /** Appends {@code .service} to a unit name that lacks it. */
    public static String fullName(String unit) {
        return unit.endsWith(".service") ? unit : unit + ".service";
    }

    /** Returns the cached content of a script resource of this package. */
    public static String text(String resource) {
        return SCRIPTS.computeIfAbsent(resource, file -> ScriptFactory.text(MemberDiscovery.class, file));
    }

    /** Runs discovery on a host. */
    public DiscoveredMember on(HostAccess host, String unit) throws Failure, InterruptedException {
        ScriptResult reply = host.run(query(unit));
        // A member in a crash loop can exit while its process is read, which leaves its options incomplete.
        for (int attempt = 1;
                attempt < MAX_ATTEMPTS && (!reply.ok() || reply.lines().contains("exited yes"));
                attempt++) {
            reply = host.run(askNow(unit));
        }
        return answer(unit, reply);
    }

    /** Parses the result of {@link #query}. */
    public DiscoveredMember answer(String unit, ScriptResult reply) throws Failure {
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot inspect the member")
                    .why(
                            reply.err().isBlank()
                                    ? "exit status " + reply.status()
                                    : reply.err().strip())
                    .help("the host needs systemd and coreutils; try `systemctl show " + unit + "`");
        }
        DiscoveredMember member = new Answer(reply.out(), digests).member(fullName(unit));
        return member.container()
                .map(container -> ContainerImages.describe(member, container))
                .orElse(member);
    }

    /**
     * Parses the output of {@code discover.sh} and {@code pod.sh}. Each line is a keyword followed
     * by space-separated fields; only the last field may contain spaces. Times are seconds since
     * the epoch, {@code -} means none, and keywords marked {@code +} may repeat.
     *
     * <pre>
     * user UID, arch NAME       the script's user; uname -m
     * node NAME, machine ID     uname -n; /etc/machine-id
     * clock TIME                the host's clock
     * system STATE              systemctl is-system-running, unless the unit is active
     * show+ KEY=VALUE           a property of the unit or static pod
     * pid PID, owner UID:GID    the etcd process, if one is running
     * exe PATH, cwd PATH        its binary and working directory
     * exe_sha SHA256, exe_version VERSION
     * age TICKS                 time since it started, in hundredths of a second
     * cmdline+ ARGUMENT         its command line
     * environ+ NAME=VALUE       its ETCD_* and GO* variables
     * dropped TIME              when a drop-in may have been deleted
     * common+ NAME=VALUE        such variables in systemctl show-environment
     * text+ ROLE MODE,USER:GROUP,MTIME,CTIME BASE64 PATH
     *                           ROLE is unit, env, config or manifest; or trusted or
     *                           script, for which BASE64 is empty while a process of the host runs;
     *                           or input, a file that the container engine reads
     * link+ CTIME TARGET NAME   a symlink or relative name for one of these files
     * program+ NAME SHA256 VERSION KEPT_VERSION,... PATH
     *                           an installed binary
     * turn+ NAME LINK TARGET    the symlink that selects that binary's version
     * staged+ VERSION NAME SHA256
     *                           a staged binary
     * sum+ KEY SHA256 VERSION   an entry for the BinaryVersionCache
     * home DIR                  etcd's real directory, unless etcd is a symlink
     * fixed DIR                 etcd's directory, if it is not writable
     * barred DIR                the staging directory, if it is mounted noexec
     * missing_etcdutl PATH      where to install etcdutl, if the host has none
     * other+ UNIT|process PID   another user of the etcd binary
     * down+ UNIT RELATION       an active unit that stops with the member
     * elsewhere+ LINE           etcd outside the unit; see OtherEtcdInstances
     * went+ FROM TO             the minor versions of a configuration translation
     * past+ FROM SHA256 =BASE64|- PATH
     *                           a translated file: new digest, previous content
     * data+ SNAPSHOT MTIME DB_BYTES open|- PATH
     *                           a data directory and its newest raft snapshot
     * free+ KIB DIR             free space in a data directory
     * room+ KIB DIR             free space in the install or staging directory
     * container+ LINE           its Docker or Podman container; see EtcdContainer
     * entrypoint PATH           what starts etcd in a stopped container, unless that is etcd
     * image_version VERSION     of a stopped container whose tag names no version
     * volume+ NAME=DIR          the engine's volumes, if the member's container does not exist
     * parking DIR               where a stopped static pod's manifest would be, if no member is found
     * exited yes                the process has exited meanwhile
     * open_data DIR, open_wal DIR
     *                           the directories that are open in that container
     * image+ LINE, recorded+ LINE
     *                           the engine's images; see ContainerImages
     * </pre>
     *
     * <p>For a static pod or a container, the image name replaces the SHA-256 and the path of a binary.
     */
    private static final class Answer {
        private final Map<String, String> values = new HashMap<>();
        private final List<FoundText> texts = new ArrayList<>();
        private final Map<String, Binary> binaries = new HashMap<>();
        private final List<String[]> data = new ArrayList<>();
        private final List<TranslatedFile> past = new ArrayList<>();
        private final Map<String, String> translationTargets = new HashMap<>();
        private final Map<String, Long> freeBytes = new HashMap<>();
        private final Map<String, Long> free = new HashMap<>();
        private final Map<String, Map<String, String>> staged = new HashMap<>();

        private final BinaryVersionCache digests;

        Answer(String out, BinaryVersionCache digests) {
            this.digests = digests;
            out.lines().forEach(line -> {
                int space = line.indexOf(' ');
                if (space > 0) {
                    parseLine(line.substring(0, space), line.substring(space + 1));
                }
            });
        }

        /** Parses one line. The last field may be a path that contains spaces. */
        private void parseLine(String keyword, String rest) {
            switch (keyword) {
                case "text" -> text(rest.split(" ", 4));
                case "link" -> {
                    String[] part = rest.split(" ", 3);
                    texts.add(new FoundText(Role.LINK, part[2], part[1], "777", "", number(part[0])));
                }
                case "sum" -> {
                    String[] part = rest.split(" ", 3);
                    digests.put(part[0], part[1], part[2]);
                }
                case "program" -> {
                    String[] part = rest.split(" ", 5);
                    binaries.put(
                            part[0],
                            new Binary(
                                    part[4],
                                    dashToEmpty(part[1]),
                                    VersionNumber.parse(dashToEmpty(part[2])),
                                    versions(part[3])));
                }
                case "turn" -> {
                    String[] part = rest.split(" ", 3);
                    binaries.computeIfPresent(part[0], (_, p) -> p.withVersionLink(new VersionLink(part[1], part[2])));
                }
                case "data" -> data.add(rest.split(" ", 5));
                case "room" -> freeBytes.putAll(space(rest));
                case "free" -> free.putAll(space(rest));
                case "staged" -> {
                    String[] part = rest.split(" ", 3);
                    staged.computeIfAbsent(part[0], _ -> new HashMap<>()).put(part[1], part[2]);
                }
                case "past" -> past(rest.split(" ", 4));
                case "went" -> {
                    String[] part = rest.split(" ", 2);
                    translationTargets.put(part[0], part[1]);
                }
                case "show",
                        "cmdline",
                        "environ",
                        "common",
                        "other",
                        "down",
                        "elsewhere",
                        "container",
                        "image",
                        "volume",
                        "recorded" -> values.merge(keyword, rest, (x, y) -> x + "\n" + y);
                default -> values.put(keyword, rest);
            }
        }

        private static Map<String, Long> space(String rest) {
            String[] part = rest.split(" ", 2);
            return Map.of(part[1], ((long) number(part[0])) * KIB);
        }

        private void text(String[] part) {
            String[] stat = part[1].split(",", 4);
            Role role = switch (part[0]) {
                case "unit" -> Role.UNIT;
                case "env" -> Role.ENVIRONMENT;
                case "manifest" -> Role.MANIFEST;
                case "trusted" -> Role.TRUSTED;
                case "script" -> Role.SCRIPT;
                case "input" -> Role.CONTAINER_INPUT;
                default -> Role.CONFIG;
            };
            texts.add(new FoundText(
                    role,
                    part[3],
                    decodeBase64(part[2]),
                    stat[0],
                    stat[1],
                    Math.max(number(stat[2]), number(stat[3]))));
        }

        /** A later record for the same file replaces an earlier one. */
        private void past(String[] part) {
            Optional<String> before =
                    part[2].startsWith("=") ? Optional.of(decodeBase64(part[2].substring(1))) : Optional.empty();
            past.removeIf(p -> p.minor().equals(part[0]) && p.path().equals(part[3]));
            Optional<MinorVersion> to =
                    Optional.ofNullable(translationTargets.get(part[0])).flatMap(MinorVersion::parse);
            past.add(new TranslatedFile(part[0], to, part[3], part[1], before, part[2].equals("!")));
        }

        private List<DataDirectory> dataDirectories() {
            return data.stream()
                    .map(part -> new DataDirectory(
                            part[4],
                            dashToEmpty(part[0]),
                            number(part[1]),
                            (long) number(part[2]),
                            free.getOrDefault(part[4], 0L),
                            part[3].equals("open")))
                    .toList();
        }

        private static List<VersionNumber> versions(String commas) {
            return Stream.of(commas.split(","))
                    .flatMap(v -> VersionNumber.parse(v).stream())
                    .toList();
        }

        private static String dashToEmpty(String keyword) {
            return keyword.equals("-") ? "" : keyword;
        }

        DiscoveredMember member(String unit) {
            Map<String, String> properties = new HashMap<>();
            properties.putAll(NameValueParser.pairs(value("show").lines().toList()));
            properties.put(DiscoveredMember.SYSTEM, value("system"));
            if (value("pid").isEmpty() && !value("cmdline").isEmpty()) {
                properties.put(DiscoveredMember.STOPPED_COMMAND, value("cmdline"));
                properties.put(DiscoveredMember.STOPPED_ENVIRONMENT, value("environ"));
            }
            properties.put(DiscoveredMember.ENTRYPOINT, value("entrypoint"));
            properties.put(DiscoveredMember.PARKING, value("parking"));
            properties.put(DiscoveredMember.VOLUMES, value("volume"));
            properties.put(ContainerImages.REPORTED_VERSION, value("image_version"));
            properties.put(DiscoveredMember.DEPENDENTS, value("down"));
            properties.put(DiscoveredMember.ELSEWHERE, value("elsewhere"));
            properties.put(DiscoveredMember.MISSING_ETCDUTL, value("missing_etcdutl"));
            properties.put(DiscoveredMember.CONTAINER, value("container"));
            properties.put(ContainerImages.LISTED, value("image"));
            properties.put(ContainerImages.RECORDED, value("recorded"));
            properties.put(ContainerDataCheck.OPEN_DATA, value("open_data"));
            properties.put(ContainerDataCheck.OPEN_WAL, value("open_wal"));
            // The requested name may be an alias.
            String id = properties.getOrDefault("Id", "");
            return new DiscoveredMember(
                    id.isEmpty() ? unit : id,
                    properties,
                    texts,
                    process(),
                    binaries,
                    dataDirectories(),
                    freeBytes,
                    Optional.ofNullable(values.get("fixed")),
                    Optional.ofNullable(values.get("barred")),
                    Optional.ofNullable(values.get("home")),
                    staged,
                    value("arch"),
                    value("node"),
                    value("machine"),
                    number(value("clock")),
                    value("user").equals("0"),
                    value("other").lines().distinct().toList(),
                    past);
        }

        private Optional<RunningMember> process() {
            if (value("pid").isEmpty()) {
                return Optional.empty();
            }
            // The age is in hundredths of a second and may be one too high.
            double started = number(value("clock")) - (number(value("age")) - 1) / TICKS_PER_SECOND;
            return Optional.of(new RunningMember(
                    Long.parseLong(value("pid")),
                    value("exe"),
                    value("exe_sha"),
                    VersionNumber.parse(value("exe_version")),
                    value("cmdline").lines().toList(),
                    value("environ").lines().toList(),
                    Optional.of(value("common").lines().toList()).filter(_ -> number(value("dropped")) > started),
                    value("cwd"),
                    value("owner"),
                    started));
        }

        private String value(String name) {
            return values.getOrDefault(name, "");
        }

        private static String decodeBase64(String base64) {
            return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
        }

        private static double number(String text) {
            try {
                return text.isEmpty() ? 0 : Double.parseDouble(text);
            } catch (NumberFormatException _) {
                return 0;
            }
        }
    }
}
