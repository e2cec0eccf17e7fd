package dev.rappel.modules.etcd.change.restart;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DisruptingModule;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.passwords.EmptyPasswords;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Stops a member that lets anybody log in. Unlike {@code etcd.stop}, it has no undo, which would expose the member again. */
public record StopExposedModule(MemberDiscovery discovery)
        implements DisruptingModule<MemberStopArguments, StopExposedModule.State> {

    /** @param exposed the member, if it is running and has to stop */
    record State(Optional<Member> exposed) {}

    public static final ModuleSpec<MemberStopArguments> SPEC = ModuleSpec.of(
                    "etcd.stop_exposed", MemberStopArguments.class, """
            Stops the member if authentication is on and it accepts an empty password that another member rejects. \
            The guard refuses if the quorum needs the member. No rollback starts it again. Run it in the `always` of \
            a failed `etcd.password_watch`, delegated to each of the `hosts`, as `etcd/check-passwords.yml` does.\
            """, """
            - name: Stop the member if it accepts an empty password
              etcd.stop_exposed:
              become: true
            """)
            .results(Outputs.bool("stopped", "Whether the task has stopped the member."));

    @Override
    public ModuleSpec<MemberStopArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<MemberStopArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            EmptyPasswords found = EmptyPasswords.find(host.partitionHosts(), MemberAccessByHost.of(call));
            return new State(
                    found.exposes(host.name())
                            ? Optional.of(
                                    discovery.on(host, call.args().access().unit()))
                            : Optional.empty());
        });
    }

    @Override
    public Change<State> diff(State state, ModuleCall<MemberStopArguments> call) {
        return state.exposed()
                .<Change<State>>map(member -> new Change.Some<>(
                        List.of(MemberStopModule.stop(member, call.args().deadline())),
                        new State(Optional.empty()),
                        Set.of()))
                .orElseGet(Change.None::new);
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<MemberStopArguments> call, Act act)
            throws Failure, InterruptedException {
        Member member = discovery.on(host, call.args().access().unit());
        MemberScripts.all(host, act.subject() + " was not stopped", act.steps());
        host.reportOutcome("%s STOPPED on %s; when you are ready to set the passwords, start it there: %s"
                .formatted(act.subject(), host.name(), startCommand(host, member)));
        return ModuleCall.nothing();
    }

    private static String startCommand(HostAccess host, Member member) {
        return member.deployment()
                .unit()
                .map(unit -> "systemctl start " + ShellWords.quote(unit.name()))
                .orElse("run the task etcd.start on " + host.name());
    }

    @Override
    public Undo undo(State before, ModuleCall<MemberStopArguments> call, Change.Some<State> change) {
        return new Undo.Impossible("the member would accept an empty password again");
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<MemberStopArguments> call) {
        return new ResultBuilder().put("stopped", call.done().isPresent()).fields();
    }
}
