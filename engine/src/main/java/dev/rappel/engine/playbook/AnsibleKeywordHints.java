package dev.rappel.engine.playbook;

import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Words that Ansible's playbooks have and ours do not, each with the way to say it here. The texts
 * complete the sentence "… is not a word of Rappel's playbooks".
 */
final class AnsibleKeywordHints {
    private AnsibleKeywordHints() {}

    private static String read(String command) {
        return "use `command: {cmd: " + command + ", read_only: true}` with `register`";
    }

    private static final String NO_HANDLERS =
            "no handlers are needed: put a task `systemd: {name: …, state: started, reads:"
                    + " [/etc/app.conf]}` after those that write files; it restarts the service when"
                    + " its unit, its program or a file in `reads` has changed since it was started";

    private static final String NO_BLOCKS =
            "write `when`, `become` and `tags` on each task, or put the tasks into a file and"
                    + " import it with `import_tasks`, which asks `when` before each task as a block does";

    private static final String FAILURE_STOPS =
            "the first failure stops the run and rolls back the change in progress on that"
                    + " host; this cannot be switched off";

    private static final String SECRETS =
            "mark the value with `!secret`, or name its variable in the play's `secrets` list: it is"
                    + " then masked wherever it is shown";

    private static final String CONNECTION =
            "connection settings belong to the inventory (`ansible_user`, `ansible_port`, …) or to"
                    + " your ~/.ssh/config";

    private static final String ONLY_SUDO =
            "leave it out: sudo is the only way to become another user";

    private static final String FACTS =
            "where expressions use `host.os` and the like, put a task `- facts:` before them";

    private static final String LOOPS = "write `loop:` with a list; each element is `{{item}}`";

    private static final String NO_CHECK_MODE =
            "`rappel plan` shows what `rappel run` will do, for every module; tasks need no word for"
                    + " it";

    private static final String ROLES =
            "put the tasks into a file of their own and use `include_tasks: FILE`";

    private static final Map<String, String> PLAY =
            Map.ofEntries(
                    Map.entry("handlers", NO_HANDLERS),
                    Map.entry("force_handlers", NO_HANDLERS),
                    Map.entry("roles", ROLES),
                    Map.entry(
                            "pre_tasks",
                            "tasks run in the order in which they are written: put these first in"
                                    + " `tasks`, or into a play of their own before this one"),
                    Map.entry(
                            "post_tasks",
                            "tasks run in the order in which they are written: put these last in"
                                    + " `tasks`, or into a play of their own after this one"),
                    Map.entry("gather_subset", "leave it out; " + FACTS),
                    Map.entry("gather_timeout", "leave it out; " + FACTS),
                    Map.entry("fact_path", "leave it out: facts come from modules"),
                    Map.entry(
                            "order",
                            "write it below `strategy`, as an expression over facts: `strategy:"
                                    + " {order: inventory_hostname}`"),
                    Map.entry("max_fail_percentage", FAILURE_STOPS),
                    Map.entry("any_errors_fatal", FAILURE_STOPS),
                    Map.entry("ignore_errors", FAILURE_STOPS),
                    Map.entry("throttle", "write `strategy: {serial: N}`"),
                    Map.entry("run_once", "write it on the tasks"),
                    Map.entry("no_log", SECRETS),
                    Map.entry(
                            "environment",
                            "give it to the task's module: `command: {environment: …}`"),
                    Map.entry("remote_user", CONNECTION),
                    Map.entry("user", CONNECTION),
                    Map.entry("port", CONNECTION),
                    Map.entry("connection", CONNECTION),
                    Map.entry("become_method", ONLY_SUDO),
                    Map.entry("become_flags", "leave it out: sudo's options cannot be changed"),
                    Map.entry("become_exe", ONLY_SUDO),
                    Map.entry("sudo", "write `become: true`"),
                    Map.entry("vars_prompt", "give the values with `-e NAME=VALUE` or `-e @FILE`"),
                    Map.entry("module_defaults", "write the arguments on each task, or use `vars`"),
                    Map.entry("collections", "modules are named without a collection"),
                    Map.entry("check_mode", NO_CHECK_MODE),
                    Map.entry("diff", NO_CHECK_MODE),
                    Map.entry("debugger", "there is no debugger; `rappel plan` shows every step"),
                    Map.entry("timeout", "write the deadline on the task's module"),
                    Map.entry("when", "write `when` on the tasks"),
                    Map.entry("include", "write `import_playbook: FILE`"),
                    Map.entry("import_tasks", "write it as an element of `tasks`"),
                    Map.entry("include_tasks", "write it as an element of `tasks`"));

