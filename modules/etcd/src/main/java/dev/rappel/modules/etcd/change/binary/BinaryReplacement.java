package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.member.discovery.Binary;
import dev.rappel.modules.etcd.member.discovery.FileRevert;
import dev.rappel.modules.etcd.member.discovery.Installation;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.discovery.VersionLink;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Replaces the installed etcd binaries with those of a release archive. */
record BinaryReplacement(LocalReleaseCache releases) implements VersionReplacement {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Override
    public BinaryState wanted(Member member, ModuleCall<BinaryArguments> call, Optional<ReleaseArchive> archive)
            throws Failure {
        FileContent.Local file = archive.orElseThrow(() -> noArchive(call)).content();
        VersionNumber version = ArchiveVersionReader.wanted(file, call.args().version());
        Map<String, String> wanted = new HashMap<>();
        releases.of(file).binaries().forEach((name, content) -> {
            if (!call.args().back() || wasChanged(member, name)) {
                wanted.put(name, content.sha256());
            }
        });
        return new BinaryState(member, BinaryModule.plain(version), wanted, false, archive);
    }

    /** Whether the downgrade replaced this binary. A rollback restores only such binaries. */
    private static boolean wasChanged(Member member, String name) {
        Binary installed = member.binaries().get(name);
        return name.equals("etcd") || (installed != null && !installed.kept().isEmpty());
    }

    private static Failure noArchive(ModuleCall<BinaryArguments> call) {
        String version = BinaryModule.plain(call.args().version());
        boolean back = call.args().back();
        return Failure.of(
                        Failure.Kind.INVALID,
                        call.args()
                                .archive()
                                .filter(file -> !file.isEmpty())
                                .map(file -> file + " cannot be read")
                                .orElse((back
                                                ? "this host has no etcd binary of version "
                                                : "no release archive was given for version ")
                                        + version))
                .help("pass the archive of %s: -e %s=etcd-v%s….tar.gz"
                        .formatted(version, back ? "etcd_old_archive" : "etcd_archive", version));
    }

    @Override
    public Act stage(BinaryState state, ModuleCall<BinaryArguments> call) {
        String directory = directory(state);
        ReleaseArchive archive = state.archive().orElseThrow();
        List<Step> steps = new ArrayList<>();
        Optional<String> target = call.args().staging().releaseDirectory(state.version());
        steps.add(
                target.isPresent()
                        ? MemberScripts.run("link-staged.sh", TIMEOUT, directory, target.get())
                        : MemberScripts.run("folder.sh", TIMEOUT, directory));
        for (String name : LocalRelease.NAMES) {
            String sha256 = state.wanted().get(name);
            if (sha256 != null) {
                boolean differs = !sha256.equals(state.staged().get(name));
                steps.add(new Step.Put(upload(archive.content(), directory, name, sha256, differs)));
            }
        }
        steps.add(MemberScripts.run("staged.sh", TIMEOUT, directory, state.version()));
        return Act.quiet(
                Act.Kind.CREATE,
                directory,
                String.join(", ", state.wanted().keySet().stream().sorted().toList()) + " staged"
                        + target.map(" in "::concat).orElse("") + " and verified, 0755, root:root; archive "
                        + archive.verification(),
                steps.toArray(Step[]::new));
    }

    /**
     * Returns the upload of a binary from the local cache, which is keyed by the archive's digest.
     */
    private static Upload upload(
            FileContent.Local archive, String directory, String name, String sha256, boolean differs) {
        Path file = LocalRelease.place(archive, name);
        return new Upload(
                new FileContent.Local(file, sha256, file.toFile().length()),
                directory + "/" + name,
                "755",
                Optional.of("root:root"),
                differs);
    }

    @Override
    public List<Step> unstage(Act staged) {
        return List.of(MemberScripts.run("unstage.sh", TIMEOUT, staged.subject()));
    }

