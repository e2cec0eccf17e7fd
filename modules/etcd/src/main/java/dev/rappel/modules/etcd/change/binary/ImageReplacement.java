package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.member.discovery.ImageName;
import dev.rappel.modules.etcd.member.discovery.Installation;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Changes a member's version by replacing its image. Subclasses know the runtime, and the file that names the image. */
abstract sealed class ImageReplacement implements VersionReplacement
        permits PodImageReplacement, ContainerImageReplacement {
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Returns the format of a version's tag, for an image whose current tag has no version. */
    abstract String defaultTag();

    /** Returns a script that fails if the image cannot be pulled. */
    abstract Script lookUp(Member member, String image);

    /**
     * Returns the steps that get the image onto the host.
     *
     * @param archive the path of an archive with it on the host; empty to pull it
     */
    abstract List<Step> fetch(BinaryState state, String image, String archive);

    /** Returns the file that {@link #write} changes. */
    abstract String file(Member member, String image);

    /** Returns the steps that select the image for the next start. */
    abstract List<Step> write(Member member, String image);

    /** Whether the host has the image, although it is not staged yet. */
    boolean hasImage(Member member, String image) {
        return false;
    }

    @Override
    public BinaryState wanted(Member member, ModuleCall<BinaryArguments> call, Optional<ReleaseArchive> archive)
            throws Failure {
        VersionNumber version = call.args().version();
        Optional<String> image = call.args().image().filter(name -> !name.isEmpty());
        if (image.isEmpty() && ArchiveVersionReader.isMinor(version)) {
            throw Failure.of(
                            Failure.Kind.INVALID,
                            "cannot choose an image for etcd " + version + " without a patch version")
                    .help("specify the full version, such as -e etcd_target="
                            + version
                            + ".17, or the image: -e etcd_image=NAME:TAG");
        }
        String written =
                image.flatMap(ImageName::version).map(VersionNumber::written).orElse(BinaryModule.plain(version));
        String name = image.orElseGet(() -> ImageName.withVersion(installed(member), written, defaultTag()));
        return new BinaryState(member, written, Map.of("etcd", name), false);
    }

    /** Fails if the image is neither on the host, nor in the archive, nor in its registry. */
    @Override
    public void requireAvailable(HostAccess host, BinaryState state, ModuleCall<BinaryArguments> call)
            throws Failure, InterruptedException {
        String image = image(state);
        if (state.isStaged() || !state.isOld("etcd")) {
            return;
        }
        if (call.contents().get("image_archive") instanceof FileContent.Local archive) {
            ImageArchive.requireContains(archive.file(), image);
            return;
        }
        ScriptResult reply =
                host.run(lookUp(state.member(), image).withImpact(new Script.Impact.Shared("find " + image, TIMEOUT)));
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot pull " + image)
                    .why(String.join(" ", reply.lastLines()))
                    .help(
                            "not every etcd patch has an image: choose another with -e etcd_target=VERSION or -e etcd_image=NAME:TAG, or pass it with -e etcd_image_archive=FILE");
        }
    }

    static String installed(Member member) {
        return member.etcd().orElseThrow().location();
    }

    @Override
    public Act stage(BinaryState state, ModuleCall<BinaryArguments> call) {
        String image = Objects.requireNonNull(state.wanted().get("etcd"));
        List<Step> steps = new ArrayList<>();
        String archive = "";
        boolean present = hasImage(state.member(), image);
        if (!present && call.contents().get("image_archive") instanceof FileContent.Local local) {
            archive = MemberScripts.STAGING_DIRECTORY + "/image.tar";
            steps.add(MemberScripts.run("folder.sh", TIMEOUT, MemberScripts.STAGING_DIRECTORY));
            steps.add(new Step.Put(new Upload(local, archive, "600", Optional.of("root:root"))));
        }
        steps.addAll(fetch(state, image, archive));
        return Act.quiet(
                Act.Kind.CREATE,
                image,
                present ? "on the host; verified" : archive.isEmpty() ? "from its registry" : "from the archive",
                steps.toArray(Step[]::new));
    }

    /** Does nothing: an unused image is left to the kubelet's garbage collection, or to {@code docker image prune}. */
    @Override
    public List<Step> unstage(Act staged) {
        return List.of();
    }

    @Override
    public Act install(BinaryState state, String name) {
        Member member = state.member();
        String image = image(state);
        return Act.quiet(
                        Act.Kind.CHANGE,
                        installed(member),
                        "→ " + image + " in " + file(member, image),
                        write(member, image).toArray(Step[]::new))
                .withDetails(Map.of("image", image));
    }

    /**
     * Returns the requested image or, in a rollback, the previous image that is still on the host.
     */
    static String image(BinaryState state) {
        String wanted = Objects.requireNonNull(state.wanted().get("etcd"));
        return wanted.isEmpty() ? Objects.requireNonNull(state.staged().get("etcd")) : wanted;
    }

    @Override
    public Installation installed(BinaryState state) {
        Installation now = state.member().installation();
        String wanted = state.wanted().get("etcd");
        return wanted != null && now instanceof Installation.Image image
                ? image.replacedBy(wanted, VersionNumber.parse(state.version()))
                : now;
    }
}