    private static final Map<String, String> TASK =
            Map.ofEntries(
                    Map.entry("notify", NO_HANDLERS),
                    Map.entry("listen", NO_HANDLERS),
                    Map.entry("block", NO_BLOCKS),
                    Map.entry(
                            "rescue",
                            "leave it out: when a task fails, modules roll back what they"
                                    + " changed; "
                                    + FAILURE_STOPS),
                    Map.entry(
                            "always",
                            "put what must follow into a play of its own; " + FAILURE_STOPS),
                    Map.entry("ignore_errors", FAILURE_STOPS),
                    Map.entry("ignore_unreachable", "write it on the play"),
                    Map.entry("any_errors_fatal", FAILURE_STOPS),
                    Map.entry("max_fail_percentage", FAILURE_STOPS),
                    Map.entry(
                            "failed_when",
                            "put an `assert` task after it, or tell the module which exit statuses"
                                    + " are good (`command: {ok: [0, 3]}`)"),
                    Map.entry(
                            "changed_when",
                            "for a command that only reads write `command: {cmd: …,"
                                    + " read_only: true}`; for any other say with `unless` or"
                                    + " `creates` when it is not needed"),
                    Map.entry(
                            "loop_control",
                            "the element is `{{item}}`; pauses are the `pause` module"),
                    Map.entry(
                            "args",
                            "write all arguments below the module: `command: {cmd: …, creates: …}`"),
                    Map.entry("action", "write the module's name as the key: `copy: {…}`"),
                    Map.entry(
                            "local_action",
                            "every task runs on a host of the inventory; do local work before or after the run"),
                    Map.entry("environment", "give it to the module: `command: {environment: …}`"),
                    Map.entry("no_log", SECRETS),
                    Map.entry("check_mode", NO_CHECK_MODE),
                    Map.entry("diff", NO_CHECK_MODE),
                    Map.entry(
                            "async",
                            "leave it out: tasks do not run in the background; give the"
                                    + " module a longer `deadline`"),
                    Map.entry(
                            "poll",
                            "leave it out: tasks do not run in the background; give the"
                                    + " module a longer `deadline`"),
                    Map.entry("throttle", "write `strategy: {serial: N}` on the play"),
                    Map.entry("serial", "write `strategy: {serial: N}` on the play"),
                    Map.entry("timeout", "write the deadline on the module"),
                    Map.entry("connection", CONNECTION),
                    Map.entry("remote_user", CONNECTION),
                    Map.entry("port", CONNECTION),
                    Map.entry(
                            "delegate_facts",
                            "leave it out: facts always belong to the host that they were read from"),
                    Map.entry("become_method", ONLY_SUDO),
                    Map.entry("become_flags", "leave it out: sudo's options cannot be changed"),
                    Map.entry("become_exe", ONLY_SUDO),
                    Map.entry("sudo", "write `become: true`"),
                    Map.entry("module_defaults", "write the arguments on each task, or use `vars`"),
                    Map.entry("collections", "modules are named without a collection"),
                    Map.entry("debugger", "there is no debugger; `rappel plan` shows every step"),
                    Map.entry(
                            "hosts",
                            "hosts belong to a play; a task runs on all hosts of its play"),
                    Map.entry("tasks", "tasks cannot be nested; use `include_tasks: FILE`"),
                    Map.entry("secrets", "write `secrets` on the play"),
                    Map.entry("strategy", "write `strategy` on the play"),
                    Map.entry("include", "write `include_tasks: FILE`"),
                    Map.entry("include_vars", "write `vars_files` on the play"),
                    Map.entry("import_role", ROLES),
                    Map.entry("include_role", ROLES),
                    Map.entry(
                            "meta",
                            "leave it out: there are no handlers to flush and no inventory to"
                                    + " refresh"));

    private static final String SERVICE = "use `systemd`";
    private static final String APT_SOURCE =
            "`copy` the source to /etc/apt/sources.list.d, then use `package` with"
                    + " `update_cache: true`";
    private static final String FIREWALL = "use `command` with `unless`, which asks for the rule";

    private static final Pattern COLLECTION = Pattern.compile("^(ansible|community)\\.\\w+\\.");

