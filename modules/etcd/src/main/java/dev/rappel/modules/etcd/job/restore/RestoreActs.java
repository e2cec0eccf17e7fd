package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.MayStart;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceReplacement;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.discovery.MemberTimeouts;
import dev.rappel.modules.etcd.member.discovery.Supervisor;
import dev.rappel.modules.systemd.DependentUnits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The acts that move a member into the new cluster, in execution order. */
record RestoreActs(MemberToRestore member, RestoreArguments args, SnapshotSummary snapshot) {
    /** Once the restored data is in place, a repeated step moves nothing. */
    private static final String REQUIRE_CLOSED = MemberScripts.REQUIRE_CLOSED
            + "[ ! -d \"$1/restoring/data/member\" ] || require_closed \"$1\" \"$2\" || exit\n";

    private static final Duration DIRECTORY_TIMEOUT = Duration.ofSeconds(60);

    Act prepare() {
        String directory = member.stagingDirectory();
        String file = directory + "/snapshot.db";
        List<String> arguments = new ArrayList<>(List.of(member.dataDir()));
        Optional<ImageRestoreTool> imageTool = ImageRestoreTool.of(member.member());
        arguments.addAll(imageTool.map(tool -> tool.command(directory)).orElseGet(() -> List.of(member.tool())));
        arguments.addAll(List.of("snapshot", "restore", file));
        arguments.addAll(List.of("--name", member.name(), "--initial-cluster", args.members()));
        arguments.addAll(List.of("--initial-advertise-peer-urls", member.peerUrls()));
        if (!snapshot.hasHash()) {
            arguments.add("--skip-hash-check");
        }
        return Act.quiet(
                Act.Kind.CREATE,
                directory,
                "the data of the snapshot, %s, staged next to the current data"
                        .formatted(QuantityText.size(snapshot.content().size())),
                step(
                        MemberScripts.DIRECTORY_FUNCTIONS + text("folder.sh"),
                        DIRECTORY_TIMEOUT,
                        member.dataDir(),
                        member.owner()),
                new Step.Put(new Upload(snapshot.content(), file, "600", Optional.empty())),
                step(
                        imageTool.map(ImageRestoreTool::functions).orElse("")
                                + MemberScripts.DIRECTORY_FUNCTIONS
                                + text("unpack.sh"),
                        args.deadline(),
                        arguments.toArray(String[]::new)));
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
                        step(REQUIRE_CLOSED + text("replace.sh"), args.deadline(), member.dataDir(), member.walDir()))
                .withAddedEffects(List.of(new ServiceReplacement()));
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

    private static Step step(String script, Duration deadline, String... parameters) {
        return new Step.Run(Script.of(script, deadline, ScriptFactory.values(Stream.of(parameters))));
    }

    private static String text(String script) {
        return ScriptFactory.text(RestoreActs.class, script);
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

    /**
     * Adds environment variables to a step. Each run recomputes them, so they are not part of the
     * plan.
     */
    static Step with(Map<String, String> variables, Step step) {
        if (!(step instanceof Step.Run(Script script))) {
            return step;
        }
        LinkedHashMap<String, Value> environment = new LinkedHashMap<>(script.environment());
        variables.forEach((name, value) -> environment.put(name, new Value.Text(value)));
        return new Step.Run(new Script(script.text(), script.parameters(), environment, script.deadline()));
    }
}
