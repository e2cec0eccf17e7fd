package dev.rappel.lab.host;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Creates and starts the Docker container of a host. */
final class HostContainer {
    /** The command of a host that has a boot script. The first boot deletes /etc/rappel-lab, so it is copied. */
    static final List<String> BOOT_SCRIPT_COMMAND = List.of(
            "sh",
            "-ec",
            "[ -e /usr/sbin/rappel-boot ] || cp /etc/rappel-lab/boot /usr/sbin/rappel-boot;"
                    + " sh /usr/sbin/rappel-boot; exec /usr/sbin/rappel-init");

    /** SYS_PTRACE lets root read /proc/PID/exe of other users' processes, and SYS_NICE raise priorities. */
    static final List<String> CAPABILITIES = List.of("SYS_ADMIN", "NET_ADMIN", "SYS_PTRACE", "SYS_NICE");

    static final List<String> SECURITY_OPTIONS = List.of("seccomp=unconfined", "apparmor=unconfined");

    private HostContainer() {}

    /**
     * Returns the {@code docker} arguments that create the container. The container is not privileged, but systemd
     * can mount file systems and faults can filter and shape traffic. Nothing on this machine is accessible from
     * inside the container, except that a host with disks has its images and the loop devices.
     */
    static List<String> createArguments(
            String image, String lab, LabNetwork network, LabHost host, HostOptions options, List<LabHost> neighbours) {
        List<String> args = new ArrayList<>(List.of("create", "--name", host.container()));
        args.addAll(List.of("--hostname", host.name()));
        args.addAll(List.of("--network", network.name(), "--ip", host.address()));
        args.addAll(List.of("--label", DockerLabels.LAB + "=" + lab));
        args.addAll(List.of("--label", DockerLabels.HOST + "=" + host.name()));
        args.addAll(List.of("--label", DockerLabels.USER + "=" + host.user()));
        args.addAll(List.of("--label", DockerLabels.PORT + "=" + host.port()));
        args.addAll(List.of("--label", DockerLabels.JUMP + "=" + host.behindJump()));
        CAPABILITIES.forEach(capability -> args.addAll(List.of("--cap-add", capability)));
        SECURITY_OPTIONS.forEach(option -> args.addAll(List.of("--security-opt", option)));
        args.addAll(List.of("--cgroupns", "private", "--env", "container=docker"));
        if (options.traits().contains(HostTrait.MINIMAL)) {
            args.addAll(List.of(
                    "--env", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:" + HostTrait.HIDDEN_PROGRAMS));
        }
        tmpfs(options).forEach((path, flags) -> args.addAll(List.of("--tmpfs", path + ":" + flags)));
        // A reboot from inside stops the container, so restart it like a real host.
        args.addAll(List.of("--restart", "unless-stopped"));
        for (LabHost neighbour : neighbours) {
            if (!neighbour.name().equals(host.name())) {
                args.addAll(List.of("--add-host", neighbour.name() + ":" + neighbour.address()));
            }
        }
        if (options.disks().isPresent()) {
            args.addAll(new HostDisks(host).containerOptions());
        }
        args.add(image);
        return List.copyOf(args);
    }

    /** Returns the mount options of each tmpfs, by path. */
    static Map<String, String> tmpfs(HostOptions options) {
        Map<String, String> mounts = new LinkedHashMap<>();
        mounts.put("/run", "rw");
        mounts.put("/run/lock", "rw");
        // Docker defaults to noexec, unlike /tmp on a typical host.
        String exec = options.has(HostOptions.Quirk.NOEXEC_TMP) ? "noexec" : "exec";
        String size = options.has(HostOptions.Quirk.HARDENED) ? ",size=1m" : "";
        mounts.put("/tmp", "mode=1777," + exec + size);
        options.smallDisks().forEach(disk -> mounts.put(disk.path(), "exec,mode=0755,size=" + disk.bytes()));
        return mounts;
    }

    /** Creates the container and its disks, and copies in its first-boot files, without starting it. */
    static void create(LabHost host, List<String> args) throws Failure, InterruptedException {
        new HostDisks(host).format();
        LocalCommand.Result result = host.docker().command(args).run();
        if (!result.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot create host " + host.name())
                    .why(result.lastLine());
        }
        // Saved so that the same container can be recreated.
        host.directory()
                .write(
                        host.directory().seed(host.name()).resolveSibling(host.name() + ".docker"),
                        String.join("\n", args) + "\n");
        host.docker()
                .command("cp", host.directory().seed(host.name()) + "/.", host.container() + ":/etc/rappel-lab")
                .expect();
    }

    static void start(LabHost host) throws Failure, InterruptedException {
        host.docker().command("start", host.container()).expect();
    }
}
