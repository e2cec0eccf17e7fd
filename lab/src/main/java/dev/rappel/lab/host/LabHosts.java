package dev.rappel.lab.host;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The hosts of one lab, on their own network. Every Docker resource is labelled with the lab's name, so Docker is the
 * source of truth.
 *
 * @param all the hosts in spec order, with the jump host first
 */
public record LabHosts(DockerCli docker, LabDirectory directory, List<LabHost> all) {
    /** The name of the jump host. */
    public static final String JUMP = "jump";

    public LabHosts {
        all = List.copyOf(all);
    }

    /**
     * Boots hosts in parallel and returns when all accept SSH logins. Everything created is removed
     * again on failure or interruption.
     *
     * @throws Failure if a lab with this name already exists or a host does not start
     */
    public static LabHosts up(
            DockerCli docker, CacheDirectory cache, String lab, List<HostSpec> specs, ProgressListener progress)
            throws Failure, InterruptedException {
        HostSpecCheck.checkLab(lab);
        HostSpecCheck.check(specs);
        return new HostStartup(docker, cache, lab, specs, Optional.empty(), progress).run();
    }

    /** Like {@link #up}, for an isolated lab. Its host names may also contain capitals, dots and underscores. */
    public static LabHosts upIsolated(
            DockerCli docker,
            CacheDirectory cache,
            String lab,
            List<HostSpec> specs,
            Isolation isolation,
            ProgressListener progress)
            throws Failure, InterruptedException {
        HostSpecCheck.checkLab(lab);
        HostSpecCheck.check(specs, HostSpecCheck.COPIED_NAME);
        return new HostStartup(docker, cache, lab, specs, Optional.of(isolation), progress).run();
    }

    /**
     * Returns the existing hosts of a lab, even if the lab was only partially created. Returns empty if there are no
     * hosts.
     */
    public static Optional<LabHosts> of(DockerCli docker, CacheDirectory cache, String lab)
            throws Failure, InterruptedException {
        LabDirectory directory = LabDirectory.of(cache, lab);
        List<String> containers = docker.lines("ps", "-aq", "--filter", "label=" + DockerLabels.LAB + "=" + lab);
        if (containers.isEmpty()) {
            return Optional.empty();
        }
        List<String> inspect = new ArrayList<>(List.of(
                "inspect",
                "--format",
                "{{range .NetworkSettings.Networks}}{{.IPAMConfig.IPv4Address}}{{end}}"
                        + label(DockerLabels.HOST)
                        + label(DockerLabels.PORT)
                        + label(DockerLabels.USER)
                        + label(DockerLabels.JUMP)));
        inspect.addAll(containers);
        List<LabHost> hosts = new ArrayList<>();
        for (String line : docker.command(inspect).expect().out().lines().toList()) {
            String[] words = line.split(" ", -1);
            if (words.length == 5) {
                hosts.add(new LabHost(
                        docker,
                        directory,
                        words[1],
                        words[0],
                        Integer.parseInt(words[2]),
                        words[3],
                        Boolean.parseBoolean(words[4])));
            }
        }
        // Addresses were assigned in the order of the specs.
        hosts.sort(Comparator.comparing(
                h -> Ipv4Subnet.of(h.address()).map(Ipv4Subnet::base).orElse(0L)));
        return Optional.of(new LabHosts(docker, directory, hosts));
    }

    private static String label(String name) {
        return " {{index .Config.Labels \"" + name + "\"}}";
    }

    /** Fails unless a new lab can take this name. */
    public static void checkNewName(DockerCli docker, String lab) throws Failure, InterruptedException {
        HostSpecCheck.checkLab(lab);
        if (labs(docker).contains(lab)) {
            throw Failure.of(Failure.Kind.REFUSED, "a lab named " + lab + " already exists")
                    .help("remove it with rappel lab down --name " + lab + ", or choose another name");
        }
    }

    /** @throws Failure USAGE if no lab can have this name */
    public static void checkName(String lab) throws Failure {
        HostSpecCheck.checkLab(lab);
    }

    /** Returns the sorted names of all labs that have containers or networks in Docker. */
    public static List<String> labs(DockerCli docker) throws Failure, InterruptedException {
        TreeSet<String> names = new TreeSet<>();
        String label = "{{.Label \"" + DockerLabels.LAB + "\"}}";
        names.addAll(docker.lines("ps", "-a", "--filter", "label=" + DockerLabels.LAB, "--format", label));
        names.addAll(docker.lines("network", "ls", "--filter", "label=" + DockerLabels.LAB, "--format", label));
        return List.copyOf(names);
    }

    /**
     * Removes a lab's containers, network and directory, skipping any that do not exist.
     *
     * @return the number of hosts removed
     */
    public static int down(DockerCli docker, CacheDirectory cache, String lab, ProgressListener progress)
            throws Failure, InterruptedException {
        HostSpecCheck.checkLab(lab);
        try (var step = progress.start("removing lab " + lab)) {
            String filter = "label=" + DockerLabels.LAB + "=" + lab;
            List<String> containers = docker.lines("ps", "-aq", "--filter", filter);
            docker.removeContainers(containers);
            docker.removeNetworks(docker.lines("network", "ls", "-q", "--filter", filter));
            LabDirectory.of(cache, lab).delete();
            step.done(QuantityText.count(containers.size(), "host"));
            return containers.size();
        }
    }

    /** Returns all hosts except the jump host. */
    public List<LabHost> targets() {
        return all.stream().filter(h -> !h.name().equals(JUMP)).toList();
    }

    public LabHost host(String name) throws Failure {
        return all.stream()
                .filter(h -> h.name().equals(name))
                .findFirst()
                .orElseThrow(() -> Failure.of(
                                Failure.Kind.USAGE, "lab %s has no host %s".formatted(directory.lab(), name))
                        .help("hosts: "
                                + String.join(
                                        ", ", all.stream().map(LabHost::name).toList())));
    }

    /** Returns this machine's address in the lab's network. */
    public String gateway() throws Failure, InterruptedException {
        return LabNetwork.of(docker, directory.lab())
                .orElseThrow(() -> Failure.of(Failure.Kind.FAILED, "lab " + directory.lab() + " has no network"))
                .gateway();
    }

    /** Whether Docker reports the lab's network as internal, and every host as attached to no other network. */
    public boolean isOnInternalNetwork() throws Failure, InterruptedException {
        String network = LabNetwork.nameFor(directory.lab());
        List<String> inspect = new ArrayList<>(
                List.of("inspect", "--format", "{{range $name, $_ := .NetworkSettings.Networks}}{{$name}}{{end}}"));
        all.forEach(host -> inspect.add(host.container()));
        return docker.text("network", "inspect", "--format", "{{.Internal}}", network)
                        .equals("true")
                && docker.lines(inspect.toArray(String[]::new)).equals(Collections.nCopies(all.size(), network));
    }
}
