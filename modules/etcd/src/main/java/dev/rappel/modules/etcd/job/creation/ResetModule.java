package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.format.config.BootstrapFile;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberFile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sets the data of a failed creation aside. All members stop before the evidence is read again, so no write can be
 * acknowledged between the check and the rename.
 */
public record ResetModule(MemberDiscovery discovery)
        implements ResultlessModule<ResetModule.Arguments, Optional<Member>> {
    /** Arguments of {@code etcd.create_reset}. */
    public record Arguments(
            @Doc(
                    "`stop`: stop the member; `check`: confirm that none of them has received a write; `set_aside`: rename its data.")
            @ExampleValue("stop")
            String step,

            @Doc("The hosts to reset, from `etcd.create_preflight`.") @ExampleValue("\"{{creation.reset}}\"")
            String hosts,

            @Doc("How long the member may take to stop.")
            @DefaultFromVariable("etcd_start_deadline")
            @DefaultValue("3m")
            @ExampleValue("15m")
            Duration deadline,

            @Doc("The systemd unit of the member.")
            @DefaultFromVariable(MemberAccess.UNIT_VARIABLE)
            @DefaultValue("etcd")
            @ExampleValue("etcd-main")
            String unit,

            @FlattenedRecord NewMemberSettings member) {
        public Arguments {
            if (!step.matches("stop|check|set_aside")) {
                throw new IllegalArgumentException("`step` must be stop, check or set_aside");
            }
        }

        List<String> hostNames() {
            return CommaSeparated.split(List.of(hosts));
        }
    }

    /** Declares that the member will have no data, and may bootstrap again. */
    record DataSetAside() implements Effect {}

    public static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("etcd.create_reset", Arguments.class, """
            Lets the members of a failed creation be installed and started again. Run each step on all hosts before \
            the next. It refuses a member whose WAL has a client's write, and keeps the data as `member.failed-TIME`.\
            """, """
            - name: Stop the members of the failed creation
              etcd.create_reset:
                step: stop
                hosts: etcd1,etcd2,etcd3
              become: true
            """);

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    /** The preflight selects the hosts again, and a corrected creation may have failed too. */
    @Override
    public boolean repeatsOnResume() {
        return true;
    }

    @Override
    public ObservationMethod<Optional<Member>> observe(ModuleCall<Arguments> call) {

        return new ObservationMethod.Direct<>(
                host -> call.done().isEmpty() && call.args().hostNames().contains(host.name())
                        ? Optional.of(discovery.on(host, call.args().unit()))
                        : Optional.empty());
    }

    @Override
    public Change<Optional<Member>> diff(Optional<Member> state, ModuleCall<Arguments> call) {
        if (state.isEmpty()) {
            return new Change.None<>();
        }
        Member member = state.get();
        Optional<MemberFile> file = BootstrapModule.bootstrapFile(member);
        if (file.isEmpty() || member.option("data-dir").isEmpty()) {
            return new Change.Blocked<>(
                    "`etcd.install` has not installed this member", "take `hosts` from `etcd.create_preflight`");
        }
        Act act = switch (call.args().step()) {
            // Not a Disruption: the guard would reserve the cluster with a lease, which is a write.
            case "stop" ->
                Act.quiet(
                        Act.Kind.CHANGE,
                        member.unit(),
                        "stop",
                        ScriptFactory.step(
                                "systemctl stop -- \"$1\"", call.args().deadline(), member.unit()));
            case "check" -> Act.quiet(Act.Kind.CHECK, "WAL", "still has no write");
            default -> setAside(member, file.get());
        };
        return new Change.Some<>(List.of(act), Optional.empty(), Set.of());
    }

    private static Act setAside(Member member, MemberFile file) {
        String dataDir = member.option("data-dir").orElseThrow();
        Optional<String> walDir = member.option("wal-dir");
        BootstrapFile renewed =
                new BootstrapFile(BootstrapFile.parse(file.text()).orElseThrow().token(), true);
        return Act.quiet(
                        Act.Kind.CHANGE,
                        dataDir + "/member",
                        "rename to member.failed-TIME"
                                + walDir.map(wal -> ", and " + wal + " likewise")
                                        .orElse("") + "; " + file.path() + " lets it bootstrap again",
                        ScriptFactory.step(
                                ScriptFactory.text(ResetModule.class, "set-aside.sh"),
                                member.unit(),
                                dataDir,
                                walDir.orElse(""),
                                file.path(),
                                renewed.text()))
                .withEffects(List.of(new DataSetAside()));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act)
            throws Failure, InterruptedException {
        if (!isSafe(host, call)) {
            throw Failure.of(Failure.Kind.REFUSED, "the member was not reset")
                    .why("a member may have received a write, or has started again")
                    .help("run etcd-create.yml again");
        }
        StepRunner.run(host, "the member was not reset", act.steps());
        return ModuleCall.nothing();
    }

    private boolean isSafe(HostAccess host, ModuleCall<Arguments> call) throws Failure, InterruptedException {
        if (!call.args().step().equals("check")) {
            // The other hosts are changing at this moment.
            ResetRules.Evidence own = evidence(host, call);
            return own.history() != WalHistory.USED
                    && (call.args().step().equals("stop") || !own.host().runs());
        }
        List<ResetRules.Evidence> all = Parallel.all(host.partitionHosts(), each -> evidence(each, call));
        List<ResetRules.Evidence> resettable = ResetRules.resettable(all);
        return all.stream()
                .filter(each -> call.args().hostNames().contains(each.host().name())
                        && each.host().hasStarted())
                .allMatch(each -> !each.host().runs() && resettable.contains(each));
    }

    private ResetRules.Evidence evidence(HostAccess host, ModuleCall<Arguments> call)
            throws Failure, InterruptedException {
        Arguments args = call.on(host.name());
        return HostTraces.on(host, discovery, args.unit(), args.member()).evidence(host);
    }

    @Override
    public Undo undo(Optional<Member> before, ModuleCall<Arguments> call, Change.Some<Optional<Member>> change) {
        Member member = before.orElseThrow();
        if (call.args().step().equals("set_aside")) {
            return new Undo.Impossible("the member starts again with empty data");
        }
        // A member whose data has been set aside is disabled, and must wait for its new files.
        return call.args().step().equals("stop")
                ? new Undo.Steps(List.of(ScriptFactory.step(
                        "! systemctl -q is-enabled -- \"$1\" || systemctl --no-block start -- \"$1\"", member.unit())))
                : new Undo.Nothing();
    }
}
