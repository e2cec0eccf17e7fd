package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.Effect;
import dev.rappel.engine.value.VersionNumber;
import java.util.Optional;

/**
 * Declares that an act installs the etcd binary or image of a member.
 *
 * @param replaced the path of the binary, or the name of the image
 * @param back whether it puts back the version that an earlier change has replaced
 */
public record PlannedBinary(String replaced, Optional<VersionNumber> version, boolean back) implements Effect {}
