package dev.rappel.e2e.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Plans and runs the manual's playbooks that no guide's own test runs. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("commands")
@Tag("slow")
final class ManualPlaybooksIT {
    private static final Path TOP = Command.PLAYBOOKS.getParent();
    private static final Pattern PLAYBOOK = Pattern.compile("(?ms)^```ya?ml\\n(.*?)^```$");

    /** The pages whose playbooks need another lab, and have a test of their own. */
    private static final Set<String> RUN_ELSEWHERE =
            Set.of("extending.md", "ansible-downgrade.md", "downgrade.md", "own-playbook.md", "tutorial.md");

    /** The service {@code app} on port 8080, and the load balancer's command. */
    private static final String APPLICATION = """
        cat > /usr/local/bin/app <<'END'
        #!/usr/bin/perl
        use IO::Socket::INET;
        $server = IO::Socket::INET->new(LocalPort => 8080, Listen => 9, ReuseAddr => 1);
        $SIG{PIPE} = 'IGNORE';
        while ($client = $server->accept) {
          $length = 0;
          while (<$client>) { $length = $1 if /^content-length: (\\d+)/i; last if /^\\r$/ }
          read $client, $body, $length;
          print $client "HTTP/1.0 200 OK\\r\\nContent-Type: application/json\\r\\n\\r\\n", '{"id": 7}';
          close $client;
        }
        END
        printf '#!/bin/sh\\n' > /usr/local/sbin/lb
        chmod 755 /usr/local/bin/app /usr/local/sbin/lb
        printf '[Service]\\nExecStart=/usr/local/bin/app\\n' > /etc/systemd/system/app.service
        systemctl daemon-reload; systemctl restart app
        """;

    private static List<String> playbooks() throws IOException {
        List<String> playbooks = new ArrayList<>();
        try (Stream<Path> docs = Files.walk(TOP.resolve("docs"))) {
            for (Path page : Stream.concat(Stream.of(TOP.resolve("README.md")), docs.sorted())
                    .toList()) {
                String name = page.getFileName().toString();
                if (name.endsWith(".md") && !RUN_ELSEWHERE.contains(name)) {
                    PLAYBOOK.matcher(Files.readString(page))
                            .results()
                            .map(block -> block.group(1))
                            .filter(Pattern.compile("(?m)^[- ] hosts: ").asPredicate())
                            .forEach(playbooks::add);
                }
            }
        }
        return playbooks;
    }

    @Test
    void each_playbook_is_planned_and_runs(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        for (String host : roll.hosts()) {
            var _ = Operator.exec(roll, host, APPLICATION);
        }
        String web = roll.written("web.ini", "[web]\n" + String.join("\n", roll.hosts()))
                .toString();
        assertThat(playbooks()).hasSizeGreaterThan(5);

        for (String text : playbooks()) {
            Path playbook = roll.written("example.yml", text);
            assertThat(Operator.plan(roll, playbook, "-i", web)).as(text).doesNotContain("Blocked");
            assertThat(Operator.run(roll, 0, playbook, "-i", web)).as(text).containsAnyOf("Done.", "No changes.");
        }
    }
}
