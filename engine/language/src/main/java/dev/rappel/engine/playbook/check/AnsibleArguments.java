package dev.rappel.engine.playbook.check;

import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Translates Ansible's argument aliases, value synonyms and task-level arguments to Rappel's
 * equivalents.
 */
public final class AnsibleArguments {
    private AnsibleArguments() {}

    /** Argument aliases of Ansible's modules. */
    private static final Map<String, String> ALIASES = Map.ofEntries(
            Map.entry("assert.msg", "fail_msg"),
            Map.entry("blockinfile.content", "block"),
            Map.entry("blockinfile.dest", "path"),
            Map.entry("blockinfile.destfile", "path"),
            Map.entry("blockinfile.name", "path"),
            Map.entry("file.dest", "path"),
            Map.entry("file.name", "path"),
            Map.entry("find.exclude", "excludes"),
            Map.entry("find.name", "paths"),
            Map.entry("find.path", "paths"),
            Map.entry("find.pattern", "patterns"),
            Map.entry("get_url.password", "url_password"),
            Map.entry("get_url.username", "url_username"),
            Map.entry("lineinfile.dest", "path"),
            Map.entry("lineinfile.destfile", "path"),
            Map.entry("lineinfile.name", "path"),
            Map.entry("lineinfile.regex", "regexp"),
            Map.entry("lineinfile.value", "line"),
            Map.entry("package.package", "name"),
            Map.entry("package.pkg", "name"),
            Map.entry("package.update-cache", "update_cache"),
            Map.entry("reboot.post_reboot_delay_sec", "post_reboot_delay"),
            Map.entry("reboot.pre_reboot_delay_sec", "pre_reboot_delay"),
            Map.entry("reboot.reboot_timeout_sec", "reboot_timeout"),
            Map.entry("replace.dest", "path"),
            Map.entry("replace.destfile", "path"),
            Map.entry("replace.name", "path"),
            Map.entry("slurp.path", "src"),
            Map.entry("stat.checksum", "checksum_algorithm"),
            Map.entry("stat.checksum_algo", "checksum_algorithm"),
            Map.entry("stat.dest", "path"),
            Map.entry("stat.name", "path"),
            Map.entry("sysctl.key", "name"),
            Map.entry("sysctl.val", "value"),
            Map.entry("systemd.service", "name"),
            Map.entry("systemd.unit", "name"),
            Map.entry("user.createhome", "create_home"),
            Map.entry("user.user", "name"));

    /** Ansible's synonyms for argument values. */
    private static final Map<String, String> VALUES = Map.of(
            "package.state=installed", "present",
            "package.state=removed", "absent");

    /** Arguments that have no effect in Rappel, regardless of their value. */
    private static final Set<String> WITHOUT_EFFECT = Set.of(
            "command.warn",
            "facts.filter",
            "facts.gather_subset",
            "facts.gather_timeout",
            "package.force_apt_get",
            "reboot.connect_timeout",
            "shell.warn");

    /** Argument values that can be ignored because they request what Rappel always does. */
    private static final Set<String> IMPLIED = Set.of(
            "blockinfile.backup=false",
            "blockinfile.unsafe_writes=false",
            "copy.backup=false",
            "copy.decrypt=true",
            "copy.follow=false",
            "copy.local_follow=true",
            "copy.remote_src=false",
            "copy.unsafe_writes=false",
            "file.unsafe_writes=false",
            "find.follow=false",
            "find.get_checksum=false",
            "get_url.backup=false",
            "get_url.force_basic_auth=true",
            "get_url.unsafe_writes=false",
            "get_url.use_proxy=true",
            "group.force=false",
            "group.local=false",
            "group.non_unique=false",
            "lineinfile.backup=false",
            "lineinfile.unsafe_writes=false",
            "package.allow_downgrade=true",
            "package.allow_unauthenticated=false",
            "package.autoremove=false",
            "package.disable_gpg_check=false",
            "package.force=false",
            "package.use=auto",
            "package_facts.strategy=first",
            "replace.backup=false",
            "replace.encoding=utf-8",
            "replace.unsafe_writes=false",
            "service.use=auto",
            "service.use=systemd",
            "stat.get_attributes=false",
            "stat.get_md5=false",
            "stat.get_mime=false",
            "systemd.daemon_reexec=false",
            "systemd.force=false",
            "systemd.no_block=false",
            "systemd.scope=system",
            "template.backup=false",
            "template.follow=false",
            "template.unsafe_writes=false",
            "unarchive.copy=true",
            "unarchive.keep_newer=false",
            "unarchive.list_files=false",
            "unarchive.remote_src=false",
            "unarchive.unsafe_writes=false",
            "user.force=false",
            "user.local=false",
            "user.move_home=false",
            "user.non_unique=false");

    /**
     * Ansible arguments that indicate that {@code src} is a path on the remote host. Rappel uses {@code host_src} for
     * such paths.
     */
    private static final Set<String> ON_HOST =
            Set.of("copy.remote_src=true", "unarchive.copy=false", "unarchive.remote_src=true");

    /** Arguments that must be refused because they would otherwise become part of a command, or a variable. */
    private static final Set<String> RESERVED = Set.of(
            "command.executable",
            "command.expand_argument_vars",
            "command.stdin_add_newline",
            "command.strip_empty_ends",
            "command.warn",
            "set_fact.cacheable",
            "shell.argv",
            "shell.warn");

    /** Whether Ansible takes this name as an argument of a module that otherwise accepts any name or text. */
    public static boolean isReserved(String module, String argument) {
        return RESERVED.contains(module + "." + argument);
    }

    /** Names that users often write by mistake, and that are too far from the right ones for a suggestion. */
    private static final Map<String, String> MISTAKES =
            Map.of("copy.source", "src", "get_url.path", "dest", "get_url.sha256sum", "checksum");

