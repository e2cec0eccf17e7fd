package dev.rappel.modules.etcd.job.users;

import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.member.passwords.KeptAuthentication;
import java.util.Optional;

/** Arguments of {@code etcd.password_watch}. */
public record PasswordWatchArguments(
        @Doc("The `revision` that this module has returned before the roll. Omit it there.") @ExampleValue("7")
        Optional<Long> revision,

        @FlattenedRecord KeptAuthentication authentication,
        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {}
