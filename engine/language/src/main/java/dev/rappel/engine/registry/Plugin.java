package dev.rappel.engine.registry;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.AnsibleModuleSource;
import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleRegistration;
import dev.rappel.engine.module.ModuleSource;
import dev.rappel.engine.module.RollbackAdvisor;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.RecordSchema;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * What one jar adds to Rappel. Each jar has its own class loader, which isolates plug-ins from each other and leaves the
 * class path as the JVM's class cache requires it.
 */
public record Plugin(
        Path jar,
        List<ModuleRegistration> modules,
        List<AnsibleModule> ansibleModules,
        List<ServiceGuard> guards,
        List<RollbackAdvisor> advisors,
        List<HazardKind> hazards) {
    private static final String LOADER_PREFIX = "plug-in ";

    /**
     * Loads a jar and instantiates everything in it, so that a broken plug-in fails before any host is contacted.
     *
     * @throws Failure of kind INVALID if that fails or the jar provides nothing; to skip it could skip a guard
     */
    static Plugin load(Path jar) throws Failure {
        try {
            // A class loader treats a corrupt jar as an empty one.
            new JarFile(jar.toFile()).close();
            ClassLoader loader = new URLClassLoader(
                    LOADER_PREFIX + jar, new URL[] {jar.toUri().toURL()}, Plugin.class.getClassLoader());
            Plugin plugin = new Plugin(
                    jar,
                    providers(ModuleSource.class, loader)
                            .flatMap(source -> source.modules().stream())
                            .toList(),
                    providers(AnsibleModuleSource.class, loader)
                            .flatMap(source -> source.modules().stream())
                            .toList(),
                    providers(ServiceGuard.class, loader).toList(),
                    providers(RollbackAdvisor.class, loader).toList(),
                    providers(HazardSource.class, loader)
                            .flatMap(source -> source.hazards().stream())
                            .toList());
            plugin.verify();
            return plugin;
        } catch (IOException | RuntimeException | LinkageError | ServiceConfigurationError e) {
            Throwable cause = causes(e).toList().getLast();
            throw cannotLoad(jar)
                    .why(cause.toString())
                    .help(
                            cause instanceof LinkageError || cause instanceof ClassNotFoundException
                                    ? "rebuild it for this version of Rappel and Java "
                                            + Runtime.version().feature() + ", with every class that it needs"
                                    : "replace or remove the jar")
                    .cause(e);
        }
    }

    private static <T> Stream<T> providers(Class<T> type, ClassLoader loader) {
        return ServiceLoader.load(type, loader).stream()
                .filter(provider -> loader.equals(provider.type().getClassLoader()))
                .map(ServiceLoader.Provider::get);
    }

    void verify() throws Failure {
        if (modules.isEmpty() && ansibleModules.isEmpty() && guards.isEmpty() && advisors.isEmpty()) {
            throw cannotLoad(jar)
                    .why("it provides no module and no guard")
                    .help("list its classes in META-INF/services; move a library to a subdirectory");
        }
        Stream.concat(modules.stream(), ansibleModules.stream().map(AnsibleModule::registration))
                .forEach(module -> {
                    var _ = module.spec().arguments();
                    Module<?, ?> made = module.maker().get();
                    var _ = made.spec();
                    requireNoRemovedOverride(made.getClass());
                });
        for (ServiceGuard guard : guards) {
            Objects.requireNonNull(guard.service(), "the name of a guard's service");
            for (Class<? extends Record> type : guard.settingsTypes()) {
                var _ = RecordSchema.of(type);
            }
        }
    }

    /** Nothing would call the method, so the module's interruptions would be missing from its plans. */
    private static void requireNoRemovedOverride(Class<?> module) {
        for (Method method : module.getMethods()) {
            if (method.getName().equals("mayDisrupt")
                    && List.of(method.getParameterTypes()).equals(List.of(Set.class))) {
                throw new IncompatibleClassChangeError(
                        module.getName() + " overrides mayDisrupt(Set), which is now mayDisrupt(Map)");
            }
        }
    }

    static Failure cannotLoad(Path jar) {
        return Failure.of(Failure.Kind.INVALID, "cannot load the plug-in " + jar);
    }

    /** Names the plug-in whose code was running when an exception was thrown, as {@code plug-in PATH}. */
    public static Optional<String> blame(Throwable thrown) {
        return causes(thrown)
                .flatMap(cause -> Stream.of(cause.getStackTrace()))
                .map(StackTraceElement::getClassLoaderName)
                .filter(loader -> loader != null && loader.startsWith(LOADER_PREFIX))
                .findFirst();
    }

    private static Stream<Throwable> causes(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause);
    }
}
