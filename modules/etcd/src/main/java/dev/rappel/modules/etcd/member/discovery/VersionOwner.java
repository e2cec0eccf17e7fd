package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.modules.etcd.access.probe.EtcdContainer;
import dev.rappel.modules.etcd.format.config.ImageEdit;
import java.util.Optional;

/** Names who changes a member's version where Rappel does not. */
final class VersionOwner {
    private VersionOwner() {}

    /** Returns why the image of a container cannot be changed. */
    static Optional<HostProblem> ofContainer(Member member, MemberContainer container) {
        EtcdContainer current = container.current();
        if (container.next().isPresent()) {
            return ContainerDataCheck.ofEdit(member)
                    .or(() -> uneditable(member, container.next().get().image()));
        }
        Optional<EtcdContainer.Owner> owner = current.owner()
                .or(() -> Optional.of(EtcdContainer.Owner.KOLLA)
                        .filter(_ -> member.unit().startsWith("kolla-")));
        if (owner.isPresent()) {
            return Optional.of(
                    switch (owner.get()) {
                        case COMPOSE ->
                            refusal(
                                    "Compose",
                                    "change `image:` in the Compose file and run `" + current.engine()
                                            + " compose up -d`, one host at a time");
                        case KOLLA -> refusal("kolla-ansible", "set etcd_tag and run `kolla-ansible upgrade`");
                        case RKE -> refusal("RKE", "change the version in cluster.yml and run `rke up`");
                    });
        }
        return Optional.of(
                container.lifecycle() == MemberContainer.Lifecycle.RECREATED
                        ? new HostProblem(
                                "cannot determine from the files of " + member.unit()
                                        + " how it creates etcd's container",
                                "start etcd with one `" + current.engine()
                                        + " run` in ExecStart or its script, whose image and"
                                        + " flags depend on no condition or command output; or change the image yourself")
                        : refusal(
                                "whoever created the container " + current.name(),
                                "only the container has its configuration: create it again with the tool that deployed it, or let"
                                        + " a unit create it with `" + current.engine() + " run`"));
    }

    static HostProblem refusal(String owner, String help) {
        return new HostProblem("etcd's version belongs to " + owner + ", so Rappel does not change it", help);
    }

    /** Tries an edit, with a tag that keeps the form of the current one. */
    private static Optional<HostProblem> uneditable(Member member, String image) {
        String other = ImageName.withVersion(image, "0.0.0", "v%s");
        return ImageEdit.of(member.sources(), other).isPresent()
                ? Optional.empty()
                : Optional.of(
                        new HostProblem(
                                "the image " + image + " of " + member.unit()
                                        + " is not named in a file that Rappel may edit",
                                "files under /usr/lib, /usr/share and /run belong to their package or generator: name the image in a file under /etc"));
    }
}
