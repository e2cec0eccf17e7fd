package dev.rappel.modules.etcd.restore;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.module.QueriesExcludedHosts;
import dev.rappel.engine.module.RestoresClusterData;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import java.util.Optional;

/** Arguments of {@code etcd.restore_preflight}. */
public record RestorePreflightArguments(
        @Doc("The snapshot, or a copy of a member's `member/snap/db`: a file on the machine that runs rappel, which"
                + " may be compressed with gzip.")
        @ExampleValue("backups/etcd-prod.db")
        @InterpretedAs(ArgumentTextKind.FILE)
        String snapshot,

        @Doc("Restore even if the cluster is serving, replacing its data.") @DefaultValue("false") @ExampleValue("true")
        boolean whileServing,

        @Doc("The id of the snapshot's cluster; required if it is not the hosts' cluster.")
        @DefaultFromVariable("etcd_restore_from_cluster")
        @ExampleValue("cdf818194e3a8c32")
        Optional<String> fromCluster,

        @FlattenedRecord MemberAccess access)
        implements QueriesExcludedHosts, RestoresClusterData {}
