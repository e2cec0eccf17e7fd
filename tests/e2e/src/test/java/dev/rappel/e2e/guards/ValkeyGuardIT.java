package dev.rappel.e2e.guards;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.host.LabHost;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

/** The Redis scenarios on conda-forge's Valkey. No process, unit or client on the hosts is named after Redis. */
@Tag("slow")
final class ValkeyGuardIT extends RedisScenario {
    private static final String DOWNLOAD = """
        micromamba create -y -q -p "$PWD/valkey" -c conda-forge valkey-server=9.1
        tar -cf valkey.tar valkey/bin/valkey-{server,sentinel,cli} valkey/lib/lib{ssl,crypto}.so*
        """;

    private static final String INSTALL = """
        tar -C /opt -xf /opt/valkey.tar
        ln -s /opt/valkey/bin/* /usr/bin/
        useradd --system redis
        install -d -o redis /etc/redis /var/lib/redis /var/log/redis
        unit() {
          install -o redis /dev/null "$2"
          printf '[Service]\\nUser=redis\\nExecStart=/usr/bin/%s %s\\n' "$1" "$2" >"/etc/systemd/system/$1.service"
          printf '[Install]\\nWantedBy=multi-user.target\\n' >>"/etc/systemd/system/$1.service"
          systemctl enable "$1"
        }
        unit valkey-server /etc/redis/redis.conf
        unit valkey-sentinel /etc/redis/sentinel.conf
        """;

    ValkeyGuardIT() {
        super("valkey");
    }

    @Override
    void installBinaries() throws Exception {
        LocalCommand.Result download = LocalCommand.of("bash", "-ec", DOWNLOAD)
                .in(lab.directory())
                .within(Duration.ofMinutes(10))
                .run();
        assumeTrue(download.ok(), () -> "cannot download Valkey with micromamba: " + download.lastLine());
        for (LabHost host : lab.hosts()) {
            host.put(lab.directory().resolve("valkey.tar"), "/opt/valkey.tar", "0644", "root");
        }
        lab.execEverywhere(INSTALL);
    }
}
