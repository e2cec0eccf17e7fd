package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.tls.HostTls;
import dev.rappel.modules.etcd.format.config.ConfigTranslation;
import dev.rappel.modules.etcd.format.config.OptionSetter;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.ConfigFileInstaller;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.peer.PeerUrlCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A static pod that becomes a new member under its old name, at the address where it listens. */
record RejoiningPod(Member pod, MinorVersion minor) {

    /**
     * @param minor the version that a new member must run
     * @throws Failure of kind REFUSED if the pod could not start as a new member
     */
    static RejoiningPod of(Member pod, MinorVersion minor) throws Failure {
        Optional<HostProblem> problem = pod.supervisor().refusal(pod);
        if (problem.isPresent()) {
            throw Failure.of(Failure.Kind.REFUSED, problem.get().what())
                    .help(problem.get().help());
        }
        if (!pod.installedMinor().equals(Optional.of(minor))) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "a new member must run etcd %s, but the static pod's image is another version"
                                    .formatted(minor))
                    .help("run `kubeadm reset` on the node, then run again to add it as a new node");
        }
        return new RejoiningPod(pod, minor);
    }

    String name() {
        return pod.option("name").orElse("default");
    }

    /**
     * Returns its peer URLs, sorted as in a member list. {@code initial-advertise-peer-urls} counts only if it leads to
     * one of the listeners, because etcd has ignored it since the member's first start.
     *
     * @param peer a URL of another member, to find the address of a pod that listens on all
     */
    List<String> peerUrls(NewMemberAddresses addresses, String peer) throws Failure, InterruptedException {
        String listenUrls = PeerUrlCheck.listenUrls(pod.config(minor));
        List<String> initial = pod.option("initial-advertise-peer-urls").stream()
                .flatMap(urls -> Stream.of(urls.split(",", -1)))
                .sorted()
                .toList();
        if (PeerUrlCheck.serves(listenUrls, initial) && addresses.mayBeOwn(initial)) {
            return initial;
        }
        SortedSet<String> urls = new TreeSet<>();
        for (String written : listenUrls.split(",", -1)) {
            Endpoint.Url url = Endpoint.Url.parse(written);
            boolean wildcard = url.host().matches("[0:.]+");
            if (wildcard || !Endpoint.isLocal(url.host())) {
                String address = addresses.given().isPresent()
                        ? addresses.given().get()
                        : wildcard
                                ? addresses.routeSource(Endpoint.Url.parse(peer).host())
                                : url.host();
                urls.add(NameAndAddressMapping.replaceHost(written, Map.of(url.host(), address)));
            }
        }
        if (urls.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, "the static pod listens for peers only at " + listenUrls)
                    .help("set listen-peer-urls in its manifest to an address that the other members can reach");
        }
        return List.copyOf(urls);
    }

    /** Reads the file that an option refers to; empty if the option is not set. */
    Optional<TlsFile> pem(HostAccess host, String option) throws Failure, InterruptedException {
        Optional<String> path = pod.hostPath(option);
        if (path.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(HostTls.file(host, path.get())
                .orElseThrow(() -> Failure.of(
                                Failure.Kind.REFUSED,
                                "the static pod's %s, %s, does not exist".formatted(option, path.get()))
                        .help("restore the node's certificates")));
    }

    /** Returns the acts that make the pod join the existing cluster. The first node's would bootstrap a new one. */
    List<Act> configure(JoiningMember identity) throws Failure {
        ConfigTranslation change =
                OptionSetter.set(pod.config(minor), minor, identity.initialOptions(), "to join the cluster");
        if (!change.refusals().isEmpty()) {
            ConfigTranslation.Refusal first = change.refusals().getFirst();
            throw Failure.of(Failure.Kind.REFUSED, first.setting() + ": " + first.why())
                    .help(first.help());
        }
        // The member list includes the hosts that join before this one.
        return change.files().stream()
                .map(file -> ConfigFileInstaller.write(pod, change, file, List.of())
                        .withAddedEffects(List.of(Approval.CONTENT_KNOWN_LATER)))
                .toList();
    }
}
