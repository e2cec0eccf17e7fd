package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberFile;
import dev.rappel.modules.etcd.member.discovery.MemberFile.Role;
import dev.rappel.modules.etcd.member.discovery.PodManifests;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Applies planned writes and removals to the files that configure a member. Performs no I/O. */
public final class PlannedConfigFiles {
    private PlannedConfigFiles() {}

    /** Returns the member with the edits of earlier tasks, as far as their results are known. */
    public static Member afterAll(Member observed, List<Act> earlier) {
        Member member = observed;
        for (Act act : earlier) {
            if (act.kind().changes() && !FileImpact.changesOnlyPermissions(act) && configures(member, act)) {
                member = after(member, act).orElse(member);
            }
        }
        return member;
    }

    /** Whether an act is on a file from which the member takes its options, on a new drop-in of its unit, or on a file that may override its manifest. */
    static boolean configures(Member member, Act act) {
        return find(member, act).isPresent()
                || isDropIn(member, act.subject())
                || otherManifest(member, act).isPresent();
    }

    /** Returns the member after such an act; empty if the file's new text is unknown. */
    static Optional<Member> after(Member member, Act act) {
        Optional<MemberFile> old = find(member, act);
        Optional<String> other = otherManifest(member, act).filter(_ -> old.isEmpty());
        if (other.isPresent()) {
            return withOtherManifest(member, other.get(), act);
        }
        boolean isManifest = old.filter(text -> text.role() == Role.MANIFEST).isPresent();
        List<MemberFile> texts = new ArrayList<>(member.files());
        if (act.kind() == Act.Kind.REMOVE) {
            if (isManifest) {
                // The pod is only stopped, unless a copy takes over. The kubelet skips an empty file as it does a
                // missing one.
                Member emptied = withManifestText(member, "");
                return Optional.of(
                        PodManifests.of(emptied).flatMap(PodManifests::winner).isPresent() ? emptied : member);
            }
            old.ifPresent(texts::remove);
            return Optional.of(member.withFiles(texts));
        }
        // An act that was planned from another text, or whose secrets the journal has masked, predicts nothing. The
        // script of a running member has not been read.
        String present = old.map(MemberFile::text).orElse("");
        Optional<String> written = act.difference()
                .filter(diff -> act.kind() == Act.Kind.CREATE
                        || act.disrupts()
                        || present.isEmpty()
                        || text(diff.before()).equals(present))
                .map(diff -> text(diff.after()));
        if (written.isEmpty()) {
            return Optional.empty();
        }
        if (old.isPresent()) {
            texts.set(
                    texts.indexOf(old.get()),
                    old.get().with(written.get(), member.host().clock()));
        } else {
            // systemd applies drop-ins in the order of their names, wherever they are.
            int position = 0;
            while (position < texts.size()
                    && !(isDropIn(member, texts.get(position).path())
                            && name(texts.get(position).path()).compareTo(name(act.subject())) > 0)) {
                position++;
            }
            texts.add(position, newDropIn(act, written.get(), member.host().clock()));
        }
        return Optional.of(member.withFiles(texts));
    }

    /** Returns the name of the file that an act is on, if that is beside the member's manifest and may define its pod. */
    private static Optional<String> otherManifest(Member member, Act act) {
        String name = name(act.subject());
        return member.pod()
                .filter(pod -> act.subject()
                        .equals(Path.of(pod.manifest()).resolveSibling(name).toString()))
                .filter(pod -> name.startsWith("etcd")
                        || PodManifests.of(member)
                                .filter(manifests -> manifests.strays().contains(name))
                                .isPresent())
                .map(_ -> name);
    }

    private static Optional<Member> withOtherManifest(Member member, String name, Act act) {
        Deployment.Pod pod = member.pod().orElseThrow();
        Map<String, String> others = new HashMap<>(pod.node().otherManifests());
        if (act.kind() == Act.Kind.REMOVE) {
            others.remove(name);
        } else if (act.difference().isPresent()) {
            others.put(name, text(act.difference().get().after()));
        } else {
            return Optional.empty();
        }
        // The running process may be that of the other file, so it is no evidence that the member's own one works.
        return Optional.of(
                withManifestText(member, member.manifest().orElseThrow().text())
                        .withDeployment(pod.withOtherManifests(others)));
    }

    private static Member withManifestText(Member member, String text) {
        return member.withFiles(member.files().stream()
                .map(file -> file.role() == Role.MANIFEST
                        ? file.with(text, member.host().clock())
                        : file)
                .toList());
    }

    /** Has the mode as discovery will report it, because a later edit keeps it. */
    private static MemberFile newDropIn(Act act, String text, double time) {
        String mode = act.steps().stream()
                .flatMap(step -> step instanceof Step.Put(Upload upload) ? Stream.of(upload.mode()) : Stream.empty())
                .findFirst()
                .orElse("644");
        return new MemberFile(Role.UNIT, act.subject(), text, mode.replaceFirst("^0+(?=.)", ""), "root:root", time);
    }

    /** Returns the member as a static pod whose manifest an act is about to create. */
    static Member withManifest(Member member, Act act) {
        Deployment.Pod.Node node = new Deployment.Pod.Node(true, Map.of(), Optional.empty(), Optional.empty());
        return member.withDeployment(
                        new Deployment.Pod(act.subject(), member.deployment().state(), false, node))
                .withFiles(List.of(new MemberFile(
                        Role.MANIFEST, act.subject(), "", "", "", member.host().clock())));
    }

    /** Returns the member with the environment and configuration files that it names; empty if one of them is unknown. */
    static Optional<Member> withNamedFiles(MemberStart start, List<Act> acts) {
        return withFiles(start.member(), Role.ENVIRONMENT, start.environmentFiles(), acts)
                .flatMap(member -> withFiles(
                        member,
                        Role.CONFIG,
                        MemberStart.of(start.occasion(), member).config().configFile().stream()
                                .toList(),
                        acts));
    }

    private static Optional<Member> withFiles(Member member, Role role, List<String> paths, List<Act> acts) {
        List<MemberFile> texts = new ArrayList<>(member.files());
        texts.removeIf(text -> text.role() == role);
        for (String path : paths) {
            Optional<MemberFile> file = member.files().stream()
                    .filter(text -> text.role() == role && text.path().equals(path))
                    .findFirst()
                    .or(() -> acts.reversed().stream()
                            .filter(act -> act.subject().equals(path) && !FileImpact.changesOnlyPermissions(act))
                            .findFirst()
                            .flatMap(Act::difference)
                            .map(diff -> text(diff.after()))
                            .filter(text -> !text.isEmpty())
                            .map(text -> new MemberFile(
                                    role, path, text, "", "", member.host().clock())));
            if (file.isEmpty()) {
                return Optional.empty();
            }
            texts.add(file.get());
        }
        return Optional.of(member.withFiles(texts));
    }

    private static Optional<MemberFile> find(Member member, Act act) {
        List<String> paths = List.of(act.subject(), act.place());
        return member.files().stream()
                .filter(text -> text.role() != Role.LINK && text.role() != Role.TRUSTED)
                .filter(text -> paths.contains(text.path())
                        || (text.role() == Role.MANIFEST
                                && paths.contains(member.pod().orElseThrow().manifest())))
                .findFirst();
    }

    private static boolean isDropIn(Member member, String path) {
        return path.matches(".*/systemd/system/" + Pattern.quote(member.unit()) + "\\.d/[^/.][^/]*\\.conf");
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static String text(Value value) {
        return (value instanceof Value.Secret secret ? secret.reveal() : value) instanceof Value.Scalar scalar
                ? scalar.written()
                : "";
    }
}
