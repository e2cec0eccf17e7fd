package dev.rappel.cli.lab;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.TextColumns;
import dev.rappel.lab.CopiedCluster;
import dev.rappel.lab.LabSpec;
import dev.rappel.lab.RunningLab;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.LabHost;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Prints descriptions of a lab. */
final class LabText {
    private LabText() {}

    static void print(RunningLab lab, PrintWriter out) {
        out.println("lab "
                + lab.name()
                + ": "
                + lab.cluster()
                        .map(c -> describe(c.spec()))
                        .or(() -> lab.twin().map(CopiedCluster::description))
                        .orElse("hosts only")
                + (lab.patroniHosts().isEmpty() ? "" : ", with Patroni"));
        out.println();
        TextColumns table = new TextColumns().row("host", "address", "user", "container");
        for (LabHost host : lab.hosts().all()) {
            String port = host.port() == 22 ? "" : ":" + host.port();
            table.row(host.name(), host.address() + port, host.user(), host.container());
        }
        table.text().lines().forEach(out::println);
    }

    /** Returns a table of etcdctl's endpoint status, given as JSON. Its own table is wider than a terminal. */
    static String members(String json) throws Failure {
        TextColumns table = new TextColumns();
        table.row("endpoint", "version", "role");
        try {
            for (JsonNode member : JsonMapper.shared().readTree(json)) {
                JsonNode status = member.path("Status");
                boolean leads =
                        status.path("leader").equals(status.path("header").path("member_id"));
                table.row(
                        member.path("Endpoint").asString(""),
                        status.path("version").asString(""),
                        leads ? "leader" : status.path("isLearner").asBoolean(false) ? "learner" : "follower");
            }
        } catch (JacksonException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot parse etcdctl's endpoint status")
                    .why(e.getOriginalMessage());
        }
        return table.text().stripTrailing() + "\n";
    }

    /** Prints follow-up commands, ready to copy. */
    static void next(RunningLab lab, PrintWriter out) {
        String name = lab.name().equals(LabSpec.DEFAULT_NAME) ? "" : " --name " + lab.name();
        String host = lab.hosts().targets().getFirst().name();
        out.println("inventory  " + abbreviateHome(lab.inventory()));
        out.println("log in     rappel lab ssh" + name + " " + host);
        out.println(
                "           ssh -F " + abbreviateHome(lab.hosts().directory().sshConfig()) + " " + host);
        out.println("remove     rappel lab down" + name);
    }

    private static String describe(ClusterSpec spec) {
        List<String> parts = new ArrayList<>();
        parts.add("etcd " + spec.version());
        parts.add(QuantityText.count(spec.members(), "member"));
        if (spec.learner()) {
            parts.add("1 learner");
        }
        parts.add(
                switch (spec.tls()) {
                    case TlsMode.Off() -> "no TLS";
                    case TlsMode.Mutual(KeyFormat form) -> "mutual TLS (" + form.word() + " keys)";
                });
        parts.add("configured by " + spec.style().word());
        if (spec.separateWal()) {
            parts.add("separate WAL directory");
        }
        return String.join(", ", parts);
    }

    private static String abbreviateHome(Path path) {
        Path home = Path.of(System.getProperty("user.home"));
        return path.startsWith(home) ? "~/" + home.relativize(path) : path.toString();
    }
}
