package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.ProbeScripts;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.JournalExplainer;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Waits until a new member serves, and explains from its log why it does not. */
public record FirstQuorumModule(MemberDiscovery discovery)
        implements ReadOnlyModule<FirstQuorumModule.Arguments, Boolean> {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_LOG_LINES = 10;

    /** Arguments of {@code etcd.first_quorum}. */
    public record Arguments(
            @Doc("How long to wait.")
            @DefaultFromVariable("etcd_start_deadline")
            @DefaultValue("60s")
            @ExampleValue("5m")
            Duration timeout,

            @FlattenedRecord MemberAccess access)
            implements EtcdArguments {}

    public static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("etcd.first_quorum", Arguments.class, """
            Waits until a member that `etcd.bootstrap` has started answers a linearizable read. It fails as soon as \
            the member exits, and quotes its log. It writes nothing, so a failed creation can still be corrected.\
            """, """
            - name: Wait until the member serves
              etcd.first_quorum:
              become: true
            """);

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Boolean> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Known<>(call.done().isPresent());
    }

    @Override
    public Change<Boolean> diff(Boolean serves, ModuleCall<Arguments> call) {
        return serves
                ? new Change.None<>()
                : new Change.Some<>(List.of(Act.quiet(Act.Kind.CHECK, "member", "serves")), true, Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act)
            throws Failure, InterruptedException {
        MemberAccess access = call.args().access();
        Countdown countdown = new Countdown(host, call.args().timeout());
        for (Optional<Failure> failure = read(host, access); failure.isPresent(); failure = read(host, access)) {
            Member member = discovery.on(host, access.unit());
            if (member.process().isEmpty()) {
                throw failure(host, member.unit(), "it has exited");
            } else if (countdown.isOver()) {
                throw failure(
                        host,
                        member.unit(),
                        "no read succeeded within %ds (etcd_start_deadline): %s"
                                .formatted(
                                        call.args().timeout().toSeconds(),
                                        failure.get().getMessage()));
            }
            host.reportProgress("waiting for the member to serve " + countdown);
            host.pause(POLL_INTERVAL);
        }
        return ModuleCall.nothing();
    }

    private static Optional<Failure> read(HostAccess host, MemberAccess access) throws InterruptedException {
        try (EtcdClient rpc = new Etcd(host, access).client()) {
            var _ = rpc.read(READ_TIMEOUT);
            return Optional.empty();
        } catch (Failure failure) {
            return MemberReason.of(failure) == MemberReason.LOGIN_NEEDED ? Optional.empty() : Optional.of(failure);
        }
    }

    /** Returns the failure of a first start, with the member's log. */
    static Failure failure(HostAccess host, String unit, String why) throws Failure, InterruptedException {
        List<String> journal = BestEffortQuery.output(host, ScriptFactory.reading(ProbeScripts.UNIT_LOG, unit))
                .lines()
                .toList();
        // Earlier starts may have had other options.
        List<String> log = journal.reversed().stream()
                .takeWhile(line -> !line.startsWith("Starting "))
                .toList()
                .reversed();
        // Elections fill the log of a member that has no quorum.
        List<String> warnings = JournalExplainer.readable(log.stream()
                .filter(line -> !line.matches("\\{\"level\":\"(info|debug)\".*"))
                .toList());
        return Failure.of(Failure.Kind.FAILED, unit + " on " + host.name() + " is not serving")
                .why(why + JournalExplainer.reason(log).map(": "::concat).orElse(""))
                .evidence(warnings.reversed().stream()
                        .distinct()
                        .limit(MAX_LOG_LINES)
                        .toList()
                        .reversed())
                .help("correct the variables, the certificates or the host, and run etcd-create.yml again");
    }

    @Override
    public Value.MapValue result(Boolean serves, ModuleCall<Arguments> call) {
        return ModuleCall.nothing();
    }
}
