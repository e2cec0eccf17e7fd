package dev.rappel.cli.lab;

import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.DiskFileSystem;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.HostTrait;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that give lab hosts an unusual configuration. */
@OptionGroup(Heading.LAB_HOSTS)
final class LabHostSetupOptions {
    @Option(names = "--user", paramLabel = "USER", description = "Login user (default: ops).")
    private String user = "ops";

    @Option(
            names = "--sudo-password",
            paramLabel = "PASSWORD",
            description = "Make sudo require this password (default: passwordless sudo).")
    private @Nullable String sudoPassword;

    @Option(names = "--sudo-lecture", description = "Make sudo print its lecture before the password prompt.")
    private boolean sudoLecture;

    @Option(names = "--root-login", description = "Also allow root to log in with the lab's key.")
    private boolean rootLogin;

    @Option(names = "--ssh-port", paramLabel = "PORT", description = "Port that sshd listens on (default: 22).")
    private int sshPort = 22;

    @Option(names = "--jump", description = "Make the hosts reachable only through a jump host.")
    private boolean jump;

    @Option(
            names = "--login-shell",
            paramLabel = "PATH",
            description = "Login shell: /bin/bash (default), /bin/sh or /usr/bin/fish.")
    private String shell = "/bin/bash";

    @Option(names = "--chatty-bashrc", description = "Make the shell's startup file print text.")
    private boolean chattyBashrc;

    @Option(names = "--german", description = "Use a German locale (LANG=de_DE.UTF-8).")
    private boolean german;

    @Option(names = "--noexec-tmp", description = "Mount /tmp with noexec.")
    private boolean noexecTmp;

    @Option(
            names = "--hardened",
            description = "Mimic a hardened RHEL 8: /bin/sh is bash, /tmp is full, and TMOUT closes idle shells.")
    private boolean hardened;

    @Option(
            names = "--traits",
            paramLabel = "TRAIT",
            split = ",",
            description =
                    "Restrict the hosts: all, or any of no-forwarding, sshd-cis, fips, max-sessions, sudo-cis, umask,"
                            + " hidepid, kill-processes, no-home, noexec-var and minimal.")
    private List<String> traits = new ArrayList<>();

    @Option(
            names = "--small-disk",
            paramLabel = "PATH=SIZE",
            description = "Mount a small file system for disk-full faults, such as /var/lib/etcd=200MB. It is held in"
                    + " memory, so a reboot empties it.")
    private List<String> smallDisks = new ArrayList<>();

    @Option(
            names = "--disks",
            paramLabel = "TYPE",
            description = "Give each host its own disks, for the fault power-cut: ext4 or xfs.")
    private @Nullable String disks;

    HostOptions options() throws Failure {
        HostOptions options =
                HostOptions.standard().withUser(user).withSshPort(sshPort).withShell(shell);
        options = sudoPassword == null ? options : options.withSudoPassword(sudoPassword);
        options = sudoLecture ? options.withSudoLecture() : options;
        options = rootLogin ? options.withRootLogin() : options;
        options = jump ? options.withBehindJump() : options;
        options = chattyBashrc ? options.withChattyBashrc() : options;
        options = german ? options.withGermanLocale() : options;
        options = noexecTmp ? options.withNoexecTmp() : options;
        options = hardened ? options.withHardened() : options;
        options = disks == null ? options : options.withDisks(DiskFileSystem.of(disks));
        for (String trait : traits) {
            options = options.withTraits(HostTrait.parse(trait));
        }
        for (String disk : smallDisks) {
            int equalsIndex = disk.lastIndexOf('=');
            if (equalsIndex <= 0) {
                throw Failure.of(Failure.Kind.USAGE, "--small-disk " + disk + " has no size")
                        .help("write it as PATH=SIZE: --small-disk /var/lib/etcd=200MB");
            }
            options = options.withSmallDisk(
                    disk.substring(0, equalsIndex),
                    LabOptionParser.bytes("--small-disk", disk.substring(equalsIndex + 1)));
        }
        return options;
    }
}
