package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.etcd.format.config.ParsedPodManifest;
import dev.rappel.modules.etcd.member.discovery.Member;

/** The steps that a kubeadm cluster leaves to the operator. */
final class KubeadmJoin {
    private KubeadmJoin() {}

    /**
     * @param source the host of {@code member}, a healthy static pod
     */
    static String instructions(String host, String source, Member member) {
        return """
            %1$s is not a member yet; kubeadm must add it:
            1. on %2$s: `kubeadm init phase upload-certs --upload-certs`, which prints a KEY
            2. on %2$s: `kubeadm token create --print-join-command --certificate-key KEY`
            3. on %1$s: the `kubeadm join` that this prints; kubeadm's ClusterConfiguration must select %3$s
            4. run this playbook again, also if kubeadm fails: it promotes a learner and checks the cluster\
            """.formatted(
                        host,
                        source,
                        member.manifest().flatMap(ParsedPodManifest::imageName).orElse("the same etcd image"));
    }

    static String afterRemoval(String node) {
        return """
            this node's API server has no etcd without the member. To give it a new one, run this playbook again \
            without etcd_remove. To retire the node, run `kubectl delete node %s`, and on the node `kubeadm reset`, \
            which also deletes the kept data\
            """.formatted(ShellWords.quote(node));
    }
}
