package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.EtcdModules;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.database.TestDatabase;
import dev.rappel.modules.etcd.access.probe.ProbeScripts;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.testkit.VirtualTimeHost;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** An in-memory host with the first of three members, which serves and has no fault until a test gives it one. */
final class FakeMemberHost extends VirtualTimeHost {
    static final String UNIT = "/etc/systemd/system/etcd.service";
    static final String MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

    static final String IMAGE_QUERY = "the image";

    enum Style {
        UNIT,
        CONTAINER,
        POD
    }

    Style style = Style.UNIT;
    final Map<String, String> options = new TreeMap<>(Map.of(
            "name",
            "m1",
            "data-dir",
            "/d/data",
            "initial-advertise-peer-urls",
            "http://m1:2380",
            "listen-peer-urls",
            "http://10.0.0.1:2380"));

    /** Further lines of the discovery, which override the usual ones. */
    final List<String> discovered = new ArrayList<>();

    /** The output of scripts, by the name of their resource. Any other prints nothing. */
    final Map<String, String> answers = new HashMap<>();

    final Map<String, byte[]> files = new HashMap<>();
    final Map<String, TestDatabase> databases = new HashMap<>();
    final AtomicInteger roundTrips = new AtomicInteger();
    String running = "3.6.14";
    String installed = "3.6.14";
    String snapshot = "";
    String directives = "";
    List<MemberAlarm> alarms = List.of();
    int members = 3;
    boolean stopped;
    boolean hasQuorum = true;
    boolean auth;
    Predicate<Script> killed = _ -> false;

    /** What the run has accepted; empty in a plan. */
    Optional<Acceptances> accepted = Optional.empty();

    private final Set<Object> prefetched = ConcurrentHashMap.newKeySet();

    FakeMemberHost with(Consumer<FakeMemberHost> change) {
        change.accept(this);
        return this;
    }

    FakeMemberHost option(String name, String value) {
        options.put(name, value);
        return this;
    }

    FakeMemberHost versions(String now, String next) {
        running = now;
        installed = next;
        return this;
    }

    /** Returns the text of its unit or manifest. */
    String definition() {
        List<String> flags = options.entrySet().stream()
                .map(option -> "--" + option.getKey() + "=" + option.getValue())
                .toList();
        return switch (style) {
            case UNIT -> "[Service]\nExecStart=/bin/etcd " + String.join(" ", flags) + "\n";
            case CONTAINER ->
                "[Service]\nExecStart=/usr/bin/docker run -v /d:/d etcd:v" + installed + " etcd "
                        + String.join(" ", flags) + "\n";
            case POD -> """
                    apiVersion: v1
                    kind: Pod
                    metadata: {name: etcd}
                    spec:
                      containers:
                      - name: etcd
                        image: etcd:%s-0
                        command:
                        - etcd
                        - %s
                        livenessProbe: {httpGet: {path: /health}}
                        volumeMounts: [{name: d, mountPath: /d}]
                      volumes: [{name: d, hostPath: {path: /d}}]
                    """.formatted(installed, String.join("\n    - ", flags)) + directives;
        };
    }

    Member member() throws Exception {
        return TestMember.discovery().on(this, "etcd");
    }

    private String discovery() {
        List<String> lines = new ArrayList<>(List.of(
                "property LoadState=loaded",
                "property NeedDaemonReload=yes",
                "user 0",
                "clock 100",
                "data_space 9999 /d/data"));
        lines.addAll(
                stopped
                        ? List.of("property ActiveState=inactive", "data - 0 1 - /d/data")
                        : List.of(
                                "property ActiveState=active",
                                "property SubState=running",
                                "pid 7",
                                "age 100",
                                "cwd /",
                                "exe_version " + running,
                                "cmdline etcd",
                                "cmdline --listen-peer-urls=http://10.0.0.1:2380",
                                "data - 0 1 open /d/data"));
        lines.addAll(
                switch (style) {
                    case UNIT ->
                        List.of(
                                TestMember.unit(definition() + directives),
                                "binary etcd 11 " + installed + " - /bin/etcd");
                    case POD ->
                        List.of(
                                TestMember.pod(MANIFEST, installed, definition()),
                                "live_image " + running + " previous");
                    case CONTAINER ->
                        List.of(
                                TestMember.unit(definition() + directives),
                                "container engine docker",
                                "container id 1",
                                "container name etcd",
                                "container image etcd:v" + running,
                                "container mount bind||/d|/d",
                                "open_data /d/data",
                                "open_wal /d/data/member/wal");
                });
        lines.addAll(discovered);
        return String.join("\n", lines);
    }

