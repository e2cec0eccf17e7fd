package dev.rappel.modules.etcd.host.options;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.config.FileValueCheck;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.MemberDiscovery;
import dev.rappel.modules.etcd.host.member.OptionConflicts;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates a configuration that has not been written to disk yet. */
public final class ConfigValidator {
    private ConfigValidator() {}

    /**
     * Returns why etcd would exit at startup, if it would.
     *
     * @param binary an etcd of the same version on {@code host}, which parses {@code flags} without
     *     starting
     */
    public static Optional<String> problem(
            HostAccess host, String binary, MemberConfig config, MinorVersion minor, List<String> flags)
            throws Failure, InterruptedException {
        Optional<String> known = FileValueCheck.firstError(config, minor)
                .or(() -> OptionConflicts.of(config).findFirst().map(HostProblem::what));
        if (known.isPresent()) {
            return known;
        }
        ScriptResult result = host.run(ScriptFactory.reading(
                MemberDiscovery.text("oracle.sh"),
                Stream.concat(Stream.of(binary), flags.stream()).toArray(String[]::new)));
        return result.ok() ? Optional.empty() : result.lines().stream().findFirst();
    }
}