    /** Returns the argument that an alias or a commonly mistaken name stands for. */
    public static Optional<String> intended(String module, String argument) {
        return name(module, argument).or(() -> Optional.ofNullable(MISTAKES.get(module + "." + argument)));
    }

    /** Returns Rappel's name for an Ansible argument alias. */
    private static Optional<String> name(String module, String argument) {
        return Optional.ofNullable(ALIASES.get(module + "." + argument));
    }

    /** Returns Ansible's aliases for an argument. */
    public static List<String> otherNames(String module, String argument) {
        return ALIASES.entrySet().stream()
                .filter(e -> e.getValue().equals(argument))
                .map(Map.Entry::getKey)
                .filter(alias -> alias.startsWith(module + "."))
                .map(alias -> alias.substring(module.length() + 1))
                .sorted()
                .toList();
    }

    /** Returns Ansible's synonyms for the values of an argument. */
    public static List<String> otherWords(String module, String argument) {
        String start = module + "." + argument + "=";
        return VALUES.keySet().stream()
                .filter(value -> value.startsWith(start))
                .map(value -> value.substring(start.length()))
                .sorted()
                .toList();
    }

    /** Returns the Ansible arguments that a module accepts but ignores. */
    public static List<String> leftOut(String module) {
        return Stream.concat(WITHOUT_EFFECT.stream(), IMPLIED.stream())
                .filter(argument -> argument.startsWith(module + "."))
                .map(argument -> argument.substring(module.length() + 1).replaceFirst("=.*", ""))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Rewrites arguments to Rappel's names and values. If an argument is given under two of its names, it is left
     * unchanged so that the duplicate is reported later.
     */
    public static YamlNode.Mapping translated(String module, YamlNode.Mapping given) {
        boolean onHost = given.entries().stream().anyMatch(e -> ON_HOST.contains(lookupKey(module, e)));
        List<YamlNode.Entry> entries = new ArrayList<>();
        for (YamlNode.Entry entry : given.entries()) {
            String name = entry.key().text();
            String said = lookupKey(module, entry);
            if (WITHOUT_EFFECT.contains(module + "." + name) || IMPLIED.contains(said) || ON_HOST.contains(said)) {
                continue;
            }
            YamlNode.Scalar key = (onHost && name.equals("src") ? Optional.of("host_src") : name(module, name))
                    .filter(own -> given.entry(own).isEmpty() && !has(entries, own))
                    .map(own -> renamed(entry.key(), own))
                    .orElse(entry.key());
            String word = VALUES.get(lookupKey(module, new YamlNode.Entry(key, entry.value())));
            entries.add(
                    word != null && entry.value() instanceof YamlNode.Scalar scalar
                            ? new YamlNode.Entry(key, renamed(scalar, word))
                            : new YamlNode.Entry(key, entry.value()));
        }
        if (module.equals("package") && onlyUpdatesCache(entries)) {
            entries.add(new YamlNode.Entry(
                    renamed(entries.getFirst().key(), "name"), new YamlNode.Sequence(List.of(), given.span())));
        }
        return new YamlNode.Mapping(entries, given.span());
    }

    /**
     * Whether the task only updates the package cache. In that case Ansible's {@code apt} does not require {@code
     * name}, so Rappel supplies an empty list.
     */
    private static boolean onlyUpdatesCache(List<YamlNode.Entry> entries) {
        return (has(entries, "update_cache") || has(entries, "cache_valid_time"))
                && entries.stream()
                        .allMatch(e -> e.key()
                                .text()
                                .matches("update_cache|cache_valid_time|environment|lock_timeout|deadline"));
    }

    private static boolean has(List<YamlNode.Entry> entries, String name) {
        return entries.stream().anyMatch(e -> e.key().text().equals(name));
    }

    private static YamlNode.Scalar renamed(YamlNode.Scalar written, String text) {
        return new YamlNode.Scalar(text, YamlNode.Style.PLAIN, false, written.span());
    }

    /**
     * Formats an argument and its value as a key for this class's lookup tables, with booleans normalized to {@code
     * true} or {@code false}.
     */
    private static String lookupKey(String module, YamlNode.Entry entry) {
        return module + "." + entry.key().text() + "=" + written(entry.value());
    }

    private static String written(YamlNode node) {
        if (!(node instanceof YamlNode.Scalar scalar)) {
            return "";
        }
        return UntypedDecoder.fromNode(scalar) instanceof Value.Bool(boolean truth, var _)
                ? Boolean.toString(truth)
                : scalar.text();
    }

    /**
     * Whether a task-level entry holds module arguments. This is true for {@code args}, and for {@code environment}
     * if the module has an argument of that name.
     */
    public static boolean isSiblingArgument(YamlNode.Entry entry, Optional<ModuleSpec<?>> module) {
        return module.filter(spec -> switch (entry.key().text()) {
                    case "args" -> entry.value() instanceof YamlNode.Mapping;
                    case "environment" -> spec.argument("environment").isPresent();
                    default -> false;
                })
                .isPresent();
    }

    /** Merges task-level arguments with those written under the module name. The latter take precedence. */
    public static YamlNode.Mapping with(YamlNode.Mapping own, List<YamlNode.Entry> siblings) {
        List<YamlNode.Entry> all = new ArrayList<>(own.entries());
        for (YamlNode.Entry entry : siblings) {
            List<YamlNode.Entry> additional =
                    entry.key().text().equals("args") && entry.value() instanceof YamlNode.Mapping args
                            ? args.entries()
                            : List.of(entry);
            additional.stream().filter(e -> own.entry(e.key().text()).isEmpty()).forEach(all::add);
        }
        return new YamlNode.Mapping(all, own.span());
    }
}
