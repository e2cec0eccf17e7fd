package dev.rappel.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.kubeadm.KubeadmEtcdHost;
import dev.rappel.lab.kubeadm.NodePackageCache;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.Release;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

/** An empty host that an operator adds to the control plane with the real {@code kubeadm join}. */
record NewNode(LabHost host) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Installs the kubelet, kubeadm and the images. */
    static NewNode install(TestSite site, String name) throws Exception {
        LabHost host = site.host(name);
        Release release = site.release(TestSite.OLD);
        try (ProgressListener.Step step = ProgressListener.NO_OP.start(name)) {
            new KubeadmEtcdHost(host).install(release, step);
        }
        Path images = NodePackageCache.ofThisUser().controlPlaneDirectory();
        try (DirectoryStream<Path> archives = Files.newDirectoryStream(images, "*.tar")) {
            for (Path archive : archives) {
                host.put(archive, "/root/" + archive.getFileName(), "644", "root:root");
            }
        }
        return new NewNode(host);
    }

    /** Follows Rappel's instructions. kubeadm's options go into files, because it may otherwise ask the internet. */
    void join(LabHost member) throws Exception {
        run(host, "join.sh", run(member, "join-invitation.sh", member.address(), host.address()));
    }

    private static String run(LabHost on, String script, String... arguments) throws Exception {
        try (InputStream in = Objects.requireNonNull(NewNode.class.getResourceAsStream(script))) {
            LocalCommand.Result result = on.script(new String(in.readAllBytes(), StandardCharsets.UTF_8), arguments)
                    .within(TIMEOUT)
                    .run();
            assertThat(result.ok()).as(result.out() + result.err()).isTrue();
            return result.out();
        }
    }
}