    /** Modules of Ansible's own that we do not have, with what to use. */
    private static final Map<String, String> MODULES =
            Map.ofEntries(
                    Map.entry("sysvinit", SERVICE),
                    Map.entry("raw", "use `shell`: nothing but sh is needed on the host anyway"),
                    Map.entry("script", "use `copy` for the script and `command` to run it"),
                    Map.entry("expect", "use `command` with `stdin`"),
                    Map.entry(
                            "apt_key",
                            "use `get_url` with a `dest` in /etc/apt/keyrings, and name that file in"
                                    + " the source: `deb [signed-by=FILE] …`"),
                    Map.entry("apt_repository", APT_SOURCE),
                    Map.entry("deb822_repository", APT_SOURCE),
                    Map.entry("yum_repository", "`copy` the repository to /etc/yum.repos.d"),
                    Map.entry(
                            "rpm_key",
                            "name the key in the repository's file, as `gpgkey=URL`, or use"
                                    + " `command: {cmd: rpm --import URL, unless: …}`"),
                    Map.entry(
                            "dpkg_selections",
                            "use `command: {cmd: apt-mark hold NAME, unless: apt-mark showhold |"
                                    + " grep -qx NAME}`"),
                    Map.entry("debconf", "use `command: {cmd: debconf-set-selections, stdin: …}`"),
                    Map.entry("package_facts", read("dpkg-query -W")),
                    Map.entry("service_facts", read("systemctl show NAME")),
                    Map.entry("getent", read("getent passwd NAME")),
                    Map.entry(
                            "modprobe",
                            "use `command: {cmd: modprobe NAME, unless: test -d"
                                    + " /sys/module/NAME}`, and `copy` the name to"
                                    + " /etc/modules-load.d for later boots"),
                    Map.entry("pam_limits", "`copy` the limits to /etc/security/limits.d"),
                    Map.entry(
                            "selinux",
                            "use `lineinfile` for /etc/selinux/config, and `command: {cmd:"
                                    + " setenforce 0, unless: …}`"),
                    Map.entry(
                            "seboolean",
                            "use `command: {cmd: setsebool -P NAME on, unless: getsebool NAME |"
                                    + " grep -q on$}`"),
                    Map.entry(
                            "alternatives",
                            "use `command: {cmd: update-alternatives --set NAME PATH, unless: …}`"),
                    Map.entry("iptables", FIREWALL),
                    Map.entry("ufw", FIREWALL),
                    Map.entry("tempfile", "choose a path, and make it with `file`"),
                    Map.entry("pip", "use `command: {argv: [pip, install, …], unless: …}`"),
                    Map.entry(
                            "replace",
                            "use `lineinfile` with `regexp`, or describe the whole file with"
                                    + " `template` or `copy`"),
                    Map.entry("assemble", "describe the whole file with `template` or `copy`"),
                    Map.entry("ping", "`rappel facts` shows whether hosts can be reached"),
                    Map.entry(
                            "wait_for_connection",
                            "leave it out: a host that cannot be reached stops its play;"
                                    + " to wait for a port use `wait_for`"),
                    Map.entry("slurp", read("cat FILE")),
                    Map.entry("fetch", read("cat FILE")),
                    Map.entry("find", read("find FOLDER -name …")),
                    Map.entry(
                            "mount",
                            "`copy` a unit such as /etc/systemd/system/srv-data.mount, then `systemd`"),
                    Map.entry(
                            "hostname",
                            "use `command: {cmd: hostnamectl set-hostname NAME, unless: …}`"),
                    Map.entry(
                            "timezone",
                            "use `command: {cmd: timedatectl set-timezone ZONE, unless: …}`"),
                    Map.entry(
                            "authorized_key",
                            "use `lineinfile: {path: /home/NAME/.ssh/authorized_keys, line: …}`"),
                    Map.entry(
                            "firewalld",
                            "use `command: {cmd: firewall-cmd --permanent …, unless: …}`"),
                    Map.entry("synchronize", "use `copy`, with a `loop` over the files"),
                    Map.entry("ini_file", "describe the whole file with `template` or `copy`"),
                    Map.entry("include_vars", "write `vars_files` on the play"),
                    Map.entry("group_by", "use groups of the inventory and `when`"),
                    Map.entry("add_host", "hosts belong to the inventory"),
                    Map.entry(
                            "meta",
                            "leave it out: there are no handlers to flush and no inventory to"
                                    + " refresh"),
                    Map.entry("cron", "use a systemd timer: `copy` the unit, then `systemd`"),
                    Map.entry("git", "clone it on this machine and use `copy`"));

