package dev.rappel.engine.playbook.check;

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
 * Hints for Ansible keywords, modules and arguments that Rappel does not support. Each hint is the
 * help line of a diagnostic.
 */
public final class AnsibleKeywordHints {
    private AnsibleKeywordHints() {}

    private static String read(String command) {
        return "use `command: {cmd: " + command + ", read_only: true}` with `register`";
    }

    private static final String NO_HANDLERS =
            "handlers are not needed: add `systemd: {name: …, state: started, reads: [/etc/app.conf]}` after the tasks"
                    + " that write files; it restarts the service if its unit, its binary or a file in `reads` has changed"
                    + " since it was started";

    private static final String NO_BLOCKS =
            "set `when`, `become` and `tags` on each task, or move the tasks to a file and use `import_tasks`, which"
                    + " evaluates `when` before each task as a block does";

    private static final String FAILURE_STOPS =
            "the first failure stops the run and rolls back the change in progress on that"
                    + " host; this cannot be disabled";

    private static final String SECRETS =
            "mark the value with `!secret`, or list the variable in the play's `secrets`, to mask it in all output";

    private static final String CONNECTION =
            "connection settings belong in the inventory (`ansible_user`, `ansible_port`, …) or in your ~/.ssh/config";

    private static final String ONLY_SUDO = "remove this keyword: sudo is the only supported become method";

    private static final String FACTS = "to use facts such as `host.os`, add a `- facts:` task first";

    private static final String LOOPS = "write `loop:` with a list; each element is `{{item}}`";

    private static final String NO_CHECK_MODE =
            "use `rappel plan` for a dry run; every module supports it without a task keyword";

    private static final String ROLES = "move the tasks to a separate file and use `include_tasks: FILE`";

    private static final Map<String, String> PLAY = Map.ofEntries(
            Map.entry("handlers", NO_HANDLERS),
            Map.entry("force_handlers", NO_HANDLERS),
            Map.entry("roles", ROLES),
            Map.entry(
                    "pre_tasks",
                    "tasks run in the order written: put these tasks at the start of `tasks`, or in a separate play before this"
                            + " one"),
            Map.entry(
                    "post_tasks",
                    "tasks run in the order written: put these tasks at the end of `tasks`, or in a separate play after this one"),
            Map.entry("gather_subset", "remove this keyword; " + FACTS),
            Map.entry("gather_timeout", "remove this keyword; " + FACTS),
            Map.entry("fact_path", "remove this keyword: facts are only gathered by modules"),
            Map.entry("order", "set it under `strategy`, as an expression: `strategy: {order: inventory_hostname}`"),
            Map.entry("max_fail_percentage", FAILURE_STOPS),
            Map.entry("any_errors_fatal", FAILURE_STOPS),
            Map.entry("ignore_errors", FAILURE_STOPS),
            Map.entry("throttle", "write `strategy: {serial: N}`"),
            Map.entry("run_once", "set it on the tasks"),
            Map.entry("no_log", SECRETS),
            Map.entry("environment", "pass it to the task's module: `command: {environment: …}`"),
            Map.entry("remote_user", CONNECTION),
            Map.entry("user", CONNECTION),
            Map.entry("port", CONNECTION),
            Map.entry("connection", CONNECTION),
            Map.entry("become_method", ONLY_SUDO),
            Map.entry("become_flags", "remove this keyword: sudo's options cannot be changed"),
            Map.entry("become_exe", ONLY_SUDO),
            Map.entry("sudo", "write `become: true`"),
            Map.entry("vars_prompt", "pass the values with `-e NAME=VALUE` or `-e @FILE`"),
            Map.entry("module_defaults", "write the arguments on each task, or use `vars`"),
            Map.entry("collections", "modules are named without a collection"),
            Map.entry("check_mode", NO_CHECK_MODE),
            Map.entry("diff", NO_CHECK_MODE),
            Map.entry("debugger", "there is no debugger; `rappel plan` shows every step"),
            Map.entry("timeout", "set `deadline` on the task's module"),
            Map.entry("when", "write `when` on the tasks"),
            Map.entry("include", "write `import_playbook: FILE`"),
            Map.entry("import_tasks", "move it into `tasks`"),
            Map.entry("include_tasks", "move it into `tasks`"));

