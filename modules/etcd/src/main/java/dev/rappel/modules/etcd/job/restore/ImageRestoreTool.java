package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Installation;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import java.util.List;
import java.util.Optional;

/**
 * The restore tool of a static pod or a container, whose host usually has it only inside the image.
 *
 * @param engine {@code docker} or {@code podman}; empty for a static pod
 */
record ImageRestoreTool(String image, VersionNumber version, Optional<String> engine) {
    /** The shell functions for the tool of a static pod, or of any running container. */
    static final String POD_FUNCTIONS =
            MemberScripts.POD_FUNCTIONS + ScriptFactory.text(ImageRestoreTool.class, "pod-tool.sh");

    /** Returns empty for a process of the host, and for an image of unknown version. */
    static Optional<ImageRestoreTool> of(Member member) {
        Optional<String> engine =
                member.container().map(container -> container.current().engine());
        return member.installation() instanceof Installation.Image image
                ? image.version().map(version -> new ImageRestoreTool(image.name(), version, engine))
                : Optional.empty();
    }

    /** Whether the tool or its image is on the host. Neither mounts nor starts the image. */
    boolean isAvailable(HostAccess host) throws Failure, InterruptedException {
        String query = engine.isPresent()
                ? "\"$3\" image inspect \"$2\" > /dev/null 2>&1"
                : "find_tool \"$1\" || can_mount \"$2\"";
        return SafetyQuery.of(
                        "for the restore tool",
                        POD_FUNCTIONS + "if " + query + "; then echo available; fi",
                        minor(),
                        image,
                        engine.orElse(""))
                .lines(host)
                .contains("available");
    }

    boolean canBumpRevision() {
        return EtcdVersions.BUMP_REVISION.includes(version);
    }

    /** Returns the shell functions that {@link #command} needs. */
    String functions() {
        return POD_FUNCTIONS
                + (engine.isPresent() ? ScriptFactory.text(ImageRestoreTool.class, "container-tool.sh") : "");
    }

    /** @param directory has the files that the tool reads and writes */
    List<String> command(String directory) {
        return engine.map(name -> List.of("container_tool", name, minor(), image, directory))
                .orElse(List.of("pod_tool", minor(), image));
    }

    private String minor() {
        return MinorVersion.of(version).toString();
    }
}
