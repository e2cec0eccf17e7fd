package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.binary.ArchiveOptions;

/** Arguments of {@code etcd.install}. */
public record InstallArguments(
        @Doc("The official release `.tar.gz`.")
        @ExampleValue("etcd-v3.6.18-linux-amd64.tar.gz")
        @InterpretedAs(ArgumentTextKind.FILE_OR_URL)
        String archive,

        @Doc("The value of `initial-cluster`, from `etcd.create_preflight`.") @ExampleValue("\"{{creation.members}}\"")
        String members,

        @Doc("The cluster's token, from `etcd.create_preflight`.") @ExampleValue("\"{{creation.token}}\"")
        String token,

        @FlattenedRecord NewMemberSettings member,

        @Doc("The systemd unit to create.")
        @DefaultFromVariable(MemberAccess.UNIT_VARIABLE)
        @DefaultValue("etcd")
        @ExampleValue("etcd-main")
        String unit,

        @FlattenedRecord ArchiveOptions archiveOptions) {
    public InstallArguments {
        if (!token.matches("[\\w-]+")) {
            throw new IllegalArgumentException("`token` may contain only letters, digits, `_` and `-`");
        }
    }
}
