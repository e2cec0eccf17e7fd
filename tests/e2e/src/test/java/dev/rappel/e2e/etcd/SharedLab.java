package dev.rappel.e2e.etcd;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.testkit.LabName;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Supplies a {@link TestSite} parameter: three standard hosts that are booted once per JVM, and
 * reset after each test class.
 */
public final class SharedLab implements ParameterResolver, BeforeAllCallback, AfterAllCallback {
    /** Gives a class a shared lab of another size. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @ExtendWith(SharedLab.class)
    public @interface Size {
        int value();
    }

    private static final int DEFAULT_SIZE = 3;
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(SharedLab.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestSite.class;
    }

    @Override
    public TestSite resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return site(context);
    }

    /** Boots before the first test, so that a shard's report counts the time as set-up. */
    @Override
    public void beforeAll(ExtensionContext context) {
        TestSite _ = site(context);
    }

    @Override
    public void afterAll(ExtensionContext context) throws Failure, InterruptedException {
        Booted booted = store(context).get(size(context), Booted.class);
        if (booted != null) {
            booted.site().reset();
        }
    }

    private static ExtensionContext.Store store(ExtensionContext context) {
        // With several forks, Failsafe executes each class separately, so even the root context ends with the class.
        return context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, NAMESPACE);
    }

    private static int size(ExtensionContext context) {
        Size size = context.getRequiredTestClass().getAnnotation(Size.class);
        return size == null ? DEFAULT_SIZE : size.value();
    }

    private static TestSite site(ExtensionContext context) {
        return store(context)
                .computeIfAbsent(size(context), SharedLab::boot, Booted.class)
                .site();
    }

    private static Booted boot(int size) {
        String name = LabName.of("shared" + size + "-" + System.getProperty("lab.fork", "1"));
        try {
            return new Booted(TestSite.up(name, size, HostOptions.standard()));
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
