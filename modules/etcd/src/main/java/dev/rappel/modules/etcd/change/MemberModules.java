package dev.rappel.modules.etcd.change;

import dev.rappel.engine.module.ModuleRegistration;
import dev.rappel.modules.etcd.change.binary.BinaryModule;
import dev.rappel.modules.etcd.change.binary.LocalReleaseCache;
import dev.rappel.modules.etcd.change.options.ConfigTranslationModule;
import dev.rappel.modules.etcd.change.options.OptionsModule;
import dev.rappel.modules.etcd.change.restart.MemberRebootModule;
import dev.rappel.modules.etcd.change.restart.MemberRestartModule;
import dev.rappel.modules.etcd.change.restart.MemberStopModule;
import dev.rappel.modules.etcd.change.restart.StopExposedModule;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Registers the etcd modules that change one host, and holds their shared caches. */
public final class MemberModules {
    /** The shared caches. Loaded lazily, because most commands do not involve etcd. */
    private record Known(BinaryVersionCache digests, LocalReleaseCache releases) {
        static Known read() {
            return new Known(BinaryVersionCache.persistent(), new LocalReleaseCache());
        }
    }

    private @Nullable Known read;

    private synchronized Known caches() {
        Known loaded = read;
        if (loaded == null) {
            loaded = Known.read();
            read = loaded;
        }
        return loaded;
    }

    public List<ModuleRegistration> modules() {
        return List.of(
                new ModuleRegistration(
                        BinaryModule.SPEC, () -> new BinaryModule(caches().digests(), caches().releases())),
                new ModuleRegistration(
                        ConfigTranslationModule.SPEC, () -> new ConfigTranslationModule(caches().digests())),
                new ModuleRegistration(MemberRestartModule.SPEC, () -> new MemberRestartModule(caches().digests())),
                new ModuleRegistration(StopExposedModule.SPEC, () -> new StopExposedModule(discovery())),
                new ModuleRegistration(MemberStopModule.SPEC, () -> new MemberStopModule(caches().digests())),
                new ModuleRegistration(
                        OptionsModule.SPEC,
                        () -> new OptionsModule(caches().digests(), MemberRestartModule::plannedDenial)),
                new ModuleRegistration(CleanUpModule.SPEC, () -> new CleanUpModule(caches().digests())),
                new ModuleRegistration(MemberRebootModule.SPEC, () -> new MemberRebootModule(caches().digests())));
    }

    /**
     * Returns the {@code etcd.start} module, for modules that start a member as one of their steps.
     */
    public MemberRestartModule start() {
        return new MemberRestartModule(caches().digests());
    }

    /** Returns a {@code MemberDiscovery} that uses the shared cache of binary versions. */
    public MemberDiscovery discovery() {
        return new MemberDiscovery(caches().digests());
    }

    public LocalReleaseCache releases() {
        return caches().releases();
    }
}