    private static final Map<String, String> TASK = Map.ofEntries(
            Map.entry("notify", NO_HANDLERS),
            Map.entry("listen", NO_HANDLERS),
            Map.entry("block", NO_BLOCKS),
            Map.entry(
                    "rescue",
                    "remove this keyword: when a task fails, modules roll back what they" + " changed; "
                            + FAILURE_STOPS),
            Map.entry("always", "put the follow-up tasks in a separate play; " + FAILURE_STOPS),
            Map.entry("ignore_errors", FAILURE_STOPS),
            Map.entry("ignore_unreachable", "set it on the play"),
            Map.entry("any_errors_fatal", FAILURE_STOPS),
            Map.entry("max_fail_percentage", FAILURE_STOPS),
            Map.entry(
                    "failed_when",
                    "add an `assert` task after it, or list the accepted exit statuses (`command: {ok: [0, 3]}`)"),
            Map.entry(
                    "changed_when",
                    "for a read-only command write `command: {cmd: …, read_only: true}`; otherwise use `unless` or"
                            + " `creates` to skip it when it is not needed"),
            Map.entry("loop_control", "the loop variable is always `{{item}}`; to pause, use the `pause` module"),
            Map.entry("args", "write all arguments under the module: `command: {cmd: …, creates: …}`"),
            Map.entry("action", "write the module's name as the key: `copy: {…}`"),
            Map.entry(
                    "local_action",
                    "every task runs on a host of the inventory; run local commands before or after the run"),
            Map.entry("environment", "pass it to the module: `command: {environment: …}`"),
            Map.entry("no_log", SECRETS),
            Map.entry("check_mode", NO_CHECK_MODE),
            Map.entry("diff", NO_CHECK_MODE),
            Map.entry(
                    "async",
                    "remove this keyword: tasks do not run in the background; give the"
                            + " module a longer `deadline`"),
            Map.entry(
                    "poll",
                    "remove this keyword: tasks do not run in the background; give the"
                            + " module a longer `deadline`"),
            Map.entry("throttle", "write `strategy: {serial: N}` on the play"),
            Map.entry("serial", "write `strategy: {serial: N}` on the play"),
            Map.entry("timeout", "set `deadline` on the module"),
            Map.entry("connection", CONNECTION),
            Map.entry("remote_user", CONNECTION),
            Map.entry("port", CONNECTION),
            Map.entry(
                    "delegate_facts",
                    "remove this keyword: facts are always stored for the host they were gathered from"),
            Map.entry("become_method", ONLY_SUDO),
            Map.entry("become_flags", "remove this keyword: sudo's options cannot be changed"),
            Map.entry("become_exe", ONLY_SUDO),
            Map.entry("sudo", "write `become: true`"),
            Map.entry("module_defaults", "write the arguments on each task, or use `vars`"),
            Map.entry("collections", "modules are named without a collection"),
            Map.entry("debugger", "there is no debugger; `rappel plan` shows every step"),
            Map.entry("hosts", "set `hosts` on the play; a task runs on all hosts of its play"),
            Map.entry("tasks", "tasks cannot be nested; use `include_tasks: FILE`"),
            Map.entry("secrets", "write `secrets` on the play"),
            Map.entry("strategy", "write `strategy` on the play"),
            Map.entry("include", "write `include_tasks: FILE`"),
            Map.entry("include_vars", "write `vars_files` on the play"),
            Map.entry("import_role", ROLES),
            Map.entry("include_role", ROLES),
            Map.entry("meta", "remove this task: there are no handlers to flush and no inventory to" + " refresh"));

    private static final String SERVICE = "use `systemd`";
    private static final String APT_SOURCE =
            "`copy` the source to /etc/apt/sources.list.d, then use `package` with" + " `update_cache: true`";
    private static final String FIREWALL = "use `command`, with an `unless` that checks for the rule";

    private static final Pattern COLLECTION = Pattern.compile("^(ansible|community)\\.\\w+\\.");

