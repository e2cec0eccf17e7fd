package dev.rappel.modules.etcd.host.restart;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.MemberDiscovery;
import dev.rappel.modules.etcd.host.member.RestartBlockers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the WAL directory and the listen addresses that a member would use after a restart. A
 * running member still uses those of its last start, even if the configuration has changed.
 */
public final class StartupPlacesCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String DELETED = "deleted";

    /** Captures the IP address and port of a listen URL. IPv4-mapped IPv6 addresses are skipped. */
    private static final Pattern ADDRESS = Pattern.compile("https?://(\\[[0-9a-fA-F:]+]|[0-9.]+):(\\d+)");

    private final DiscoveredMember member;
    private final MemberConfig config;
    private final DiscoveredMember.RunningMember process;

    private StartupPlacesCheck(DiscoveredMember member, MemberConfig config, DiscoveredMember.RunningMember process) {
        this.member = member;
        this.config = config;
        this.process = process;
    }

    /** Returns the reasons why a running member would fail to restart, or restart without its WAL. */
    public static List<HostProblem> findings(HostAccess host, DiscoveredMember member)
            throws Failure, InterruptedException {
        Optional<StartupPlacesCheck> check = of(member);
        return check.isEmpty()
                ? List.of()
                : problems(
                        host,
                        check.get().script(),
                        _ -> true,
                        check.get().walDirectory().orElse(""));
    }

    /** Returns the reasons why a member, whether it is running or not, could not listen at its next start. */
    public static List<HostProblem> listeners(HostAccess host, DiscoveredMember member)
            throws Failure, InterruptedException {
        Optional<MemberConfig> config = RestartBlockers.minor(member).map(member::config);
        return config.isEmpty() ? List.of() : listeners(host, member, config.get());
    }

    /** Like {@link #listeners(HostAccess, DiscoveredMember)}, for a configuration that will replace the member's. */
    public static List<HostProblem> listeners(HostAccess host, DiscoveredMember member, MemberConfig config)
            throws Failure, InterruptedException {
        // The network of a stopped container is unknown.
        String owner =
                member.process().map(process -> Long.toString(process.pid())).orElse(member.accountUnit());
        return owner.isEmpty()
                ? List.of()
                : problems(host, script(new Value.Text(owner), "", config), line -> !line.startsWith(DELETED), "");
    }

    private static List<HostProblem> problems(
            HostAccess host, Script script, Predicate<String> counts, String walDirectory)
            throws Failure, InterruptedException {
        return host.run(script)
                .out()
                .lines()
                .distinct()
                .filter(counts)
                .map(line -> problem(line.split(" ", 2), walDirectory))
                .toList();
    }

    static Optional<Script> query(DiscoveredMember member) {
        return of(member).map(StartupPlacesCheck::script);
    }

    private static Optional<StartupPlacesCheck> of(DiscoveredMember member) {
        return member.process()
                .flatMap(process -> RestartBlockers.minor(member)
                        .map(member::config)
                        .filter(config -> config.parseError().isEmpty())
                        .map(config -> new StartupPlacesCheck(member, config, process)));
    }

    private Script script() {
        return script(new Value.Int(process.pid()), walDirectory().orElse(""), config);
    }

    /** @param owner the member's process, or its unit if it is stopped */
    private static Script script(Value owner, String walDirectory, MemberConfig config) {
        List<Value> arguments = new ArrayList<>(List.of(owner, new Value.Text(walDirectory)));
        Stream.of("client", "peer", "client-http", "metrics")
                .flatMap(listener -> config.value("listen-" + listener + "-urls").stream())
                .flatMap(urls -> ADDRESS.matcher(urls).results())
                .forEach(url -> {
                    arguments.add(new Value.Text(url.group(1).replaceAll("[\\[\\]]", "")));
                    arguments.add(new Value.Text(url.group(2)));
                });
        return Script.of(MemberDiscovery.text("places.sh"), TIMEOUT, arguments.toArray(Value[]::new))
                .withImpact(Script.Impact.NONE);
    }

    /** Returns the WAL directory of the next start; empty if it cannot be determined. */
    private Optional<String> walDirectory() {
        String configured = config.value("wal-dir").orElse("");
        // A changed data directory is reported by another check.
        return configured.isEmpty()
                ? member.dataDirectory(process.dataDir(config::value))
                        .filter(DiscoveredMember.DataDirectory::isOpen)
                        .map(_ -> process.dataDir(config::value) + "/member/wal")
                : Optional.of(configured).filter(RestartBlockers::isLiteral).map(process::absolute);
    }

    /**
     * Converts an output line of {@code places.sh} to a problem. Without its WAL, etcd bootstraps again even if the
     * database exists (server/etcdserver/bootstrap.go, bootstrapCluster).
     */
    private static HostProblem problem(String[] fields, String walDirectory) {
        return switch (fields[0]) {
            case "log" ->
                new HostProblem(
                        "the member's WAL is in " + fields[1] + ", but after a restart the member would use "
                                + walDirectory,
                        "set its wal-dir to " + fields[1] + "; to move the WAL, stop the member first");
            case DELETED ->
                new HostProblem(
                        "the member's WAL in " + fields[1] + " was deleted, so it could not start again",
                        "replace the member: etcd-replace-member.yml");
            case "absent" -> unbindable(fields[1] + ", which is not an address of this host");
            default -> unbindable("port " + fields[1].replaceFirst(" ", ", where ") + " is already listening");
        };
    }

    private static HostProblem unbindable(String where) {
        return new HostProblem(
                "the member is configured to listen on " + where + ", so it would fail to start",
                "correct the member's listen-*-urls options");
    }
}
