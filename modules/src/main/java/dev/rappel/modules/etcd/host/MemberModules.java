package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.ModuleRegistration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The modules for etcd that change one host, and what they know of hosts and releases. */
public final class MemberModules {
    /**
     * The knowledge that all of them share; most commands do nothing with etcd, and need not read
     * it.
     */
    private record Known(ProgramVersionCache digests, LocalReleaseCache releases) {
        static Known read() {
            return new Known(ProgramVersionCache.kept(), new LocalReleaseCache());
        }
    }

    private @Nullable Known read;

    private synchronized Known known() {
        Known known = read;
        if (known == null) {
            known = Known.read();
            read = known;
        }
        return known;
    }

    public List<ModuleRegistration> modules() {
        return List.of(
                new ModuleRegistration(
                        MemberModuleSpecs.BINARY,
                        () -> new BinaryModule(known().digests(), known().releases())),
                new ModuleRegistration(
                        MemberModuleSpecs.CONFIG,
                        () -> new ConfigTranslationModule(known().digests())),
                new ModuleRegistration(
                        MemberModuleSpecs.START, () -> new MemberRestartModule(known().digests())),
                new ModuleRegistration(
                        MemberStopModule.SPEC, () -> new MemberStopModule(known().digests())),
                new ModuleRegistration(
                        OptionsModule.SPEC, () -> new OptionsModule(known().digests())),
                new ModuleRegistration(
                        CleanUpModule.SPEC, () -> new CleanUpModule(known().digests())),
                new ModuleRegistration(
                        MemberRebootModule.SPEC, () -> new MemberRebootModule(known().digests())));
    }

    /** Starts members, for tasks that do more than that. */
    public MemberRestartModule start() {
        return new MemberRestartModule(known().digests());
    }

    /** Asks hosts for their members, and remembers what their programs are. */
    public MemberDiscovery discovery() {
        return new MemberDiscovery(known().digests());
    }

    public LocalReleaseCache releases() {
        return known().releases();
    }
}
