package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.member.discovery.ImageName;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberFile;
import dev.rappel.modules.etcd.member.discovery.PodManifests;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The kubelet's manifest of a static pod. Discovery reports Rappel's draft in its place, which only etcd modules install. */
public final class LiveManifest {
    private static final long MAX_BYTES = 1 << 20;

    private LiveManifest() {}

    /** Returns the member as the kubelet starts it by itself. */
    public static Member withoutDraft(HostAccess host, Member member) throws Failure, InterruptedException {
        // Only a draft with other options has a modification time.
        if (member.files().stream().noneMatch(text -> isManifest(text) && text.changed() > 0)) {
            return member;
        }
        return host.read(member.pod().orElseThrow().manifest(), MAX_BYTES)
                .map(live -> replace(member, draft -> draft.with(new String(live, StandardCharsets.UTF_8), 0)))
                .orElse(member);
    }

    /** Returns the start with the manifest that the kubelet will run, under the name of the file that an operator edits. */
    public static MemberStart withLivePath(MemberStart start) {
        String live = start.member().pod().map(Deployment.Pod::manifest).orElse("");
        if (live.isEmpty() || start.occasion() == Occasion.NEW_MEMBER) {
            return start;
        }
        Optional<PodManifests> manifests = PodManifests.of(start.member());
        Optional<String> winner = manifests.flatMap(PodManifests::winner);
        if (winner.isEmpty()) {
            Member member = replace(
                    start.member(),
                    text -> new MemberFile(text.role(), live, text.text(), text.mode(), text.owner(), text.changed()));
            return start.withMember(
                    member, MemberStart.of(start.occasion(), member).config());
        }
        return withWinner(start, manifests.orElseThrow(), winner.get());
    }

    private static MemberStart withWinner(MemberStart start, PodManifests manifests, String winner) {
        Deployment.Pod pod = start.member().pod().orElseThrow();
        String path = manifests.path(winner);
        Map<String, String> others = new HashMap<>(manifests.texts());
        String content = Objects.requireNonNull(others.remove(winner));
        Member member = replace(
                        start.member(),
                        text -> new MemberFile(text.role(), path, content, text.mode(), text.owner(), text.changed()))
                .withDeployment(new Deployment.Pod(path, pod.state(), false, pod.node()).withOtherManifests(others));
        MemberStart next = MemberStart.of(
                start.occasion(),
                member,
                member.nextImage().flatMap(ImageName::version).or(start::version));
        return new MemberStart(
                start.occasion(),
                member,
                next.config(),
                next.version(),
                start.traits(),
                start.uncertain(),
                start.lastSeen(),
                start.peerUrls());
    }

    private static Member replace(Member member, UnaryOperator<MemberFile> edit) {
        return member.withFiles(member.files().stream()
                .map(text -> isManifest(text) ? edit.apply(text) : text)
                .toList());
    }

    private static boolean isManifest(MemberFile text) {
        return text.role() == MemberFile.Role.MANIFEST;
    }
}
