package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.GuardSettings;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.job.snapshot.ChangeSnapshot;
import dev.rappel.modules.etcd.member.mount.MountSettings;
import dev.rappel.modules.etcd.member.passwords.KeptAuthentication;
import dev.rappel.modules.etcd.member.start.PatchRules;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings of an inventory without variables, except for short timeouts. */
public record DefaultGuardSettings(Waivers waivers, ChangeSnapshot snapshot) implements GuardSettings {
    public DefaultGuardSettings(Waivers waivers) {
        this(waivers, new ChangeSnapshot(true, Path.of("backups"), Duration.ofSeconds(10)));
    }

    public DefaultGuardSettings() {
        this(Waivers.NONE);
    }

    @Override
    public <R extends Record> R fromVariables(Class<R> type, String host) {
        return Stream.of(
                        new EtcdGuardSettings(Duration.ofSeconds(1), Duration.ofSeconds(1), ImpactSettings.DEFAULTS),
                        ImpactSettings.DEFAULTS,
                        new EtcdGuardSettings.ConfiguredUnit("etcd"),
                        new MountSettings(false, Duration.ofSeconds(10)),
                        waivers,
                        KeptAuthentication.NO,
                        new PatchRules.AnyPatch(false),
                        snapshot,
                        MemberAccess.DEFAULTS)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public Optional<Record> taskArguments(String host) {
        return Optional.empty();
    }
}
