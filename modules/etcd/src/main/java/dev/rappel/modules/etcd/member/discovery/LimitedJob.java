package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.Remedy;
import dev.rappel.engine.text.Failure;

/** The jobs that Rappel does not do for every kind of member, each with what to do instead. The manual has their table. */
public enum LimitedJob {
    ISSUE_CERTIFICATES(
            "issuing certificates",
            "kubeadm renews them without a restart: on each node, run `kubeadm certs renew NAME` for etcd-server, etcd-peer, etcd-healthcheck-client and apiserver-etcd-client",
            "issue them with the tool that deployed the container, and replace the mounted files; etcd loads a new certificate without a restart"),
    RENEW_CERTIFICATES(
            "renewing certificates",
            "",
            "replace the mounted files; etcd loads a new certificate without a restart, and a new CA after etcd-rolling-restart.yml -e etcd_restart_all=true"),
    ENABLE_TLS(
            "enabling TLS",
            "kubeadm creates its members with TLS; for another pod, change its manifest in a playbook of your own, which Rappel guards",
            "change the container's options in a playbook of your own, which Rappel guards, and its peer URL with `etcdctl member update`"),
    CHANGE_ADDRESS(
            "changing addresses",
            "on one node at a time, run `kubeadm reset`, and then `kubeadm join --control-plane` at the new address",
            "run `etcdctl member update`, and create the container with the new URLs; that restarts the member, so "
                    + Remedy.ONE_HOST_AT_A_TIME),
    ADD_MEMBER(
            "adding a member",
            "",
            "run `etcdctl member add --learner`, start a container with the options which that prints, and run `etcdctl member promote`"),
    REMOVE_MEMBER(
            "removing a member",
            "",
            "run `etcdctl member remove`, and then stop the container, or its unit if it has one"),
    CREATE(
            "creating a cluster",
            "a cluster of static pods is created with `kubeadm init`; for a second one, use other hosts",
            "use the tool that deploys the container; for a second cluster, use other hosts"),
    REHEARSE(
            "a rehearsal",
            "try the playbook in a lab: rappel lab up --config kubeadm",
            "try the playbook in a lab: rappel lab up --config docker");

    private final String job;
    private final String insteadForPod;
    private final String insteadForContainer;

    /** @param insteadForPod empty if Rappel does the job for a static pod */
    LimitedJob(String job, String insteadForPod, String insteadForContainer) {
        this.job = job;
        this.insteadForPod = insteadForPod;
        this.insteadForContainer = insteadForContainer;
    }

    /** @throws Failure of kind REFUSED if the job would take the paths and binaries of an image for those of its host */
    public void requireSupported(Member member) throws Failure {
        if (member.container().isPresent()) {
            throw refusal(
                            "etcd in a container",
                            member.container().get().current().engine(),
                            member)
                    .help(insteadForContainer);
        }
        if (member.pod().isPresent() && !insteadForPod.isEmpty()) {
            throw refusal("a static pod", "the kubelet", member).help(insteadForPod);
        }
    }

    /** Returns its name in messages, such as {@code enabling TLS}. */
    @Override
    public String toString() {
        return job;
    }

    private Failure refusal(String kind, String supervisor, Member member) {
        return Failure.of(Failure.Kind.REFUSED, job + " is not supported for " + kind)
                .why(supervisor + " runs the member on " + member.host().node());
    }
}
