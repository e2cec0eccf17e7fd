package dev.rappel.modules.etcd.host.start;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.host.member.Member;
import dev.rappel.modules.etcd.host.member.MemberFile;
import dev.rappel.modules.etcd.probe.Deployment;
import java.nio.charset.StandardCharsets;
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

    /** Makes findings name the file that an operator edits. */
    static MemberStart withLivePath(MemberStart start) {
        String live = start.member().pod().map(Deployment.Pod::manifest).orElse("");
        if (live.isEmpty() || start.occasion() == Occasion.NEW_MEMBER) {
            return start;
        }
        Member member = replace(
                start.member(),
                text -> new MemberFile(text.role(), live, text.text(), text.mode(), text.owner(), text.changed()));
        return start.withMember(member, MemberStart.of(start.occasion(), member).config());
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
