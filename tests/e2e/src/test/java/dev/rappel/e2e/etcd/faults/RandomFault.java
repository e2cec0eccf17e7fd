package dev.rappel.e2e.etcd.faults;

import dev.rappel.e2e.etcd.FaultMoment;
import dev.rappel.e2e.etcd.FaultedRun;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.lab.cluster.EtcdFault;
import dev.rappel.lab.cluster.LabMember;
import dev.rappel.lab.host.HostFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** A fault in the middle of a roll. */
enum RandomFault {
    RAPPEL_KILLED,
    RAPPEL_TERMINATED,
    TERMINAL_GONE,
    CTRL_C,
    CTRL_C_TWICE,
    /** The control machine is suspended, and another member stops meanwhile. */
    ASLEEP,
    /** Like {@link #ASLEEP}, between the guard's check and the stop that it allows. */
    ASLEEP_AFTER_THE_GUARD,
    /** The control machine loses power, so its connections are never closed. */
    OWN_POWER_CUT,
    JOURNAL_DISK_FULL,
    SECOND_RUN,
    HOST_REBOOTS,
    HOST_LOSES_POWER,
    HOST_CUT_OFF_SHORTLY,
    HOST_CUT_OFF,
    PEERS_CUT_OFF_SHORTLY,
    PEERS_CUT_OFF,
    SSHD_STOPPED_SHORTLY,
    SSHD_STOPPED,
    HOST_DISK_FULL,
    DISK_SLOW,
    OTHER_MEMBER_DIES,
    OTHER_MEMBER_FREEZES,
    LEADER_MOVES,
    /** The target version of etcd fails to start on one host. */
    NEW_PROGRAM_FAILS;

    FaultMoment moment(Random random) {
        return switch (this) {
            case ASLEEP_AFTER_THE_GUARD, OTHER_MEMBER_DIES -> FaultMoment.allowed(random);
            case NEW_PROGRAM_FAILS -> FaultMoment.beginning();
            default -> FaultMoment.any(random);
        };
    }

    /** Injects the fault, and reverts it unless it is transient. */
    void strike(FaultScene scene) throws Exception {
        switch (this) {
            case RAPPEL_KILLED -> scene.run().signal("KILL");
            case RAPPEL_TERMINATED -> scene.run().signal("TERM");
            case TERMINAL_GONE -> scene.run().signal("HUP");
            case CTRL_C -> scene.run().signal("INT");
            case CTRL_C_TWICE -> {
                scene.run().signal("INT");
                TimeUnit.MILLISECONDS.sleep(100 + scene.random().nextInt(1900));
                scene.run().signal("INT");
            }
            case ASLEEP -> sleep(scene, 25);
            case ASLEEP_AFTER_THE_GUARD -> sleep(scene, 10);
            case OWN_POWER_CUT -> {
                for (String host : scene.roll().hosts()) {
                    scene.on(host, SILENCE);
                }
                scene.run().signal("KILL");
            }
            case JOURNAL_DISK_FULL -> fillJournal(scene);
            case SECOND_RUN -> {
                Path errors = scene.roll().directory().resolve("second.txt");
                List<String> words = scene.commands().words(TestRoll.DOWN);
                FaultedRun.start(scene.roll().directory(), scene.state(), errors, words)
                        .end();
            }
            case HOST_REBOOTS -> scene.shortly(new HostFault.Reboot(), 0);
            case HOST_LOSES_POWER -> scene.shortly(new HostFault.Kill(), 3);
            case HOST_CUT_OFF_SHORTLY -> scene.shortly(new HostFault.CutOff(), 10);
            case HOST_CUT_OFF -> scene.untilTheEnd(new HostFault.CutOff());
            case PEERS_CUT_OFF_SHORTLY -> scene.shortly(peers(), 10);
            case PEERS_CUT_OFF -> scene.untilTheEnd(peers());
            case SSHD_STOPPED_SHORTLY -> scene.shortly(sshd(), 10);
            case SSHD_STOPPED -> scene.untilTheEnd(sshd());
            case HOST_DISK_FULL -> scene.untilTheEnd(new HostFault.FillDisk("/var/lib/rappel", 0));
            case DISK_SLOW -> scene.shortly(new HostFault.SlowDisk(50_000), 30);
            case OTHER_MEMBER_DIES -> {
                String other = scene.other();
                scene.on(other, "systemctl kill --signal=KILL etcd; systemctl stop etcd");
                TimeUnit.SECONDS.sleep(6 + scene.random().nextInt(20));
                scene.on(other, "systemctl reset-failed etcd; systemctl start etcd");
            }
            case OTHER_MEMBER_FREEZES -> {
                String other = scene.other();
                scene.etcd().inject(other, EtcdFault.FROZEN);
                TimeUnit.SECONDS.sleep(8 + scene.random().nextInt(17));
                scene.etcd().undo(other, EtcdFault.FROZEN, Duration.ofMinutes(2));
            }
            case LEADER_MOVES -> scene.moveLeader();
            case NEW_PROGRAM_FAILS -> {
                String host = scene.anyHost();
                scene.on(host, BROKEN_START);
                scene.run().end();
                scene.on(host, "rm " + DROP_IN + "; systemctl daemon-reload");
            }
        }
    }

    private static HostFault peers() {
        return new HostFault.CutPorts(List.of(LabMember.PEER_PORT));
    }

    private static HostFault sshd() {
        return new HostFault.BreakSshd(HostFault.Sshd.STOPPED);
    }

    private static void sleep(FaultScene scene, int seconds) throws Exception {
        String other = scene.other();
        scene.run().signal("STOP");
        scene.on(other, "systemctl stop etcd");
        TimeUnit.SECONDS.sleep(seconds);
        scene.run().signal("CONT");
        TimeUnit.SECONDS.sleep(15);
        scene.on(other, "systemctl start etcd");
    }

    /** Fills the journal's disk until the run has ended. */
    private static void fillJournal(FaultScene scene) throws Exception {
        Path ballast = scene.state().resolve("ballast");
        try {
            Files.write(ballast, new byte[64 << 20]);
        } catch (IOException e) {
            // Now it is full.
            scene.run().end();
        }
        Files.delete(ballast);
    }

    private static final String DROP_IN = "/etc/systemd/system/etcd.service.d/zz-test.conf";

    /** Only the version that runs now can be started. */
    private static final String BROKEN_START = """
        now=$(/usr/local/bin/etcd --version | sed -n 's/etcd Version: //p')
        mkdir -p /etc/systemd/system/etcd.service.d
        printf '[Service]\\nExecStartPre=/bin/sh -c "/usr/local/bin/etcd --version | grep -qF %s"\\n' "$now" >\
        """ + DROP_IN + "\nsystemctl daemon-reload\n";

    /** Drops the packets of existing SSH connections; new connections are accepted. */
    private static final String SILENCE = """
        ports=$(ss -Htn state established '( sport = :22 )' | sed 's/.*:\\([0-9]*\\) *$/\\1/' | paste -s -d ,)
        nft "table inet fault_silence {
            chain in { type filter hook input priority -300; tcp sport { $ports } tcp dport 22 drop; }
            chain out { type filter hook output priority -300; tcp dport { $ports } tcp sport 22 drop; }
        }"
        """;
}