    @Override
    public Act install(BinaryState state, String name) {
        Binary old = Objects.requireNonNull(state.member().binaries().get(name));
        String before = old.version().map(VersionNumber::written).orElse("unknown version");
        String source = state.kept() ? old.versionedPath(state.version()) : directory(state) + "/" + name;
        String difference = before + " → " + state.version();
        Map<String, String> versions =
                Map.of("from", old.version().map(VersionNumber::written).orElse(""), "to", state.version());
        Optional<VersionLink> turned = switchedLink(old, state.version());
        if (turned.isPresent()) {
            VersionLink link = turned.get();
            Step place =
                    MemberScripts.run("place.sh", TIMEOUT, old.path(), source, kept(old), link.path(), link.target());
            // place.sh finds the old binary through the link, so it is switched once all are in
            // place.
            Act act = state.isLastBehindLink(name)
                    ? Act.quiet(
                            Act.Kind.CHANGE,
                            old.path(),
                            difference + "; " + link.path() + " is switched to " + link.target(),
                            place,
                            switchLink(link))
                    : Act.quiet(Act.Kind.CHANGE, old.path(), difference + " in " + link.target(), place);
            return act.withDetails(versions);
        }
        return Act.quiet(
                        Act.Kind.CHANGE,
                        old.path(),
                        difference + (name.equals("etcd") ? describeLocation(state, before) : ""),
                        MemberScripts.run("activate.sh", TIMEOUT, old.path(), source, kept(old), old.sha256()))
                .withDetails(versions);
    }

    @Override
    public Installation installed(BinaryState state) {
        Installation.Binaries next = state.member().hostInstallation().orElseThrow();
        for (Map.Entry<String, String> wanted : state.wanted().entrySet()) {
            Binary old = next.artifacts().get(wanted.getKey());
            if (old != null) {
                next = next.withBinary(
                        wanted.getKey(),
                        new Binary(
                                old.path(),
                                wanted.getValue(),
                                VersionNumber.parse(state.version()),
                                old.kept(),
                                switchedLink(old, state.version())));
            }
        }
        return next;
    }

    @Override
    public Undo.Steps putBack(BinaryState before, String name) {
        Binary old = Objects.requireNonNull(before.member().binaries().get(name));
        String stays = old.version().filter(old.kept()::contains).isPresent() ? "stays" : "";
        String installed = before.kept()
                ? old.versionedPath(before.version())
                : Objects.requireNonNull(before.wanted().get(name));
        Optional<VersionLink> turned = switchedLink(old, before.version());
        if (turned.isEmpty()) {
            FileRevert revert = new FileRevert(old.path(), old.sha256(), installed, kept(old));
            return new Undo.Steps(List.of(
                    revert.preserving(MemberScripts.run("deactivate.sh", TIMEOUT, old.path(), kept(old), stays)),
                    revert.inspection()));
        }
        VersionLink link = old.link().orElseThrow();
        List<Step> steps = new ArrayList<>();
        steps.add(MemberScripts.run("require-target.sh", TIMEOUT, link.destination()));
        // The switch restores every binary behind the link.
        for (Binary binary : before.member().binaries().values()) {
            if (binary.link().equals(old.link())) {
                steps.add(new FileRevert(binary.path(), binary.sha256(), "", link.destination()).requireBackup());
            }
        }
        steps.add(switchLink(link));
        steps.add(
                MemberScripts.unplace(TIMEOUT, turned.get().path(), turned.get().target(), kept(old), stays));
        steps.add(new FileRevert(old.path(), old.sha256(), installed, link.destination()).inspection());
        return new Undo.Steps(steps);
    }

    /**
     * Returns the symlink that selects the binary's version, as it will be after the installation; empty if there is
     * no such link, or if the binary is replaced by another build of the same version.
     */
    private static Optional<VersionLink> switchedLink(Binary old, String version) {
        return old.link()
                .flatMap(link -> old.version()
                        .map(v -> link.retargeted(v.written(), version))
                        .filter(turned -> !turned.equals(link)));
    }

    /**
     * Says so if a symlink will be replaced, or if the directory is named after the old
     * version.
     */
    private static String describeLocation(BinaryState state, String before) {
        Optional<String> directory =
                state.member().hostInstallation().orElseThrow().directories().real();
        if (directory.isEmpty()) {
            return "; the symlink is replaced by a file: if you switch versions with symlinks, recreate it afterwards";
        }
        return directory
                .filter(h -> new VersionedDirectory(h).isRightOnlyFor(before, state.version()))
                .map(h -> "; its directory "
                        + h
                        + " is still named after the old version; to avoid this, point ExecStart at a symlink"
                        + " to the binary")
                .orElse("");
    }

    /** Returns the backup path of a binary, such as {@code etcd.3.7.1} next to {@code etcd}. */
    private static String kept(Binary old) {
        return old.versionedPath(old.version().map(VersionNumber::written).orElse("old"));
    }

    private static Step switchLink(VersionLink link) {
        return MemberScripts.run("link.sh", TIMEOUT, link.path(), link.target());
    }

    private static String directory(BinaryState state) {
        return MemberScripts.STAGING_DIRECTORY + "/" + state.version();
    }
}
