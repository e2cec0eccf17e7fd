package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.member.discovery.Installation;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.util.List;
import java.util.Optional;

/** A strategy for changing a member's etcd version: binaries or a container image. */
interface VersionReplacement {
    /** Returns the desired binaries for a host. */
    BinaryState wanted(Member member, ModuleCall<BinaryArguments> call, Optional<ReleaseArchive> archive)
            throws Failure;

    /**
     * Returns an act that uploads the binaries and verifies that they run, without installing them.
     */
    Act stage(BinaryState state, ModuleCall<BinaryArguments> call);

    /** Fails if {@link #stage} could not get the release. It changes nothing, so a plan can call it. */
    default void requireAvailable(HostAccess host, BinaryState state, ModuleCall<BinaryArguments> call)
            throws Failure, InterruptedException {}

    /** Returns the steps that undo {@link #stage}. */
    List<Step> unstage(Act staged);

    /**
     * Returns an act that replaces one installed binary.
     *
     * @param name a key of {@link Installation#artifacts}
     */
    Act install(BinaryState state, String name);

    /** Predicts the installation once all that is wanted is installed. */
    Installation installed(BinaryState state);

    /** Returns the steps that undo {@link #install}. */
    Undo.Steps putBack(BinaryState before, String name);
}
