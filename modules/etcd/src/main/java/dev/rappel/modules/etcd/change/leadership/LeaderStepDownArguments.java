package dev.rappel.modules.etcd.change.leadership;

import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.util.Optional;

/** Arguments of {@code etcd.leader}. */
public record LeaderStepDownArguments(
        @Doc("Prefer a new leader that already runs this version, given as a full or minor version.")
        @ExampleValue("3.6.14")
        Optional<VersionNumber> toVersion,

        @FlattenedRecord MemberAccess access) {}
