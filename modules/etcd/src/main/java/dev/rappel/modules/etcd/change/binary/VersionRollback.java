package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.module.HostAccess;

/** Remembers for a run that it puts an earlier version back, which must also work where no snapshot can be taken. */
public final class VersionRollback {
    private volatile boolean underWay;

    private VersionRollback() {}

    static void begin(HostAccess host) {
        of(host).underWay = true;
    }

    public static boolean isUnderWay(HostAccess host) {
        return of(host).underWay;
    }

    private static VersionRollback of(HostAccess host) {
        return host.runScoped(VersionRollback.class, VersionRollback.class, VersionRollback::new);
    }
}
