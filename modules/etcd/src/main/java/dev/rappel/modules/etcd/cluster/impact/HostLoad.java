package dev.rappel.modules.etcd.cluster.impact;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.ScriptFactory;

/** Whether the estimates hold on a host: they assume that its member does not wait for a CPU or a disk. */
final class HostLoad {
    private static final Script QUERY = ScriptFactory.reading(ScriptFactory.text(HostLoad.class, "load.sh"));

    private HostLoad() {}

    /** False if that is unknown. */
    static boolean exceedsCpus(HostAccess host) throws InterruptedException {
        try {
            return exceedsCpus(BestEffortQuery.output(host, QUERY));
        } catch (Failure unreadable) {
            return false;
        }
    }

    static boolean exceedsCpus(String answer) {
        if (!answer.strip().matches("[0-9]{1,9}\\.[0-9]+ [1-9][0-9]{0,8}")) {
            return false;
        }
        String[] fields = answer.strip().split(" ", -1);
        return Double.parseDouble(fields[0]) > Integer.parseInt(fields[1]);
    }
}
