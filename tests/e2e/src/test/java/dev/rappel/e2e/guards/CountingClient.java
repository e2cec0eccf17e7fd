package dev.rappel.e2e.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHost;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A client on the lab's first host that writes numbers, and afterwards looks for each acknowledged one. */
final class CountingClient implements AutoCloseable {
    private static final String UNIT = "counting-client.service";
    private static final String ACKNOWLEDGED = "/run/counting-client.out";

    /**
     * The client's {@linkplain ServiceLab#commandLine scripts}. In both, {@code $1} is a number that identifies this
     * series of writes.
     *
     * @param writer writes 1, 2, 3 and so on until it is killed, outlasts errors, and prints each acknowledged number
     *     on a line of its own, unbuffered
     * @param reader prints each stored number on a line of its own
     */
    record Scripts(String writer, String reader) {}

    private final ServiceLab lab;
    private final LabHost host;
    private final Scripts scripts;
    private final String series = Long.toString(System.currentTimeMillis());

    private CountingClient(ServiceLab lab, Scripts scripts) {
        this.lab = lab;
        this.host = lab.hosts().getFirst();
        this.scripts = scripts;
    }

    /** Returns once the first write is acknowledged. */
    static CountingClient start(ServiceLab lab, Scripts scripts) throws Exception {
        CountingClient client = new CountingClient(lab, scripts);
        client.close();
        client.startWriter();
        client.awaitWrite();
        return client;
    }

    private void startWriter() throws Failure, InterruptedException {
        // Through a file, because systemd would expand the variables in a command line.
        lab.exec(
                host,
                """
                printf '%%q ' exec "$@" >/run/counting-client
                : >%1$s
                systemd-run --quiet --collect --unit=%2$s -p StandardOutput=append:%1$s -p StandardError=journal \\
                  bash /run/counting-client
                """.formatted(ACKNOWLEDGED, UNIT),
                lab.commandLine(host, scripts.writer(), series).toArray(String[]::new));
    }

    private List<String> acknowledged() throws Failure, InterruptedException {
        return lab.exec(host, "cat " + ACKNOWLEDGED).lines().toList();
    }

    private void awaitWrite() throws Exception {
        int before = acknowledged().size();
        ServiceLab.await("an acknowledged write", () -> {
            lab.exec(host, "systemctl is-active $1 || { journalctl -n 20 -u $1; false; }", UNIT);
            return acknowledged().size() > before;
        });
    }

    /** Waits for one more write, stops, and asserts that every acknowledged write is stored. */
    void assertNothingLost() throws Exception {
        awaitWrite();
        close();
        List<String> acknowledged = acknowledged();
        Set<String> lost = new HashSet<>(acknowledged);
        lab.exec(host, scripts.reader(), series).lines().forEach(lost::remove);
        System.out.printf("%d writes acknowledged, %d lost%n", acknowledged.size(), lost.size());
        assertThat(lost).as("lost writes").isEmpty();
    }

    @Override
    public void close() throws Failure {
        try {
            lab.exec(host, "! systemctl is-active $1 || systemctl stop $1", UNIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
