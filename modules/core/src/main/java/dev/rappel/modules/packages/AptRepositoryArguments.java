package dev.rappel.modules.packages;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.UnimplementedValues;
import dev.rappel.modules.EnvironmentNames;
import dev.rappel.modules.config.Presence;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Arguments of {@code apt_repository}. */
public record AptRepositoryArguments(
        @Doc("The source, as a line of sources.list(5). `ppa:` needs an Ansible playbook and ansible-core.")
        @ExampleValue("deb https://apt.example.com/debian bookworm main")
        @UnimplementedValues(value = "ppa:.+", selectsTarget = true)
        String repo,

        @Doc("Whether apt should use the source (`present`) or not (`absent`).") @DefaultValue("present")
        Presence state,

        @Doc(
                "The name of the file in `/etc/apt/sources.list.d` for a new source, without `.list`. Default: derived from the URL.")
        @ExampleValue("example")
        Optional<String> filename,

        @Doc("The mode of the file to which a new source is added.") @ExampleValue("\"0644\"")
        Optional<FileMode> mode,

        @Doc("Whether to refresh the package lists after a change. If that fails, the change is reverted.")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean updateCache,

        @Doc("How often to try refreshing the package lists.") @DefaultValue("5") @ExampleValue("1")
        int updateCacheRetries,

        @Doc("The longest delay between those attempts, in seconds.") @DefaultValue("12") @ExampleValue("30")
        int updateCacheRetryMaxDelay,

        @Doc("Has no effect; Ansible uses it only for `ppa:`.") @DefaultValue("true")
        boolean validateCerts,

        @Doc("Has no effect; Ansible uses it only for `ppa:`.")
        Optional<String> codename,

        @Doc("Has no effect: the host needs no Python.") @DefaultValue("true")
        boolean installPythonApt,

        @Doc("Environment variables for apt, such as proxy settings.")
        @DefaultValue("{}")
        @ExampleValue("{http_proxy: \"http://proxy:3128\"}")
        Map<String, String> environment,

        @Doc("The time limit for refreshing the package lists.") @DefaultValue("10m") @ExampleValue("30m")
        Duration deadline) {
    public AptRepositoryArguments {
        if (!repo.startsWith("ppa:")
                && (repo.strip().lines().count() != 1
                        || !SourceList.source(repo).matches("deb(-src)? .*\\S+ \\S+.*"))) {
            throw new IllegalArgumentException("`repo` must be one line that starts with `deb` or `deb-src`");
        }
        if (filename.filter(name -> name.contains("/") && !name.startsWith("/")).isPresent()) {
            throw new IllegalArgumentException("`filename` must be a name without `/`, or an absolute path");
        }
        if (updateCacheRetries < 1 || updateCacheRetryMaxDelay < 0) {
            throw new IllegalArgumentException(
                    "`update_cache_retries` must be positive, and `update_cache_retry_max_delay` not negative");
        }
        EnvironmentNames.check(environment.keySet());
    }

    String source() {
        return SourceList.source(repo);
    }

    String uri() {
        return source().replaceAll("\\[[^]]+]", "")
                .replaceFirst("^deb(-src)? +", "")
                .split(" ", -1)[0];
    }

    /** Returns the file to which a new source is added. */
    String path() {
        String name = filename.orElseGet(() -> uri().replaceAll("\\w+://", "")
                .replaceFirst("^[^@]*@", "")
                .replaceAll("[^a-zA-Z0-9]+", " ")
                .strip()
                .replace(' ', '_'));
        return (name.startsWith("/") ? "" : "/etc/apt/sources.list.d/") + name + ".list";
    }
}
