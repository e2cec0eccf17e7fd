package dev.rappel.modules.etcd.host.start;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;

/** The kubelet's manifest of a static pod. Discovery reports Rappel's draft in its place, which only etcd modules install. */
public final class LiveManifest {
    private static final long MAX_BYTES = 1 << 20;

    private LiveManifest() {}

    /** Returns the member as the kubelet starts it by itself. */
    public static DiscoveredMember withoutDraft(HostAccess host, DiscoveredMember member)
            throws Failure, InterruptedException {
        // Only a draft with other options has a modification time.
        if (member.texts().stream().noneMatch(text -> isManifest(text) && text.changed() > 0)) {
            return member;
        }
        return host.read(member.property("Manifest"), MAX_BYTES)
                .map(live -> replace(member, draft -> draft.with(new String(live, StandardCharsets.UTF_8), 0)))
                .orElse(member);
    }

    /** Makes findings name the file that an operator edits. */
    static MemberStart withLivePath(MemberStart start) {
        String live = start.member().property("Manifest");
        if (live.isEmpty() || start.occasion() == Occasion.NEW_MEMBER) {
            return start;
        }
        DiscoveredMember member = replace(
                start.member(),
                text -> new DiscoveredMember.FoundText(
                        text.role(), live, text.text(), text.mode(), text.owner(), text.changed()));
        return start.withMember(member, MemberStart.of(start.occasion(), member).config());
    }

    private static DiscoveredMember replace(DiscoveredMember member, UnaryOperator<DiscoveredMember.FoundText> edit) {
        return member.withTexts(member.texts().stream()
                .map(text -> isManifest(text) ? edit.apply(text) : text)
                .toList());
    }

    private static boolean isManifest(DiscoveredMember.FoundText text) {
        return text.role() == DiscoveredMember.Role.MANIFEST;
    }
}