    static boolean is(Script script, String resource) {
        return switch (resource) {
            case "access/probe/member.sh" -> script.text().equals(ProbeScripts.MEMBER);
            case IMAGE_QUERY -> script.text().contains("echo absent");
            case "access/probe/process.sh" -> script.text().equals(ProbeScripts.PROCESS);
            default ->
                script.text()
                        .endsWith(
                                ScriptFactory.text(EtcdModules.class, resource).replaceFirst("(#.*\n)*", ""));
        };
    }

    @Override
    public ScriptResult run(Script script) {
        count(script);
        return killed.test(script) || is(script, "access/probe/process.sh")
                ? new ScriptResult(137, "", "")
                : new ScriptResult(0, output(script), "");
    }

    private String output(Script script) {
        List<String> args = script.parameters().stream()
                .map(value -> ((Value.Scalar) value).written().replace("/proc/7/root", ""))
                .toList();
        if (is(script, "access/probe/member.sh")) {
            return discovery();
        } else if (script.text().equals(ProbeScripts.SERVERS) || script.text().equals(ProbeScripts.SERVERS_IF_ANY)) {
            return "unit etcd etcd.service loaded active 0\nserver 7 etcd.service";
        } else if (script.text().contains("-p Version")) {
            return "yes";
        } else if (is(script, "member/start/stores.sh")) {
            return (database(args.get(0)).isPresent() ? "database yes\n" : "")
                    + (database(args.get(1).replace("/member/wal", "")).isPresent() ? "wal yes\n" : "")
                    + (snapshot.isEmpty() ? "" : "snapshot " + snapshot + "\n")
                    + database(args.get(2))
                            .map(_ -> args.get(0).equals(args.get(2)) ? "previous same" : "previous other")
                            .orElse("");
        } else if (!args.isEmpty() && args.getFirst().endsWith("/member/snap/db")) {
            return database(args.getFirst().replace("/member/snap/db", ""))
                    .map(TestDatabase::bytes)
                    .map(bytes -> args.size() == 1
                            ? String.valueOf(bytes.length)
                            : Base64.getEncoder()
                                    .encodeToString(Arrays.copyOfRange(
                                            bytes, 512 * Integer.parseInt(args.get(1)), bytes.length)))
                    .orElse("");
        }
        return answers.entrySet().stream()
                .filter(answer -> is(script, answer.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    private Optional<TestDatabase> database(String directory) {
        return Optional.ofNullable(databases.get(directory))
                .or(() -> Optional.of(new TestDatabase(running, 100, 50, members, auth))
                        .filter(_ -> directory.equals("/d/data")));
    }

    @Override
    public Optional<byte[]> read(String path, long limit) {
        count(path);
        return Optional.ofNullable(files.get(path));
    }

    @Override
    public void prefetch(List<Script> scripts, List<String> paths) {
        roundTrips.incrementAndGet();
        prefetched.addAll(scripts);
        prefetched.addAll(paths);
    }

    private void count(Object request) {
        if (!prefetched.contains(request)) {
            roundTrips.incrementAndGet();
        }
    }

    @Override
    public ByteChannel connect(String address, int port, Duration deadline) throws Failure {
        throw Failure.of(Failure.Kind.FAILED, "connection refused").reason(PortReason.CONNECTION_REFUSED);
    }

    /** Answers for the member's API, as if the guard had just queried it. */
    @Override
    @SuppressWarnings("unchecked") // only a report is shared under such a key
    public <T> T share(Object question, Duration lifetime, Parallel.Piece<T> ask) throws Failure, InterruptedException {
        if (!ClusterQuery.class.equals(question.getClass().getEnclosingClass())) {
            return ask.run();
        }
        List<ListedMember> listed = IntStream.rangeClosed(1, hasQuorum ? members : 0)
                .mapToObj(id -> new ListedMember(
                        id, "m" + id, List.of("http://m" + id + ":2380"), List.of("http://m" + id + ":2379"), false))
                .toList();
        MemberStatus status = StatusBuilder.member(1)
                .cluster(9)
                .version(running)
                .leader(hasQuorum ? 1 : 0)
                .build();
        return (T) new MemberReport.Answered(name(), status, running, listed, alarms, Optional.empty());
    }

    @Override
    public boolean isPlanning() {
        return accepted.isEmpty();
    }

    @Override
    public boolean proceedsDespite(Hazard hazard) {
        return isPlanning() || accepted.orElseThrow().applyTo(hazard).isAccepted();
    }
}
