package dev.rappel.modules.etcd.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.config.ParsedPodManifest;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.MemberScripts;
import dev.rappel.modules.etcd.snapshot.RestoreCommand;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.List;
import java.util.Optional;

/** The restore tool of a static pod, whose host usually has it only inside the image. */
record PodRestoreTool(String image, VersionNumber version) {
    /** The shell functions that {@link #command} needs. */
    static final String FUNCTIONS =
            MemberScripts.POD_FUNCTIONS + ScriptFactory.text(PodRestoreTool.class, "pod-tool.sh");

    /** Returns empty for a unit, and for an image of unknown version. */
    static Optional<PodRestoreTool> of(DiscoveredMember member) {
        return member.manifest()
                .flatMap(ParsedPodManifest::imageName)
                .flatMap(image -> member.installed().map(version -> new PodRestoreTool(image, version)));
    }

    /** Whether the tool can be run on the host. Does not mount the image. */
    boolean isAvailable(HostAccess host) throws Failure, InterruptedException {
        return host.run(ScriptFactory.reading(FUNCTIONS + "find_tool \"$1\" || can_mount \"$2\"", minor(), image))
                .ok();
    }

    boolean canBumpRevision() {
        return RestoreCommand.canBumpRevision(version);
    }

    List<String> command() {
        return List.of("pod_tool", minor(), image);
    }

    private String minor() {
        return MinorVersion.of(version).toString();
    }
}
