package dev.rappel.modules.etcd.host.options;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.config.FileValueCheck;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.OptionConflicts;
import dev.rappel.modules.etcd.host.member.RestartBlockers;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.List;
import java.util.Optional;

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
                .or(() -> OptionConflicts.of(config, minor).findFirst().map(HostProblem::what));
        return known.isPresent() ? known : RestartBlockers.rejection(host, binary, flags);
    }
}
