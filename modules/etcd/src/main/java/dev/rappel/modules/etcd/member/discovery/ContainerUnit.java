package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.Step;
import dev.rappel.modules.etcd.access.probe.EtcdContainer;
import java.util.Optional;

/** A systemd unit that runs etcd in a Docker or Podman container. */
public final class ContainerUnit extends SystemdUnit {
    @Override
    public Optional<HostProblem> refusal(Member member) {
        return super.refusal(member).or(() -> uninspected(member));
    }

    /** Reports a running container that its engine does not describe. */
    static Optional<HostProblem> uninspected(Member member) {
        EtcdContainer container = member.container().orElseThrow().current();
        return member.process().isEmpty() || container.isInspected()
                ? Optional.empty()
                : Optional.of(new HostProblem(
                        "etcd runs in a container that " + container.engine() + " does not describe",
                        "check `" + container.engine()
                                + " ps` as root; rootless containers and other engines are not supported"));
    }

    @Override
    public Optional<HostProblem> versionRefusal(Member member) {
        return refusal(member)
                .or(() -> VersionOwner.ofContainer(member, member.container().orElseThrow()));
    }

    @Override
    Step control(Member member, MemberTimeouts timeouts, String action) {
        return MemberScripts.notingContainer(member, super.control(member, timeouts, action));
    }
}