    private static final String IN_ONE_STEP = "leave it out: a file takes its place in one step";
    private static final String KEPT = "leave it out: the previous file is kept until the run ends";
    private static final String MUSTACHE =
            "templates are Mustache: `{{name}}`, `{{#list}}…{{/list}}`";

    private static final String ONLY_LOCAL =
            "leave it out: only users and groups of the host's own are changed";
    private static final String REMOVAL =
            "leave it out: what is in use is not removed; stop what uses it in an earlier task";
    private static final String ONLY_UNITS = "leave it out: services are units of systemd";
    private static final String SIGNED =
            "leave it out: the settings of the host's sources say what is checked";
    private static final String HELD =
            "leave it out: packages on hold stay, until `apt-mark unhold` or the like";
    private static final String AUTOREMOVE =
            "use `command: apt-get -y autoremove` in a task of its own";
    private static final String UPGRADE =
            "write `name: '*'` with `state: latest`, which removes no package";
    private static final String CLEANING = "use `command: apt-get clean` in a task of its own";
    private static final String PACKAGE_FILE =
            "use `command: {cmd: apt-get install -y FILE, unless: dpkg -s NAME}`";
    private static final String REPOSITORIES =
            "switch repositories on or off by `enabled=` in their files in /etc/yum.repos.d";
    private static final String AGEING =
            "use `command: {cmd: chage …, unless: …}`, which sets how passwords age";
    private static final String UNIT_SAYS =
            "write them into the unit, or into a drop-in with `drop_ins`";

