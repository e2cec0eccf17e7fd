package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.binary.ArchiveOptions;
import dev.rappel.modules.etcd.member.start.Waivers;

/** Arguments of {@code etcd.create_preflight}. */
public record CreationPreflightArguments(
        @Doc("The official release `.tar.gz`.")
        @ExampleValue("etcd-v3.6.18-linux-amd64.tar.gz")
        @InterpretedAs(ArgumentTextKind.FILE_OR_URL)
        String archive,

        @FlattenedRecord NewMemberSettings member,
        @FlattenedRecord Waivers waivers,
        @FlattenedRecord MemberAccess access,
        @FlattenedRecord ArchiveOptions archiveOptions)
        implements EtcdArguments {}
