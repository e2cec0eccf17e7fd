package dev.rappel.modules.etcd.job.tuning;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.metrics.MemberMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Measures the network latency between members and the latency of their disks, and recommends suitable Raft timers.
 */
public record MeasureModule(MemberDiscovery discovery)
        implements ReadOnlyModule<MeasureArguments, MeasureModule.State> {
    /**
     * The measurements of one member.
     *
     * @param roundTrip the round-trip time to the slowest peer, in milliseconds
     * @param timers its configured timers
     */
    record Measured(String host, MemberMetrics metrics, double roundTrip, ElectionTimers timers) {}

    /** The measurements of all members. */
    record State(List<Measured> members) {
        State {
            members = List.copyOf(members);
        }

        double slowest(ToDoubleFunction<MemberMetrics> number) {
            return members.stream()
                    .map(Measured::metrics)
                    .mapToDouble(number)
                    .max()
                    .orElse(0);
        }

        double roundTrip() {
            return members.stream().mapToDouble(Measured::roundTrip).max().orElse(0);
        }

        private List<ElectionTimers> timers() {
            return members.stream().map(Measured::timers).toList();
        }
    }

    private static DeclaredOutput milliseconds(String name, String doc) {
        return Outputs.decimal(name, doc + " In milliseconds.");
    }

    private static DeclaredOutput integer(String name, String doc) {
        return Outputs.integer(name, doc + " In milliseconds.");
    }

    public static final ModuleSpec<MeasureArguments> SPEC = ModuleSpec.of(
                    "etcd.measure", MeasureArguments.class, """
                    Measures peer round trips and disk latency from the members' metrics, and reports \
                    which is slow. If members have run for less than five minutes, their hosts ping each \
                    other instead. Also recommends timers for the network, with intermediate values if a \
                    running cluster needs two passes to reach them. Timers that already suit the network \
                    are kept. Changes nothing.\
                    """, """
                    - etcd.measure:
                      become: true
                      run_once: true
                      register: measured
                    """)
            .results(
                    Outputs.text("verdict", "The bottlenecks, one per line."),
                    Outputs.text("why", "The reason for choosing these timers."),
                    milliseconds("round_trip", "The mean round trip of the slowest pair."),
                    milliseconds("fsync", "The 99th percentile of WAL fsync latency."),
                    milliseconds("commit", "The 99th percentile of backend commit latency."),
                    integer("heartbeat", "The recommended heartbeat interval."),
                    integer("election", "The recommended election timeout."),
                    integer("first_heartbeat", "The heartbeat interval of the first pass."),
                    integer("first_election", "The election timeout of the first pass."));

    @Override
    public ModuleSpec<MeasureArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<MeasureArguments> call) {
        MemberAccessByHost connections = MemberAccessByHost.of(call);
        return new ObservationMethod.Direct<>(host -> {
            List<HostAccess> all = host.partitionHosts();
            List<MemberMetrics> counted = Parallel.all(all, h -> metrics(new Etcd(h, connections)));
            if (!call.args().time().isZero()) {
                host.reportProgress("measuring for " + call.args().time().toSeconds() + " s");
                host.pause(call.args().time());
                List<MemberMetrics> later = new ArrayList<>(Parallel.all(all, h -> metrics(new Etcd(h, connections))));
                for (int i = 0; i < all.size(); i++) {
                    later.set(i, later.get(i).since(counted.get(i)));
                }
                counted = later;
            }
            // Fast responses prove that the network is fast; slow ones may be due to a busy member.
            boolean known =
                    counted.stream().allMatch(m -> m.knowsRoundTrips() && m.roundTrip() <= BottleneckText.SLOW_NETWORK);
            List<Double> pings = known ? List.of() : Parallel.all(all, h -> ping(new Etcd(h, connections)));
            List<ElectionTimers> timers = Parallel.all(all, h -> timers(new Etcd(h, connections)));
            List<Measured> members = new ArrayList<>();
            for (int i = 0; i < all.size(); i++) {
                members.add(new Measured(
                        all.get(i).name(),
                        counted.get(i),
                        known ? counted.get(i).roundTrip() : counted.get(i).network(pings.get(i)),
                        timers.get(i)));
            }
            return new State(members);
        });
    }

    /**
     * Pings all members and returns the longest round-trip time. The host also pings itself, which does not affect
     * the maximum.
     */
    private static double ping(Etcd etcd) throws Failure, InterruptedException {
        List<String> peers = new ArrayList<>();
        try (EtcdClient rpc = etcd.voter()) {
            for (ListedMember member : rpc.members()) {
                Endpoint.Url url = Endpoint.Url.parse(member.peerUrls().getFirst());
                peers.addAll(List.of(url.host(), String.valueOf(url.port())));
            }
        }
        // Fails below unless at least one peer was measured.
        String times = BestEffortQuery.output(
                etcd.host(),
                ScriptFactory.reading(
                        ScriptFactory.text(MeasureModule.class, "ping.sh"), peers.toArray(String[]::new)));
        if (times.strip().equals("missing")) {
            throw Failure.of(Failure.Kind.FAILED, "cannot measure the round trip to any peer")
                    .why("neither ping nor bash is installed")
                    .help("install one of them");
        }
        return times.lines()
                .mapToDouble(Double::parseDouble)
                .max()
                .orElseThrow(() -> Failure.of(Failure.Kind.FAILED, "cannot measure the round trip to any peer")
                        .why("the peers do not respond to ping or accept connections on the peer port")
                        .help("try again once the members have run for a few minutes"));
    }

    private static MemberMetrics metrics(Etcd etcd) throws Failure, InterruptedException {
        try (EtcdClient rpc = etcd.client()) {
            return MemberMetrics.parse(rpc.metrics(), System.currentTimeMillis() / 1000.0);
        }
    }

    private ElectionTimers timers(Etcd etcd) throws Failure, InterruptedException {
        String unit = etcd.access().unit();
        Member member = discovery.on(etcd.host(), unit);
        Optional<MemberConfig> config = member.installedMinor().map(member::config);
        return new ElectionTimers(
                number(config, "heartbeat-interval", ElectionTimers.DEFAULTS.heartbeat()),
                number(config, "election-timeout", ElectionTimers.DEFAULTS.election()));
    }

    private static long number(Optional<MemberConfig> config, String option, long defaultValue) {
        return config.flatMap(c -> c.value(option))
                .filter(value -> value.matches("[0-9]{1,9}"))
                .map(Long::valueOf)
                .orElse(defaultValue);
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<MeasureArguments> call) {
        double roundTrip = state.roundTrip();
        ElectionTimers wanted = call.args().timers(roundTrip, state.timers());
        List<ElectionTimers> passes = wanted.from(state.timers());
        return new ResultBuilder()
                .put("verdict", BottleneckText.of(state))
                .put("why", call.args().heartbeat() > 0 ? "as requested" : ElectionTimers.describeRoundTrip(roundTrip))
                .put("round_trip", decimal(roundTrip))
                .put("fsync", decimal(state.slowest(MemberMetrics::fsync)))
                .put("commit", decimal(state.slowest(MemberMetrics::commit)))
                .put("heartbeat", passes.getLast().heartbeat())
                .put("election", passes.getLast().election())
                .put("first_heartbeat", passes.getFirst().heartbeat())
                .put("first_election", passes.getFirst().election())
                .fields();
    }

    private static Value decimal(double number) {
        return new Value.Decimal(Math.round(number * 10) / 10.0);
    }
}
