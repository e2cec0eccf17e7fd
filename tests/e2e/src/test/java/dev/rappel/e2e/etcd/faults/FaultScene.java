package dev.rappel.e2e.etcd.faults;

import dev.rappel.e2e.etcd.FaultedRun;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.lab.cluster.EtcdFaults;
import dev.rappel.lab.cluster.LabMemberStatus;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.LabHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * The context in which a fault is injected, with helpers to inject it.
 *
 * @param state where the run keeps its journals
 * @param host the host that the run is working on
 */
record FaultScene(FaultedRoll commands, FaultedRun run, Random random, Path state, String host) {
    static FaultScene of(FaultedRoll commands, FaultedRun run, Random random, Path state) {
        String host = run.host().orElseGet(() -> commands.roll().hosts().getFirst());
        return new FaultScene(commands, run, random, state, host);
    }

    TestRoll roll() {
        return commands.roll();
    }

    /** A random host other than the current one. */
    String other() {
        List<String> others =
                roll().hosts().stream().filter(name -> !name.equals(host)).toList();
        return others.get(random.nextInt(others.size()));
    }

    /** The current host or another one, at random. */
    String anyHost() {
        return random.nextBoolean() ? host : other();
    }

    /** Injects a fault on a random host for the given number of seconds. */
    void shortly(HostFault fault, int seconds) throws Exception {
        String name = anyHost();
        HostFaults.inject(roll().host(name), fault);
        TimeUnit.SECONDS.sleep(seconds);
        HostFaults.undo(roll().host(name), fault);
    }

    /** Injects a fault on a random host until the run has ended. */
    void untilTheEnd(HostFault fault) throws Exception {
        String name = anyHost();
        HostFaults.inject(roll().host(name), fault);
        run.end();
        HostFaults.undo(roll().host(name), fault);
    }

    void on(String name, String script) throws Exception {
        LabHost at = roll().host(name);
        at.script(script).run();
    }

    EtcdFaults etcd() {
        return new EtcdFaults(roll().cluster());
    }

    /** Transfers leadership to a random follower. */
    void moveLeader() throws Exception {
        List<LabMemberStatus.Answer> answers = roll().cluster().status().members().stream()
                .flatMap(member -> member.answer().stream())
                .filter(answer -> !answer.leader())
                .toList();
        if (!answers.isEmpty()) {
            String id = answers.get(random.nextInt(answers.size())).id();
            roll().cluster().etcdctl("move-leader", id);
        }
    }
}
