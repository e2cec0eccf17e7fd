package dev.rappel.cli.lab;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.cli.progress.CommandProgress;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.lab.LabService;
import dev.rappel.lab.LabSpec;
import dev.rappel.lab.RunningLab;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.release.EtcdVersion;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code rappel lab up}: boots hosts, starts an etcd cluster on them and writes an inventory. */
@Command(
        name = "up",
        mixinStandardHelpOptions = true,
        description = {
            "Boots hosts, starts an etcd cluster on them and writes an inventory.",
            "The first start builds a host image and fetches etcd, which takes minutes; later starts take seconds."
        })
@OptionGroup(Heading.LAB_CLUSTER)
@Examples("""
    # A cluster to downgrade
    rappel lab up --tls --to 3.6.18
    rappel lab up --name staging --etcd 3.6.18 --members 5 --config env
    rappel lab up --hosts-only 2
    """)
final class LabUpCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private LabNameOption lab = new LabNameOption();

    @Mixin
    private LabHostSetupOptions hosts = new LabHostSetupOptions();

    @Option(names = "--members", paramLabel = "N", description = "Number of voting members: 1, 3 or 5 (default: 3).")
    private int members = 3;

    @Option(
            names = "--etcd",
            paramLabel = "VERSION",
            description = "etcd version (default: 3.7.5). See rappel lab releases.")
    private String etcd = "3.7.5";

    @Option(
            names = "--to",
            paramLabel = "VERSION",
            description =
                    "Also fetch this version for an upgrade or downgrade, and select it in the inventory. For members in"
                            + " containers, also build its image.")
    private @Nullable String next;

    @Option(names = "--tls", description = "Use mutual TLS for peer and client connections.")
    private boolean tls;

    @Option(
            names = "--key-form",
            paramLabel = "FORM",
            description = "Private key format, with --tls: pkcs8 (default), pkcs1 (RSA) or sec1 (EC).")
    private @Nullable String keyForm;

    @Option(
            names = "--config",
            paramLabel = "STYLE",
            description =
                    "How members are configured: flags (default), debian, env, file, wrapper, dropin; in containers:"
                            + " kubeadm, docker or podman.")
    private String config = ConfigStyle.FLAGS.word();

    @Option(
            names = "--control-plane",
            description =
                    "Also run the Kubernetes API server, controller manager and scheduler, with --config kubeadm.")
    private boolean controlPlane;

    @Option(names = "--patroni", description = "Also run Patroni and PostgreSQL on the cluster's hosts.")
    private boolean patroni;

    @Option(names = "--wal-dir", description = "Put the write-ahead log in a separate directory.")
    private boolean separateWal;

    @Option(names = "--learner", description = "Add a host with a non-voting member.")
    private boolean learner;

    @Option(
            names = "--restart",
            paramLabel = "WHEN",
            description = "The unit's Restart= setting: always or on-failure (default: depends on --config).")
    private @Nullable String restart;

    @Option(
            names = "--flag",
            paramLabel = "NAME=VALUE",
            description = "Extra etcd flag, without the dashes: --flag snapshot-count=10.")
    private Map<String, String> flags = new LinkedHashMap<>();

    @OptionGroup(Heading.LAB_HOSTS)
    @Option(names = "--hosts-only", paramLabel = "N", description = "Create N hosts without etcd.")
    private @Nullable Integer hostsOnly;

    @Override
    public Integer call() throws Failure, InterruptedException {
        LabSpec labSpec = labSpec();
        long started = System.nanoTime();
        RunningLab up;
        try (CommandProgress view = CommandProgress.open(Streams.err(spec))) {
            up = LabLifecycle.ofThisUser().up(labSpec, view.progress());
        }
        double seconds = (System.nanoTime() - started) / 1e9;
        PrintWriter out = Streams.out(spec);
        LabText.print(up, out);
        if (up.cluster().isPresent()) {
            LocalCommand.Result status = up.requireCluster().etcdctl("endpoint", "status", "-w", "json");
            String table = status.ok() ? LabText.members(status.out()) : status.err();
            out.println();
            out.print(table);
        }
        out.println();
        LabText.next(up, out);
        out.printf(Locale.ROOT, "%nUp in %.1f s.%n", seconds);
        out.flush();
        return 0;
    }

    private LabSpec labSpec() throws Failure {
        if (controlPlane && (hostsOnly != null || ConfigStyle.of(config) != ConfigStyle.KUBEADM)) {
            throw Failure.of(Failure.Kind.USAGE, "--control-plane requires a cluster run by kubelets")
                    .help(hostsOnly == null ? "add --config kubeadm" : "remove --hosts-only");
        }
        if (patroni && hostsOnly != null) {
            throw Failure.of(Failure.Kind.USAGE, "--patroni requires an etcd cluster")
                    .help("remove --hosts-only");
        }
        if (hostsOnly != null) {
            if (hostsOnly < 1 || hostsOnly > 50) {
                throw Failure.of(Failure.Kind.USAGE, "--hosts-only " + hostsOnly + " is out of range")
                        .help("use 1 to 50");
            }
            return LabSpec.of(lab.name(), hosts.options(), hostsOnly);
        }
        if (keyForm != null && !tls) {
            throw Failure.of(Failure.Kind.USAGE, "--key-form requires --tls").help("add --tls");
        }
        ClusterSpec cluster = ClusterSpec.of(members, EtcdVersion.parse(etcd)).style(ConfigStyle.of(config));
        if (tls) {
            cluster = cluster.tls(TlsMode.mutual(keyForm == null ? KeyFormat.PKCS8 : KeyFormat.of(keyForm)));
        }
        cluster = separateWal ? cluster.withSeparateWal() : cluster;
        cluster = learner ? cluster.withLearner() : cluster;
        if (restart != null) {
            cluster = cluster.restart(LabOptionParser.restart(restart));
        }
        for (Map.Entry<String, String> flag : flags.entrySet()) {
            cluster = cluster.flag(flag.getKey(), flag.getValue());
        }
        LabSpec labSpec = LabSpec.of(lab.name(), hosts.options(), cluster);
        labSpec = controlPlane ? labSpec.with(LabService.CONTROL_PLANE) : labSpec;
        labSpec = patroni ? labSpec.with(LabService.PATRONI) : labSpec;
        return next == null ? labSpec : labSpec.next(EtcdVersion.parse(next));
    }
}
