package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.format.config.ConfigTranslation;
import dev.rappel.modules.etcd.format.config.ConfigTranslation.FileChange;
import dev.rappel.modules.etcd.format.config.ImageEdit;
import dev.rappel.modules.etcd.member.discovery.ConfigFileInstaller;
import dev.rappel.modules.etcd.member.discovery.EtcdProcess;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import java.util.List;
import java.util.stream.Stream;

/** Replaces the etcd image in the files of a unit that creates a Docker or Podman container. */
final class ContainerImageReplacement extends ImageReplacement {
    /** The tags of the images that etcd publishes. */
    @Override
    String defaultTag() {
        return "v%s";
    }

    @Override
    public void requireAvailable(HostAccess host, BinaryState state, ModuleCall<BinaryArguments> call)
            throws Failure, InterruptedException {
        Member member = state.member();
        if (state.isOld("etcd") && ImageEdit.of(member.sources(), image(state)).isEmpty()) {
            throw Failure.of(
                            Failure.Kind.REFUSED, "cannot change the image of " + member.unit() + " to " + image(state))
                    .why("its files put the name " + installed(member)
                            + " together from parts, and more than one would change")
                    .help("keep the repository, or write the image's whole name in one place");
        }
        if (!hasImage(member, image(state))) {
            super.requireAvailable(host, state, call);
        }
    }

    @Override
    boolean hasImage(Member member, String image) {
        return member.container().orElseThrow().deployment().images().has(image);
    }

    @Override
    Script lookUp(Member member, String image) {
        return ScriptFactory.reading(MemberDiscovery.text("container-find-image.sh"), engine(member), image);
    }

    @Override
    List<Step> fetch(BinaryState state, String image, String archive) {
        Member member = state.member();
        String etcd = member.process().map(EtcdProcess::exe).orElse("etcd");
        return List.of(
                MemberScripts.run(
                        "container-stage-image.sh", TIMEOUT, engine(member), image, state.version(), etcd, archive),
                record(member, image, state.version(), "staged"));
    }

    @Override
    String file(Member member, String image) {
        return edit(member, image).path();
    }

    @Override
    List<Step> write(Member member, String image) {
        Stream<Step> previous = member.installed().stream()
                .map(version -> record(member, installed(member), version.written(), "replaced"));
        return Stream.concat(previous, fileAct(member, image).steps().stream()).toList();
    }

    @Override
    public Undo.Steps putBack(BinaryState before, String name) {
        return ConfigFileInstaller.undo(before.member(), List.of(fileAct(before.member(), image(before))));
    }

    private static Act fileAct(Member member, String image) {
        FileChange edit = edit(member, image);
        return ConfigFileInstaller.write(
                member, new ConfigTranslation(List.of(), List.of(), List.of(edit), List.of()), edit, List.of());
    }

    private static FileChange edit(Member member, String image) {
        return ImageEdit.of(member.sources(), image).orElseThrow();
    }

    private static Step record(Member member, String image, String version, String role) {
        return MemberScripts.run("container-record-image.sh", TIMEOUT, engine(member), image, version, role);
    }

    private static String engine(Member member) {
        return member.container().orElseThrow().current().engine();
    }
}
