package dev.rappel.modules.etcd.change.leadership;

import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.util.List;
import java.util.Optional;

/** Arguments of {@code etcd.leader}. */
public record LeaderStepDownArguments(
        @Doc("Prefer a new leader that already runs this version, given as a full or minor version.")
        @ExampleValue("3.6.18")
        Optional<VersionNumber> toVersion,

        @Doc(
                "The hosts that may lead. Leadership moves to one of them, unless one has it. By default it moves to any other"
                        + " voter, preferably one in the variable `etcd_leader_hosts`.")
        @ExampleValue("[etcd1, etcd2]")
        Optional<List<String>> to,

        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {}
