package dev.rappel.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class KillCommandsTest {
    private static List<Kill> kills(String script) {
        return DisruptingCommand.inScript(script).stream()
                .flatMap(command -> command.kill().stream())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", quoteCharacter = '~', textBlock = """
        kill $(pidof etcd) -> PIDOF etcd
        sudo kill -9 `pgrep -x etcd | head -n 1` -> PGREP -x etcd
        pkill -TERM -u etcd -f 'etcd$' -> PGREP -u etcd -f etcd$
        pkill --signal KILL -e nginx -> PGREP nginx
        NAME=nginx; pkill $NAME -> PGREP nginx
        killall -s KILL -w a b -> PIDOF a b
        killall -r 'et.*' -> PGREP -i et.*
        pgrep etcd | xargs -r kill -> PGREP etcd
        pgrep etcd | xargs -I{} sudo kill -s TERM {} -> PGREP etcd
        ps aux | grep '[e]tcd' | grep -v grep | awk '{print $2}' | xargs kill -> PGREP -i -f [e]tcd
        kill $(ps -ef | awk '/app/ {print $2}') -> PGREP -i -f app
        kill $(ps -C etcd -o pid=) -> PIDOF etcd
        pid=$(cat /run/a.pid); kill "$pid" -> PID_FILE /run/a.pid
        f=/run/a.pid; kill $(cat "$f" || true) -> PID_FILE /run/a.pid
        kill $(< /run/a.pid) -> PID_FILE /run/a.pid
        xargs kill < /run/a.pid -> PID_FILE /run/a.pid
        for p in $(pidof a); do kill ${p}; done -> PIDOF a
        pgrep a | while read -r p; do kill $p; done -> PGREP a
        kill $(systemctl show -p MainPID --value etcd) -> UNIT etcd.service
        systemctl kill -s KILL etcd -> UNIT etcd.service
        kill 12 34 -> PID 12, PID 34
        fuser -k -KILL 2379/tcp -> FUSER 2379/tcp
        fuser -km /var/lib/etcd -> FUSER -m /var/lib/etcd
        kill $(fuser -kn tcp 2379) -> FUSER -n tcp 2379, FUSER -n tcp 2379
        kill $(lsof -t -i:2379) -> LSOF -t -i:2379
        start-stop-daemon --stop --pidfile=/run/a.pid -> PID_FILE /run/a.pid
        docker stop db -> CONTAINER docker db
        docker compose down -> CONTAINERS
        crictl stop $id -> PODS
        ctr -n k8s.io task kill $id -> CONTAINERS, PODS
        /usr/local/bin/k3s-killall.sh -> ANY
        supervisorctl restart all -> SUPERVISED
        redis-cli -p 6380 SHUTDOWN nosave -> PGREP -f ^([^ ]*/)?(redis|valkey)-(server|sentinel)
        mysqladmin -uroot shutdown -> PGREP -f ^([^ ]*/)?(mysqld|mariadbd)( |$)
        /opt/zookeeper/bin/zkServer.sh restart -> PGREP -f QuorumPeerMain
        kill $pid -> ANY
        pgrep nginx && kill $(find-member) -> ANY
        kill $(pidof nginx; find-member) -> PIDOF nginx, ANY
        pkill -f "a$(cat name)" -> ANY
        pkill "$1" -> ANY
        ps ax | grep -v nginx | awk '{print $1}' | xargs kill -> ANY
        a=$b; b=$a; kill $a -> ANY
        killall -u etcd -> ANY
        kill -9 -1 -> ANY
        """)
    void the_processes_are_traced_to_their_source(String script, String expected) {
        assertThat(kills(script).stream()
                        .flatMap(kill -> kill.processes().stream())
                        .map(found -> (found.kind() + " " + String.join(" ", found.arguments())).strip())
                        .collect(Collectors.joining(", ")))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "pkill a, TERMINATE",
        "kill -SIGHUP 1, RELOAD",
        "killall -USR1 a, RELOAD",
        "pkill -STOP a, SUSPEND",
        "podman kill a, AWAITED"
    })
    void the_signal_says_whether_they_end(String script, Kill.Manner expected) {
        assertThat(kills(script)).extracting(Kill::manner).containsExactly(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kill -s 0 $(pidof etcd)",
                "pkill -x -0 etcd",
                "pkill -CONT etcd",
                "systemctl kill --signal=SIGCONT etcd",
                "kill -l 15",
                "fuser 2379/tcp",
                "work & kill $!",
                "work & pid=$!; (sleep 60; kill $pid) &",
                "kill %1 $(jobs -p)",
                "pkill -P $$",
                "start-stop-daemon --start --exec /bin/a"
            })
    void a_harmless_signal_and_the_own_jobs_of_a_script_do_not_count(String script) {
        assertThat(DisruptingCommand.inScript(script)).isEmpty();
    }
}
