package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.EtcdContainer;
import dev.rappel.modules.etcd.access.probe.ProbeScripts;
import dev.rappel.modules.systemd.DependentUnits;
import dev.rappel.modules.systemd.UnreadUnitFiles;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Creates steps from this package's scripts, and runs steps on a host. */
public final class MemberScripts {
    /** The staging directory, with one subdirectory per version. */
    public static final String STAGING_DIRECTORY = "/var/lib/rappel/etcd";

    /** The shell functions that find a static pod's process, manifest and images. */
    public static final String POD_FUNCTIONS =
            ProbeScripts.FUNCTIONS + ProbeScripts.POD_IMAGE_FUNCTIONS + MemberDiscovery.text("pod-steps.sh");

    /** The shell functions that create and check a member's directories. */
    public static final String DIRECTORY_FUNCTIONS = MemberDiscovery.text("directories.sh");

    /** The shell function {@code require_closed DATA WAL}, for a step that moves a member's data. */
    public static final String REQUIRE_CLOSED = MemberDiscovery.text("open-data.sh");

    /** The shell functions that look for a member's data beneath the file systems that are mounted over it. */
    public static final String HIDDEN_DATA_FUNCTIONS = MemberDiscovery.text("hidden-data.sh");

    private MemberScripts() {}

    /** Returns a step that runs a script resource of this package. */
    public static Step run(String resource, Duration deadline, String... parameters) {
        return ScriptFactory.step(MemberDiscovery.text(resource), deadline, parameters);
    }

    /**
     * Returns a step that starts or stops a member's unit.
     *
     * @param parameters the arguments of {@code start.sh}
     */
    public static Step start(Duration deadline, String... parameters) {
        return ScriptFactory.step(
                DependentUnits.SCRIPT
                        + DependentUnits.LISTS
                        + UnreadUnitFiles.SCRIPT
                        + MemberDiscovery.text("start.sh"),
                deadline,
                parameters);
    }

    /** Returns a step that first records the member's container, by which discovery finds it while it is down. */
    static Step notingContainer(Member member, Step step) {
        EtcdContainer container = member.container().orElseThrow().current();
        Script script = ((Step.Run) step).script();
        return new Step.Run(Script.of(
                ProbeScripts.CONTAINER_FUNCTIONS + MemberDiscovery.text("container-note.sh") + script.text(),
                script.deadline(),
                Stream.concat(
                                Stream.of(member.unit(), container.engine(), container.name())
                                        .map(Value.Text::new),
                                script.parameters().stream())
                        .toArray(Value[]::new)));
    }

    /** Returns a step that runs a script resource with the static pod helpers. */
    public static Step pod(String resource, Duration deadline, String... parameters) {
        return ScriptFactory.step(withPodFunctions(resource), deadline, parameters);
    }

    /** Returns a script resource preceded by the static pod helpers. */
    public static String withPodFunctions(String resource) {
        return POD_FUNCTIONS + MemberDiscovery.text("pod-logs.sh") + MemberDiscovery.text(resource);
    }

    /** Returns a step that removes what {@code place.sh} created, except a directory that the operator has edited. */
    public static Step unplace(Duration deadline, String... parameters) {
        return ScriptFactory.step(withEditedFiles("unplace.sh"), deadline, parameters);
    }

    /** Returns a script resource preceded by the function that detects edits in a version directory. */
    public static String withEditedFiles(String resource) {
        return MemberDiscovery.text("edited-files.sh") + MemberDiscovery.text(resource);
    }

    /**
     * Runs steps in order.
     *
     * @param what the error message if a step fails
     */
    public static void all(HostAccess host, String what, List<Step> steps) throws Failure, InterruptedException {
        for (Step step : steps) {
            var _ = one(host, what, step);
        }
    }

    /** Runs a step and returns its standard output, which is empty unless it is a script. */
    public static String one(HostAccess host, String what, Step step) throws Failure, InterruptedException {
        ScriptResult result = StepRunner.run(host, step);
        if (!result.ok()) {
            Failure failure = StepRunner.failure(what, result);
            // etcd prints its error first, and its usage after that.
            throw result.lines().stream().findFirst().map(failure::why).orElse(failure);
        }
        return result.out();
    }
}