    /** Replacements for Ansible modules that Rappel does not have. */
    private static final Map<String, String> MODULES = Map.ofEntries(
            Map.entry("sysvinit", SERVICE),
            Map.entry("raw", "use `shell`, which only needs sh on the host"),
            Map.entry("script", "use `copy` for the script and `command` to run it"),
            Map.entry("expect", "use `command` with `stdin`"),
            Map.entry(
                    "apt_key",
                    "use `get_url` with a `dest` in /etc/apt/keyrings, and reference that file in the source: `deb"
                            + " [signed-by=FILE] …`"),
            Map.entry("apt_repository", APT_SOURCE),
            Map.entry("deb822_repository", APT_SOURCE),
            Map.entry("yum_repository", "`copy` the repository to /etc/yum.repos.d"),
            Map.entry(
                    "rpm_key",
                    "set `gpgkey=URL` in the repository file, or use `command: {cmd: rpm --import URL, unless: …}`"),
            Map.entry(
                    "dpkg_selections",
                    "use `command: {cmd: apt-mark hold NAME, unless: apt-mark showhold |" + " grep -qx NAME}`"),
            Map.entry("debconf", "use `command: {cmd: debconf-set-selections, stdin: …}`"),
            Map.entry(
                    "modprobe",
                    "use `command: {cmd: modprobe NAME, unless: test -d /sys/module/NAME}`, and `copy` a file to"
                            + " /etc/modules-load.d to load it at boot"),
            Map.entry("pam_limits", "`copy` the limits to /etc/security/limits.d"),
            Map.entry(
                    "selinux",
                    "use `lineinfile` for /etc/selinux/config, and `command: {cmd:" + " setenforce 0, unless: …}`"),
            Map.entry(
                    "seboolean",
                    "use `command: {cmd: setsebool -P NAME on, unless: getsebool NAME |" + " grep -q on$}`"),
            Map.entry("alternatives", "use `command: {cmd: update-alternatives --set NAME PATH, unless: …}`"),
            Map.entry("iptables", FIREWALL),
            Map.entry("ufw", FIREWALL),
            Map.entry("tempfile", "choose a path and create it with `file`"),
            Map.entry("pip", "use `command: {argv: [pip, install, …], unless: …}`"),
            Map.entry("assemble", "manage the whole file with `template` or `copy`"),
            Map.entry(
                    "wait_for_connection",
                    "remove this task: an unreachable host stops the play; to wait for a port, use `wait_for`"),
            Map.entry("fetch", read("cat FILE")),
            Map.entry(
                    "mount", "`copy` a unit such as /etc/systemd/system/srv-data.mount, then start it with `systemd`"),
            Map.entry("hostname", "use `command: {cmd: hostnamectl set-hostname NAME, unless: …}`"),
            Map.entry("timezone", "use `command: {cmd: timedatectl set-timezone ZONE, unless: …}`"),
            Map.entry("authorized_key", "use `lineinfile: {path: /home/NAME/.ssh/authorized_keys, line: …}`"),
            Map.entry("firewalld", "use `command: {cmd: firewall-cmd --permanent …, unless: …}`"),
            Map.entry("synchronize", "use `copy`, with a `loop` over the files"),
            Map.entry("ini_file", "manage the whole file with `template` or `copy`"),
            Map.entry("include_vars", "write `vars_files` on the play"),
            Map.entry("group_by", "use inventory groups and `when`"),
            Map.entry("add_host", "define hosts in the inventory"),
            Map.entry("meta", "remove this task: there are no handlers to flush and no inventory to" + " refresh"),
            Map.entry("cron", "use a systemd timer: install the unit with `copy`, then start it with `systemd`"),
            Map.entry("git", "clone the repository on this machine and use `copy`"));

    private static final String ATOMIC_WRITE = "remove this argument: files are always replaced atomically";
    private static final String NO_BACKUP = "remove this argument: the previous file is kept until the run ends";
    private static final String MUSTACHE = "templates use Mustache syntax: `{{name}}`, `{{#list}}…{{/list}}`";

