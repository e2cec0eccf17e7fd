package dev.rappel.modules.etcd.change.restart;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DelegatedCalls;
import dev.rappel.modules.DisruptingModule;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.change.leadership.LeadershipTransfer;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.PlannedMemberStart;
import dev.rappel.modules.host.BootState;
import dev.rappel.modules.host.RebootArguments;
import dev.rappel.modules.host.RebootModule;
import dev.rappel.modules.systemd.PlannedUnitState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reboots a member's host. Delegates the reboot to {@code reboot}, and the quorum check, the
 * startup checks and the wait for the member to {@code etcd.start}.
 */
public final class MemberRebootModule implements DisruptingModule<MemberRebootArguments, MemberRebootModule.State> {
    /** The host and its member. */
    public record State(BootState host, RestartNeed member) {}

    public static final ModuleSpec<MemberRebootArguments> SPEC = ModuleSpec.of(
                    "etcd.reboot", MemberRebootArguments.class, """
                    Reboots a member's host, like `reboot`. Before the reboot, the guard checks that the \
                    cluster keeps its quorum and transfers leadership. The task ends once the member \
                    is serving again. Refuses to reboot if the member is not enabled at boot, or \
                    would not start with the files on disk.\
                    """, """
                    - name: Boot the new kernel
                      etcd.reboot:
                        only_if_needed: true
                      become: true
                    """)
            .results(RebootModule.SPEC.result().toArray(DeclaredOutput[]::new));

    private final RebootModule reboot = new RebootModule();
    private final MemberRestartModule start;

    public MemberRebootModule(BinaryVersionCache digests) {
        this.start = new MemberRestartModule(digests);
    }

    @Override
    public ModuleSpec<MemberRebootArguments> spec() {
        return SPEC;
    }

    private static ModuleCall<RebootArguments> host(ModuleCall<MemberRebootArguments> call) {
        ModuleCall<RebootArguments> converted =
                new ModuleCall<>(call.args().reboot(), Map.of(), Map.of(), Map.of(), call.secret(), call.done());
        return call.resumed().map(converted::resuming).orElse(converted);
    }

    private static ModuleCall<MemberRestartArguments> member(ModuleCall<MemberRebootArguments> call) {
        return new ModuleCall<>(
                        call.args().start(),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        call.secret(),
                        Optional.empty(),
                        name -> Optional.of(call.on(name).start()))
                .withVariables(call.variables());
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<MemberRebootArguments> call) {
        return new ObservationMethod.Direct<>(host -> new State(
                RebootModule.readBootState(host, call.args().reboot().onlyIfNeeded()),
                start.inspect(host, member(call))));
    }

    @Override
    public State predict(State observed, ModuleCall<MemberRebootArguments> call, List<Act> earlier) {
        return new State(
                reboot.predict(observed.host(), host(call), earlier),
                start.predict(observed.member(), member(call), earlier));
    }

    @Override
    public boolean changesAnything(ModuleCall<MemberRebootArguments> call, List<Act> acts) {
        return reboot.changesAnything(host(call), acts);
    }

    @Override
    public Change<State> diff(State state, ModuleCall<MemberRebootArguments> call) {
        Change<BootState> change = reboot.diff(state.host(), host(call));
        return change instanceof Change.Some<BootState> some
                ? diff(state, call, some)
                : DelegatedCalls.convert(change, _ -> state);
    }

    private Change<State> diff(State state, ModuleCall<MemberRebootArguments> call, Change.Some<BootState> some) {

        Member member = state.member().member();
        return switch (start.diff(state.member(), member(call))) {
            case Change.Blocked<RestartNeed>(String why, String help, Change.Lifted lifted) ->
                new Change.Blocked<>(why, help, lifted);
            case Change.None<RestartNeed> _ ->
                throw new IllegalStateException("etcd.start with `always` planned no change");
            case Change.Some<RestartNeed> _
            when !member.startsWithHost() ->
                new Change.Blocked<>(
                        member.supervisor().describe(member.unit()) + " is not enabled to start at boot",
                        "run `" + member.supervisor().enableCommand(member) + "` on that host",
                        Change.Lifted.BY_ACTS);
            case Change.Some<RestartNeed> starts -> {
                PlannedMemberStart effect = PlannedMemberStart.of(starts.acts().getFirst());
                yield new Change.Some<>(
                        some.acts().stream()
                                .map(act -> act.withAddedEffects(
                                        List.of(effect, new PlannedUnitState(member.unit(), true))))
                                .toList(),
                        new State(some.promised(), starts.promised()),
                        some.unknown());
            }
        };
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<MemberRebootArguments> call, Act act)
            throws Failure, InterruptedException {
        if (LeadershipTransfer.is(act)) {
            return start.act(host, member(call), act);
        }
        if (act.kind() == Act.Kind.CHECK) {
            return reboot.act(host, host(call), act);
        }
        Predicate<MemberAlarm> toleratedAlarms = MemberRestartModule.toleratedAlarms(host, member(call));
        Value.MapValue result = reboot.act(host, host(call), act);
        MemberRestartModule.awaitService(host, member(call), act, toleratedAlarms);
        return result;
    }

    @Override
    public ObservationMethod<Optional<ResumePoint>> resumePoint(ModuleCall<MemberRebootArguments> call, Act act) {
        return reboot.resumePoint(host(call), act);
    }

    @Override
    public Undo undo(State before, ModuleCall<MemberRebootArguments> call, Change.Some<State> change) {
        return RebootModule.UNDO;
    }

    /** Identifies the member's process, so that a restart can be detected. */
    @Override
    public Optional<String> process(State state, ModuleCall<MemberRebootArguments> call) {
        return start.process(state.member(), member(call));
    }

    @Override
    public Optional<ServiceInstance> service(State state, ModuleCall<MemberRebootArguments> call) {
        return start.service(state.member(), member(call));
    }

    /** Gives the reason if the host is not rebooted. */
    @Override
    public Optional<Message> message(State state, ModuleCall<MemberRebootArguments> call) {
        return call.args().reboot().onlyIfNeeded() && call.done().isEmpty()
                ? Optional.of(new Message(new Value.Text("skipped: nothing on the host requires a reboot"), 0))
                : Optional.empty();
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<MemberRebootArguments> call) {
        return reboot.result(state.host(), host(call));
    }

    @Override
    public GuardVerdict guard(HostAccess host, ModuleCall<MemberRebootArguments> call, Act act)
            throws Failure, InterruptedException {
        return start.guard(host, member(call), act);
    }

    /** A rollback does not reboot the host, so it needs no guard. */
    @Override
    public GuardVerdict guardUndo(HostAccess host, ModuleCall<MemberRebootArguments> call, Act act) {
        return GuardVerdict.UNCONDITIONAL;
    }
}
