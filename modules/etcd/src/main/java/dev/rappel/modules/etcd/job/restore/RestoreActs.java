package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.MayStart;
import dev.rappel.engine.module.ServiceReplacement;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.discovery.MemberTimeouts;
import dev.rappel.modules.etcd.member.discovery.Supervisor;
import dev.rappel.modules.systemd.DependentUnits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The acts that move a member into the new cluster, in execution order. */
record RestoreActs(MemberToRestore member, RestoreArguments args) {
    /** Once the restored data is in place, a repeated step moves nothing. */
    private static final String REQUIRE_CLOSED = MemberScripts.REQUIRE_CLOSED
            + "[ ! -d \"$1/restoring/data/member\" ] || require_closed \"$1\" \"$2\" || exit\n";

    /** @param given empty for a survivor's data, which a plan does not have yet: see {@link #withUpload} */
    Act prepare(Optional<SnapshotSummary> given) {
        List<String> arguments = new ArrayList<>(List.of("snapshot", "restore", uploadedFile()));
        arguments.addAll(List.of("--name", member.name(), "--initial-cluster", args.members()));
        arguments.addAll(List.of("--initial-advertise-peer-urls", member.peerUrls()));
        if (given.isPresent() && !given.get().hasHash()) {
            arguments.add("--skip-hash-check");
        }
        RestoreScripts scripts = new RestoreScripts(member, args.deadline());
        List<Step> steps = List.of(scripts.createStagingDirectory(), scripts.withTool("unpack.sh", arguments));
        String data = given.map(snapshot -> "the data of the snapshot, "
                        + QuantityText.size(snapshot.content().size()) + ",")
                .orElse("the survivor's data,");
        return Act.quiet(
                Act.Kind.CREATE,
                member.stagingDirectory(),
                data + " staged next to the current data",
                given.map(snapshot -> withUpload(steps, snapshot)).orElse(steps).toArray(Step[]::new));
    }

    /** Completes the steps of {@link #prepare}. */
    List<Step> withUpload(List<Step> steps, SnapshotSummary snapshot) {
        return List.of(
                steps.getFirst(),
                new Step.Put(new Upload(snapshot.content(), uploadedFile(), "600", Optional.empty())),
                steps.getLast());
    }

    private String uploadedFile() {
        return member.stagingDirectory() + "/snapshot.db";
    }

    Act stop() {
        return new Act(
                        Act.Kind.INTERRUPT,
                        member.unit(),
                        "stop" + DependentUnits.describe(member.dependents()),
                        Optional.empty(),
                        true,
                        List.of(supervisor().stop(stopped(), timeouts())))
                .withAddedEffects(List.of(new Disruption(supervisor().target(stopped()), Disruption.Extent.OUTAGE)));
    }

    Act replace() {
        return Act.quiet(
                        Act.Kind.CHANGE,
                        member.dataDir() + "/member",
                        member.hasData()
                                ? "the restored data; the current data is kept as a backup next to it"
                                : "the restored data",
                        ScriptFactory.step(
                                REQUIRE_CLOSED + RestoreScripts.text("replace.sh"),
                                args.deadline(),
                                member.dataDir(),
                                member.walDir()))
                .withAddedEffects(List.of(new ServiceReplacement()));
    }

    Act enable() {
        return Act.quiet(
                Act.Kind.CHANGE,
                member.unit(),
                "enable, so that the member starts with its host",
                ScriptFactory.step(RestoreScripts.text("enable.sh"), member.unit()));
    }

    Act start() {
        return Act.quiet(
                        Act.Kind.CHANGE,
                        member.unit(),
                        "start in the new cluster",
                        args.noBlock()
                                ? supervisor().launch(stopped(), timeouts())
                                : supervisor().start(stopped(), timeouts()))
                .withAddedEffects(List.of(new MayStart(supervisor().target(stopped()), false)));
    }

    private Supervisor supervisor() {
        return member.member().supervisor();
    }

    /** The member without its process, so that the steps are the same whenever that crashes or restarts. */
    private Member stopped() {
        return member.member().stopped();
    }

    private MemberTimeouts timeouts() {
        return new MemberTimeouts(args.deadline(), args.deadline());
    }
}
