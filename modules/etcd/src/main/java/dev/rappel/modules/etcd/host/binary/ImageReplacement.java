package dev.rappel.modules.etcd.host.binary;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.host.member.ConfigFileInstaller;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.DiscoveredMember.Binary;
import dev.rappel.modules.etcd.host.member.FileRevert;
import dev.rappel.modules.etcd.host.member.MemberScripts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Replaces the etcd image in a static pod manifest. */
final class ImageReplacement implements VersionReplacement {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** The tag suffix of the etcd images published by Kubernetes. */
    private static final String TAG_SUFFIX = "-0";

    @Override
    public BinaryState wanted(DiscoveredMember member, ModuleCall<BinaryArguments> call) throws Failure {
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
        String written = image.flatMap(ArchiveVersionReader::ofImage)
                .map(VersionNumber::written)
                .orElse(BinaryModule.plain(version));
        String name = image.orElseGet(() -> repository(installed(member)) + ":" + written + TAG_SUFFIX);
        return new BinaryState(member, written, Map.of("etcd", name), false);
    }

    /** Returns an image's name without its tag and digest. */
    static String repository(String image) {
        return image.replaceFirst("@.*", "").replaceFirst(":[^:/]*$", "");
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
        ScriptResult reply = host.run(ScriptFactory.reading(MemberScripts.withPodFunctions("find-image.sh"), image)
                .withImpact(new Script.Impact.Shared("find " + image, TIMEOUT)));
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot pull " + image)
                    .why(String.join(" ", reply.lastLines()))
                    .help(
                            "not every etcd patch has an image: choose another with -e etcd_target=VERSION or -e etcd_image=NAME:TAG, or pass it with -e etcd_image_archive=FILE");
        }
    }

    private static String installed(DiscoveredMember member) {
        return Objects.requireNonNull(member.binaries().get("etcd")).path();
    }

    @Override
    public Act stage(BinaryState state, ModuleCall<BinaryArguments> call) {
        String image = Objects.requireNonNull(state.wanted().get("etcd"));
        List<Step> steps = new ArrayList<>();
        String archive = "";
        if (call.contents().get("image_archive") instanceof FileContent.Local local) {
            archive = MemberScripts.STAGING_DIRECTORY + "/image.tar";
            steps.add(MemberScripts.run("folder.sh", TIMEOUT, MemberScripts.STAGING_DIRECTORY));
            steps.add(new Step.Put(new Upload(local, archive, "600", Optional.of("root:root"))));
        }
        steps.add(MemberScripts.pod("stage-image.sh", TIMEOUT, image, state.version(), archive));
        return Act.quiet(
                Act.Kind.CREATE,
                image,
                archive.isEmpty() ? "from its registry" : "from the archive",
                steps.toArray(Step[]::new));
    }

    /** Does nothing: the kubelet garbage-collects unused images when the disk fills up. */
    @Override
    public List<Step> unstage(Act staged) {
        return List.of();
    }

    @Override
    public Act install(BinaryState state, String name) {
        DiscoveredMember member = state.member();
        String image = image(state);
        return Act.quiet(
                        Act.Kind.CHANGE,
                        installed(member),
                        "→ " + image + " in " + member.property("Manifest"),
                        write(member, image).toArray(Step[]::new))
                .withDetails(Map.of("image", image));
    }

    /**
     * Returns the requested image or, in a rollback, the previous image that is still on the host.
     */
    private static String image(BinaryState state) {
        String wanted = Objects.requireNonNull(state.wanted().get("etcd"));
        return wanted.isEmpty() ? Objects.requireNonNull(state.staged().get("etcd")) : wanted;
    }

    private static List<Step> write(DiscoveredMember member, String image) {
        var manifest = member.manifest().orElseThrow();
        List<Step> steps = new ArrayList<>(ConfigFileInstaller.beforeChange(member, manifest.path()));
        steps.add(ConfigFileInstaller.put(
                manifest.path(), manifest.withImage(image), ConfigFileInstaller.found(member, manifest.path())));
        return steps;
    }

    @Override
    public Binary installed(Binary old, String sha256, String version) {
        return new Binary(sha256, sha256, VersionNumber.parse(version), old.kept());
    }

    @Override
    public Undo.Steps putBack(BinaryState before, Binary old) {
        var manifest = before.member().manifest().orElseThrow();
        return ConfigFileInstaller.restore(
                before.member(),
                ConfigFileInstaller.found(before.member(), manifest.path()).orElseThrow(),
                FileRevert.digest(manifest.withImage(image(before))));
    }
}