    private static final String ONLY_LOCAL = "remove this argument: only local users and groups are managed";
    private static final String REMOVAL =
            "remove this argument: a user or group that is in use is never removed; stop using it in an earlier task";
    private static final String ONLY_UNITS = "remove this argument: only systemd services are supported";
    private static final String SIGNED = "remove this argument: signature checks follow the host's repository settings";
    private static final String HELD =
            "remove this argument: held packages stay unchanged until released, for example with `apt-mark unhold`";
    private static final String AUTOREMOVE = "use `command: apt-get -y autoremove` in a separate task";
    private static final String UPGRADE = "write `name: '*'` with `state: latest`, which never removes packages";
    private static final String CLEANING = "use `command: apt-get clean` in a separate task";
    private static final String PACKAGE_FILE = "use `command: {cmd: apt-get install -y FILE, unless: dpkg -s NAME}`";
    private static final String REPOSITORIES =
            "enable or disable repositories with `enabled=` in their files in /etc/yum.repos.d";
    private static final String AGEING = "use `command: {cmd: chage …, unless: …}` to configure password aging";
    private static final String USE_UNIT_FILE = "set the arguments in the unit file, or in a drop-in with `drop_ins`";

    /** Replacements for unsupported arguments of Ansible's modules. */
    private static final Map<String, String> ARGUMENTS = Map.ofEntries(
            Map.entry("assert.quiet", "remove this argument"),
            Map.entry("blockinfile.backup", NO_BACKUP),
            Map.entry("command.executable", "use the `shell` module, which supports `executable`"),
            Map.entry("command.expand_argument_vars", "use `shell` to expand `$NAME`; `command` passes it literally"),
            Map.entry(
                    "command.stdin_add_newline",
                    "remove this argument: `stdin` always gets a trailing newline if it lacks one"),
            Map.entry(
                    "command.strip_empty_ends",
                    "remove this argument: the trailing newline of the output is always removed"),
            Map.entry("command.timeout", "write `deadline: 90s`"),
            Map.entry("command.warn", "remove this argument"),
            Map.entry("copy.backup", NO_BACKUP),
            Map.entry("copy.directory_mode", "create the directory with a `file` task first"),
            Map.entry("copy.remote_src", "write `true` or `false`"),
            Map.entry("get_url.backup", NO_BACKUP),
            Map.entry(
                    "get_url.force_basic_auth",
                    "remove this argument: credentials are always sent with the first request when `url_username` is set"),
            Map.entry("get_url.http_agent", "write `headers: {User-Agent: …}`"),
            Map.entry("get_url.tmp_dest", ATOMIC_WRITE),
            Map.entry("get_url.use_proxy", "set the proxy explicitly: `environment: {https_proxy: …}`"),
            Map.entry("group.force", REMOVAL),
            Map.entry("group.local", ONLY_LOCAL),
            Map.entry("group.non_unique", "remove this argument: each group must have a unique GID"),
            Map.entry("lineinfile.backup", NO_BACKUP),
            Map.entry("replace.backup", NO_BACKUP),
            Map.entry(
                    "package.allow_downgrade",
                    "remove this argument: the version given in `name` is installed even if it is older"),
            Map.entry("package.allow_change_held_packages", HELD),
            Map.entry("package.allow_unauthenticated", SIGNED),
            Map.entry("package.autoclean", CLEANING),
            Map.entry("package.autoremove", AUTOREMOVE),
            Map.entry("package.clean", CLEANING),
            Map.entry("package.deb", PACKAGE_FILE),
            Map.entry(
                    "package.default_release",
                    "specify the version, such as `nginx=1.24.*`, or set the release's priority with"
                            + " a file in /etc/apt/preferences.d"),
            Map.entry("package.disablerepo", REPOSITORIES),
            Map.entry("package.disable_gpg_check", SIGNED),
            Map.entry("package.dpkg_options", "remove this argument: locally modified configuration files are kept"),
            Map.entry("package.enablerepo", REPOSITORIES),
            Map.entry("package.exclude", HELD),
            Map.entry("package.fail_on_autoremove", "remove this argument: the plan shows what would be removed"),
            Map.entry("package.force", SIGNED),
            Map.entry(
                    "package.only_upgrade",
                    "remove this argument, or check first with `command: {cmd: …, read_only: true}`"),
            Map.entry(
                    "package.policy_rc_d",
                    "remove this argument; if the service must not run yet, stop it with `systemd` after this task"),
            Map.entry(
                    "package.security",
                    "remove this argument to install all updates, or use `command: dnf -y upgrade" + " --security`"),
            Map.entry(
                    "package.update_only",
                    "remove this argument: with `name` set to `*`, only installed packages are updated"),
            Map.entry("package.upgrade", UPGRADE),
            Map.entry("package.use", "remove this argument: the host's package manager is detected automatically"),
            Map.entry(
                    "reboot.boot_time_command",
                    "remove this argument: a reboot is detected by the kernel's boot ID, or in a container by the start time"
                            + " of PID 1"),
            Map.entry(
                    "reboot.connect_timeout",
                    "remove this argument: the connection is retried until `reboot_timeout` expires"),
            Map.entry("reboot.reboot_command", "remove this argument: hosts are rebooted with `systemctl reboot`"),
            Map.entry("reboot.search_paths", "remove this argument: hosts are rebooted with `systemctl reboot`"),
            Map.entry("service.arguments", USE_UNIT_FILE),
            Map.entry("service.args", USE_UNIT_FILE),
            Map.entry("service.pattern", ONLY_UNITS),
            Map.entry("service.runlevel", ONLY_UNITS),
            Map.entry("service.sleep", "remove this argument: a restart waits for the service to stop"),
            Map.entry("service.use", ONLY_UNITS),
            Map.entry("set_fact.cacheable", "remove this argument: facts are not cached between runs"),
            Map.entry("shell.argv", "use the `command` module, which accepts `argv`"),
            Map.entry("shell.timeout", "write `deadline: 90s`"),
            Map.entry("shell.warn", "remove this argument"),
            Map.entry("stat.get_attributes", "remove this argument"),
            Map.entry("stat.get_md5", "remove this argument"),
            Map.entry("stat.get_mime", "remove this argument"),
            Map.entry("systemd.daemon_reexec", "use `command: systemctl daemon-reexec` in a separate task"),
            Map.entry("systemd.force", "remove this argument; delete a conflicting symlink with `file`"),
            Map.entry(
                    "systemd.no_block",
                    "remove this argument: the task waits for the service to start and fails if it does not"),
            Map.entry("systemd.scope", "remove this argument: only system units are supported, not user units"),
            Map.entry("template.backup", NO_BACKUP),
            Map.entry("template.lstrip_blocks", MUSTACHE),
            Map.entry("template.trim_blocks", MUSTACHE),
            Map.entry("unarchive.copy", "write `true` or `false`"),
            Map.entry("unarchive.keep_newer", "write `extra_opts: [--keep-newer-files]`"),
            Map.entry(
                    "unarchive.list_files",
                    "remove this argument, or list the files with `command: {cmd: tar -tf FILE, read_only: true}`"),
            Map.entry("unarchive.remote_src", "write `true` or `false`"),
            Map.entry("uri.password", "set `Authorization` in `headers`"),
            Map.entry("uri.user", "set `Authorization` in `headers`"),
            Map.entry("user.expires", "use `command: {cmd: chage -E DATE NAME, unless: …}`"),
            Map.entry("user.force", REMOVAL),
            Map.entry("user.local", ONLY_LOCAL),
            Map.entry("user.move_home", "move the directory in a separate task, with `command` and `creates`"),
            Map.entry("user.password_expire_account_disable", AGEING),
            Map.entry("user.password_expire_max", AGEING),
            Map.entry("user.password_expire_min", AGEING),
            Map.entry("user.password_expire_warn", AGEING),
            Map.entry("user.non_unique", "remove this argument: each user must have a unique UID"),
            Map.entry("user.password_lock", "write `password: '!'` to disable password login"),
            Map.entry("user.seuser", "use `command: {cmd: semanage login -a -s USER NAME, unless: …}`"),
            Map.entry("user.umask", "create the home directory with a `file` task that sets `mode`"),
            Map.entry("user.skeleton", "remove this argument: a new home directory is populated from /etc/skel"),
            Map.entry(
                    "user.ssh_key_passphrase",
                    "remove this argument, or generate the key with `command: {argv: [ssh-keygen, …], creates: …}`"));

