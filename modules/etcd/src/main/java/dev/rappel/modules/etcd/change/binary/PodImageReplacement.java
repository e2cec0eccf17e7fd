package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.member.discovery.ConfigFileInstaller;
import dev.rappel.modules.etcd.member.discovery.FileRevert;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import java.util.ArrayList;
import java.util.List;

/** Replaces the etcd image in a static pod manifest. */
final class PodImageReplacement extends ImageReplacement {
    /** The tags of the etcd images published by Kubernetes. */
    @Override
    String defaultTag() {
        return "%s-0";
    }

    @Override
    Script lookUp(Member member, String image) {
        return ScriptFactory.reading(MemberScripts.withPodFunctions("find-image.sh"), image);
    }

    @Override
    List<Step> fetch(BinaryState state, String image, String archive) {
        return List.of(MemberScripts.pod("stage-image.sh", TIMEOUT, image, state.version(), archive));
    }

    @Override
    String file(Member member, String image) {
        return member.pod().orElseThrow().manifest();
    }

    @Override
    List<Step> write(Member member, String image) {
        var manifest = member.manifest().orElseThrow();
        List<Step> steps = new ArrayList<>(ConfigFileInstaller.beforeChange(member, manifest.path()));
        steps.add(ConfigFileInstaller.put(
                manifest.path(), manifest.withImage(image), ConfigFileInstaller.found(member, manifest.path())));
        return steps;
    }

    @Override
    public Undo.Steps putBack(BinaryState before, String name) {
        var manifest = before.member().manifest().orElseThrow();
        return ConfigFileInstaller.restore(
                before.member(),
                ConfigFileInstaller.found(before.member(), manifest.path()).orElseThrow(),
                FileRevert.digest(manifest.withImage(image(before))));
    }
}
