package dev.rappel.e2e.etcd;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.testkit.LabName;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Supplies a {@link TestSite} parameter: three standard hosts that are booted once per JVM, and
 * reset after each test class.
 */
public final class SharedLab implements ParameterResolver, AfterAllCallback {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(SharedLab.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestSite.class;
    }

    @Override
    public TestSite resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return store(context)
                .getOrComputeIfAbsent(Booted.class, _ -> boot(), Booted.class)
                .site();
    }

    @Override
    public void afterAll(ExtensionContext context) throws Failure, InterruptedException {
        Booted booted = store(context).get(Booted.class, Booted.class);
        if (booted != null) {
            booted.site().reset();
        }
    }

    private static ExtensionContext.Store store(ExtensionContext context) {
        // With several forks, Failsafe executes each class separately, so even the root context ends with the class.
        return context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, NAMESPACE);
    }

    private static Booted boot() {
        String name = LabName.of("shared-" + System.getProperty("lab.fork", "1"));
        try {
            return new Booted(TestSite.up(name, 3, HostOptions.standard()));
        } catch (Failure | InterruptedException e) {
            throw new IllegalStateException("cannot boot the shared lab", e);
        }
    }

    /** JUnit closes this after the last test. */
    @SuppressWarnings("try") // close() is not called by a try statement
    private record Booted(TestSite site) implements AutoCloseable {
        @Override
        public void close() throws Failure, InterruptedException {
            site.down();
        }
    }
}