    /** Maps commonly mistaken argument names to the correct ones. */
    private static final Map<String, String> COMMON_MISTAKES = Map.of(
            "copy.source", "src",
            "get_url.path", "dest",
            "get_url.sha256sum", "checksum");

    /** Returns the correct argument name for an Ansible alias or a commonly mistaken name. */
    public static Optional<String> sameArgument(String module, String argument) {
        return AnsibleArguments.name(module, argument)
                .or(() -> Optional.ofNullable(COMMON_MISTAKES.get(module + "." + argument)));
    }

    private static final String POLICY =
            "remove this argument: a new file gets the default SELinux context for its path";
    private static final String ATTRIBUTES = "use `command: {cmd: chattr …, unless: …}`";

    private static final Set<String> FILE_MODULES =
            Set.of("blockinfile", "copy", "file", "get_url", "lineinfile", "template", "unarchive");

    /** Arguments common to all of Ansible's file modules. */
    private static final Map<String, String> FILE_ARGUMENTS = Map.of(
            "attr", ATTRIBUTES,
            "attributes", ATTRIBUTES,
            "selevel", POLICY,
            "serole", POLICY,
            "setype", POLICY,
            "seuser", POLICY,
            "unsafe_writes", ATOMIC_WRITE);

    /** Returns the hint for an unsupported Ansible argument. */
    public static Optional<String> insteadOfArgument(String module, String argument) {
        return sameArgument(module, argument)
                .map(a -> "write `" + a + "`")
                .or(() -> Optional.ofNullable(ARGUMENTS.get(module + "." + argument)))
                .or(() -> FILE_MODULES.contains(module)
                        ? Optional.ofNullable(FILE_ARGUMENTS.get(argument))
                        : Optional.empty());
    }