    /** Arguments that Ansible's modules of the same name have, with what to write. */
    private static final Map<String, String> ARGUMENTS =
            Map.ofEntries(
                    Map.entry("assert.quiet", "leave it out"),
                    Map.entry("blockinfile.backup", KEPT),
                    Map.entry("command.executable", "use `shell`, which takes it"),
                    Map.entry(
                            "command.expand_argument_vars",
                            "use `shell` where `$NAME` stands for a value; `command` takes it as it is"),
                    Map.entry(
                            "command.stdin_add_newline",
                            "leave it out: the last line of `stdin` gets an end where it has none"),
                    Map.entry(
                            "command.strip_empty_ends",
                            "leave it out: the last line break of the output is left out"),
                    Map.entry("command.timeout", "write `deadline: 90s`"),
                    Map.entry("command.warn", "leave it out"),
                    Map.entry("copy.backup", KEPT),
                    Map.entry(
                            "copy.directory_mode", "make the folder with a `file` task before it"),
                    Map.entry("copy.remote_src", "write `true` or `false`"),
                    Map.entry("get_url.backup", KEPT),
                    Map.entry(
                            "get_url.force_basic_auth",
                            "leave it out: `url_username` is told without being asked for"),
                    Map.entry("get_url.http_agent", "write `headers: {User-Agent: …}`"),
                    Map.entry("get_url.tmp_dest", IN_ONE_STEP),
                    Map.entry(
                            "get_url.use_proxy",
                            "name the proxy where there is one: `environment: {https_proxy: …}`"),
                    Map.entry("group.force", REMOVAL),
                    Map.entry("group.local", ONLY_LOCAL),
                    Map.entry(
                            "group.non_unique", "leave it out: each group has a number of its own"),
                    Map.entry("lineinfile.backup", KEPT),
                    Map.entry(
                            "package.allow_downgrade",
                            "leave it out: a version in `name` is installed, older or newer"),
                    Map.entry("package.allow_change_held_packages", HELD),
                    Map.entry("package.allow_unauthenticated", SIGNED),
                    Map.entry("package.autoclean", CLEANING),
                    Map.entry("package.autoremove", AUTOREMOVE),
                    Map.entry("package.clean", CLEANING),
                    Map.entry("package.deb", PACKAGE_FILE),
                    Map.entry(
                            "package.default_release",
                            "write the version, as `nginx=1.24.*`, or set the release's priority with"
                                    + " a file in /etc/apt/preferences.d"),
                    Map.entry("package.disablerepo", REPOSITORIES),
                    Map.entry("package.disable_gpg_check", SIGNED),
                    Map.entry(
                            "package.dpkg_options",
                            "leave it out: configuration that somebody has changed stays"),
                    Map.entry("package.enablerepo", REPOSITORIES),
                    Map.entry("package.exclude", HELD),
                    Map.entry(
                            "package.fail_on_autoremove",
                            "leave it out: the plan shows what would be removed"),
                    Map.entry("package.force", SIGNED),
                    Map.entry(
                            "package.only_upgrade",
                            "leave it out, or ask with `command: {cmd: …, read_only: true}` first"),
                    Map.entry(
                            "package.policy_rc_d",
                            "leave it out; a service that must not run yet is stopped with"
                                    + " `systemd` after this task"),
                    Map.entry(
                            "package.security",
                            "leave it out to install all updates, or use `command: dnf -y upgrade"
                                    + " --security`"),
                    Map.entry(
                            "package.update_only",
                            "leave it out where `name` is `*`: only what is installed is updated"),
                    Map.entry("package.upgrade", UPGRADE),
                    Map.entry("package.use", "leave it out: it is the tool that the host has"),
                    Map.entry(
                            "reboot.boot_time_command",
                            "leave it out: a boot is known by the kernel's boot id, and in a"
                                    + " container by the start of process 1"),
                    Map.entry(
                            "reboot.connect_timeout",
                            "leave it out: the host is tried again until `reboot_timeout` is over"),
                    Map.entry(
                            "reboot.reboot_command",
                            "leave it out: hosts are rebooted with `systemctl reboot`"),
                    Map.entry(
                            "reboot.search_paths",
                            "leave it out: hosts are rebooted with `systemctl reboot`"),
                    Map.entry("service.arguments", UNIT_SAYS),
                    Map.entry("service.args", UNIT_SAYS),
                    Map.entry("service.pattern", ONLY_UNITS),
                    Map.entry("service.runlevel", ONLY_UNITS),
                    Map.entry("service.sleep", "leave it out: a restart waits as long as it takes"),
                    Map.entry("service.use", ONLY_UNITS),
                    Map.entry("set_fact.cacheable", "leave it out: nothing is kept after the run"),
                    Map.entry("shell.argv", "use `command`, which takes a list"),
                    Map.entry("shell.timeout", "write `deadline: 90s`"),
                    Map.entry("shell.warn", "leave it out"),
                    Map.entry("stat.get_attributes", "leave it out"),
                    Map.entry("stat.get_md5", "leave it out"),
                    Map.entry("stat.get_mime", "leave it out"),
                    Map.entry(
                            "systemd.daemon_reexec",
                            "use `command: systemctl daemon-reexec` in a task of its own"),
                    Map.entry(
                            "systemd.force",
                            "leave it out: remove a link that is in the way with `file`"),
                    Map.entry(
                            "systemd.no_block",
                            "leave it out: the task waits until the service runs, and fails where"
                                    + " it does not"),
                    Map.entry(
                            "systemd.scope",
                            "leave it out: only units of the system are supported, not those of a"
                                    + " user"),
                    Map.entry("template.backup", KEPT),
                    Map.entry("template.lstrip_blocks", MUSTACHE),
                    Map.entry("template.trim_blocks", MUSTACHE),
                    Map.entry("unarchive.copy", "write `true` or `false`"),
                    Map.entry("unarchive.keep_newer", "write `extra_opts: [--keep-newer-files]`"),
                    Map.entry(
                            "unarchive.list_files",
                            "leave it out, or list them with `command: {cmd: tar -tf FILE,"
                                    + " read_only: true}`"),
                    Map.entry("unarchive.remote_src", "write `true` or `false`"),
                    Map.entry("uri.password", "give an `Authorization` field below `headers`"),
                    Map.entry("uri.user", "give an `Authorization` field below `headers`"),
                    Map.entry(
                            "user.expires", "use `command: {cmd: chage -E DATE NAME, unless: …}`"),
                    Map.entry("user.force", REMOVAL),
                    Map.entry("user.local", ONLY_LOCAL),
                    Map.entry(
                            "user.move_home",
                            "move the folder in a task of its own, with `command` and `creates`"),
                    Map.entry("user.password_expire_account_disable", AGEING),
                    Map.entry("user.password_expire_max", AGEING),
                    Map.entry("user.password_expire_min", AGEING),
                    Map.entry("user.password_expire_warn", AGEING),
                    Map.entry("user.non_unique", "leave it out: each user has a number of its own"),
                    Map.entry(
                            "user.password_lock",
                            "write `password: '!'`: nobody can log in with a password then"),
                    Map.entry(
                            "user.seuser",
                            "use `command: {cmd: semanage login -a -s USER NAME, unless: …}`"),
                    Map.entry("user.umask", "make the home with a `file` task that has the `mode`"),
                    Map.entry("user.skeleton", "leave it out: a new home has what is in /etc/skel"),
                    Map.entry(
                            "user.ssh_key_passphrase",
                            "leave it out, or make the key with `command: {argv: [ssh-keygen, …],"
                                    + " creates: …}`"));

    /** Names that people expect an argument to have. */
    private static final Map<String, String> MEANT =
            Map.of(
                    "copy.source", "src",
                    "get_url.path", "dest",
                    "get_url.sha256sum", "checksum");

    /**
     * The argument that Ansible's module of that name also has under this name, or that people mean
     * by it.
     */
    static Optional<String> sameArgument(String module, String argument) {
        return AnsibleArguments.name(module, argument)
                .or(() -> Optional.ofNullable(MEANT.get(module + "." + argument)));
    }

    private static final String POLICY =
            "leave it out: a new file gets the SELinux context that the host's policy has for its"
                    + " path";
    private static final String ATTRIBUTES = "use `command: {cmd: chattr …, unless: …}`";

    private static final Set<String> FILE_MODULES =
            Set.of("blockinfile", "copy", "file", "get_url", "lineinfile", "template", "unarchive");

    /** Arguments that all of Ansible's modules for files have. */
    private static final Map<String, String> OF_FILES =
            Map.of(
                    "attr", ATTRIBUTES,
                    "attributes", ATTRIBUTES,
                    "selevel", POLICY,
                    "serole", POLICY,
                    "setype", POLICY,
                    "seuser", POLICY,
                    "unsafe_writes", IN_ONE_STEP);

    /** The replacement for an argument of Ansible's module of that name. */
    static Optional<String> insteadOfArgument(String module, String argument) {
        return sameArgument(module, argument)
                .map(a -> "write `" + a + "`")
                .or(() -> Optional.ofNullable(ARGUMENTS.get(module + "." + argument)))
                .or(() ->
                        FILE_MODULES.contains(module)
                                ? Optional.ofNullable(OF_FILES.get(argument))
                                : Optional.empty());
    }

    /** What to do about a task that has this argument of Ansible's module alone. */
    private static final Map<String, String> ALONE =
            Map.of(
                    "package.autoclean", CLEANING,
                    "package.autoremove", AUTOREMOVE,
                    "package.clean", CLEANING,
                    "package.deb", PACKAGE_FILE,
                    "package.upgrade", UPGRADE);

    /** The replacement for a task that names nothing to work on. */
    static Optional<String> insteadOfTaskWith(String module, YamlNode.Mapping arguments) {
        return arguments.entries().stream()
                .flatMap(
                        e -> Optional.ofNullable(ALONE.get(module + "." + e.key().text())).stream())
                .findFirst();
    }

    /**
     * The task that {@code gather_facts: true} stands for; like Ansible's, no tag leaves it out.
     */
    static YamlNode.Mapping gatherFacts(SourceSpan place) {
        return new YamlNode.Mapping(
                List.of(entry("facts", "", place), entry("tags", "always", place)), place);
    }

    private static YamlNode.Entry entry(String name, String value, SourceSpan place) {
        return new YamlNode.Entry(
                new YamlNode.Scalar(name, YamlNode.Style.PLAIN, false, place),
                new YamlNode.Scalar(value, YamlNode.Style.PLAIN, false, place));
    }

    /** Whether an entry asks for what every play does: {@code any_errors_fatal: true}. */
    static boolean saysWhatHappensAnyway(YamlNode.Entry entry) {
        return entry.key().text().equals("any_errors_fatal")
                && UntypedDecoder.fromNode(entry.value()) instanceof Value.Bool(boolean truth, _)
                && truth;
    }

    /** The replacement for a keyword of Ansible's plays; empty where it is none of them. */
    static Optional<String> insteadOfPlayWord(String word) {
        return Optional.ofNullable(PLAY.get(word));
    }

    /** The replacement for a keyword of Ansible's tasks; empty where it is none of them. */
    static Optional<String> insteadOfTaskWord(String word) {
        return word.startsWith("with_") && word.length() > "with_".length()
                ? Optional.of(LOOPS)
                : Optional.ofNullable(TASK.get(word));
    }

    /**
     * The replacement for one of Ansible's modules; empty where it is none of them. Many that were
     * Ansible's own have moved since, as {@code ansible.posix.mount}.
     */
    static Optional<String> insteadOfModule(String plainName) {
        return Optional.ofNullable(MODULES.get(COLLECTION.matcher(plainName).replaceFirst("")));
    }
}