    /**
     * Hints for unsupported Ansible arguments, such as {@code autoremove}, that Ansible allows in place of an
     * otherwise required argument.
     */
    private static final Map<String, String> STANDALONE_ARGUMENTS = Map.of(
            "package.autoclean", CLEANING,
            "package.autoremove", AUTOREMOVE,
            "package.clean", CLEANING,
            "package.deb", PACKAGE_FILE,
            "package.upgrade", UPGRADE);

    /**
     * Returns the hint for a task that omits a required argument because it uses one of the {@link
     * #STANDALONE_ARGUMENTS} instead.
     */
    public static Optional<String> insteadOfTaskWith(String module, YamlNode.Mapping arguments) {
        return arguments.entries().stream()
                .flatMap(e -> Optional.ofNullable(
                        STANDALONE_ARGUMENTS.get(module + "." + e.key().text()))
                        .stream())
                .findFirst();
    }

    /**
     * Returns the task that {@code gather_facts: true} implies, tagged {@code always} as in
     * Ansible.
     */
    public static YamlNode.Mapping gatherFacts(SourceSpan place) {
        return new YamlNode.Mapping(List.of(entry("facts", "", place), entry("tags", "always", place)), place);
    }

    private static YamlNode.Entry entry(String name, String value, SourceSpan place) {
        return new YamlNode.Entry(
                new YamlNode.Scalar(name, YamlNode.Style.PLAIN, false, place),
                new YamlNode.Scalar(value, YamlNode.Style.PLAIN, false, place));
    }

    /**
     * Whether the entry is {@code any_errors_fatal: true}, which is redundant because any error is always fatal in
     * Rappel.
     */
    public static boolean isRedundant(YamlNode.Entry entry) {
        return entry.key().text().equals("any_errors_fatal")
                && UntypedDecoder.fromNode(entry.value()) instanceof Value.Bool(boolean truth, var _)
                && truth;
    }

    /** Returns the hint for an unsupported Ansible play keyword, or empty if the keyword is unknown. */
    public static Optional<String> insteadOfPlayWord(String word) {
        return Optional.ofNullable(PLAY.get(word));
    }

    /** Returns the hint for an unsupported Ansible task keyword, or empty if the keyword is unknown. */
    public static Optional<String> insteadOfTaskWord(String word) {
        return word.startsWith("with_") && word.length() > "with_".length()
                ? Optional.of(LOOPS)
                : Optional.ofNullable(TASK.get(word));
    }

    /**
     * Returns the hint for an unsupported Ansible module, or empty if the module is unknown. Also matches modules
     * that have moved to a collection, such as {@code ansible.posix.mount}.
     */
    public static Optional<String> insteadOfModule(String plainName) {
        return Optional.ofNullable(MODULES.get(COLLECTION.matcher(plainName).replaceFirst("")));
    }
}
