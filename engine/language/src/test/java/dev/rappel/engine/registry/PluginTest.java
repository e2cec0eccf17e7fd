package dev.rappel.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleRegistration;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PluginTest {
    private static final String GUARDS = "META-INF/services/" + ServiceGuard.class.getName();
    private static final Modules NONE = Modules.from(List.of());

    @TempDir
    private Path home;

    private record NoArguments() {}

    private record Guard(String service) implements ServiceGuard {
        @Override
        public Script detection(String host, List<Disruption.Target> targets, GuardSettings settings) {
            return Script.of(":", Duration.ofSeconds(1));
        }

        @Override
        public List<ServiceMember> affectedMembers(
                HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected) {
            return List.of();
        }
    }

    @Test
    void the_variable_replaces_the_directory_of_the_user() throws Exception {
        Path own = Files.createDirectories(home.resolve(".config/rappel/plugins"));
        Path xdg = Files.createDirectories(home.resolve("xdg/rappel/plugins"));
        assertThat(directories(Map.of())).containsExactly(own);
        assertThat(directories(Map.of("XDG_CONFIG_HOME", home + "/xdg"))).containsExactly(xdg);
        assertThat(directories(Map.of("RAPPEL_PLUGINS", "/a:/b"))).containsExactly(Path.of("/a"), Path.of("/b"));
    }

    @Test
    void nothing_is_loaded_from_the_current_directory() throws Failure {
        assertThat(directories(Map.of("RAPPEL_PLUGINS", ":"))).isEmpty();
        assertThat(directories(Map.of("XDG_CONFIG_HOME", "."))).isEmpty();
        assertFails(() -> directories(Map.of("RAPPEL_PLUGINS", "/a:.")), "contains the relative path .");
    }

    @Test
    void a_configured_directory_must_exist() {
        assertFails(new PluginDirectories(List.of(home.resolve("typo")))::load, "cannot read the plug-in directory");
    }

    @Test
    void a_broken_jar_is_never_skipped() throws IOException {
        Path truncated = Files.writeString(home.resolve("a.jar"), "truncated");
        assertFails(
                new PluginDirectories(List.of(home))::load, truncated.getFileName() + ": java.util.zip.ZipException");
        assertFails(() -> Plugin.load(jar(Map.of("README", ""))), "it provides no module and no guard");
        assertFails(() -> Plugin.load(jar(Map.of(GUARDS, "db.Guard"))), "db.Guard not found");
        assertFails(
                () -> Plugin.load(jar(Map.of(GUARDS, "db.Guard", "db/Guard.class", "not a class"))),
                "ClassFormatError");
    }

    @Test
    void plug_ins_add_modules_and_guards() throws Failure {
        Modules modules = NONE.guardedBy(List.of(new Guard("own")))
                .with(List.of(module("a.jar", "db.size"), guard("b.jar", "db"), ansible("c.jar", "acme.db.user")));
        assertThat(modules.names()).containsExactly("db.size");
        assertThat(modules.isFromPlugin("db.size")).isTrue();
        assertThat(modules.guards()).extracting(ServiceGuard::service).containsExactly("own", "db");
        assertThat(modules.pluginGuards()).containsExactly("db");
        assertThat(modules.ansibleModules()).containsKeys("acme.db.user", "user");
    }

    @Test
    void a_plug_in_replaces_nothing() {
        assertFails(
                () -> NONE.with(List.of(module("a.jar", "db"), module("b.jar", "db"))),
                "b.jar: the module db is already provided by a.jar");
        assertFails(
                () -> NONE.with(List.of(ansible("a.jar", "acme.db"), ansible("b.jar", "acme.db"))),
                "b.jar: the Ansible module acme.db is already provided by a.jar");
        assertFails(() -> NONE.with(List.of(module("a.jar", "apt"))), "apt is already provided by Rappel");
        assertFails(
                () -> NONE.guardedBy(List.of(new Guard("db"))).with(List.of(guard("a.jar", "db"))),
                "the guard of db is already provided by Rappel");
    }

    /** Leaves out the system's directory, which this machine may have. */
    private List<Path> directories(Map<String, String> environment) throws Failure {
        return PluginDirectories.of(environment, home).directories().stream()
                .filter(directory -> !directory.startsWith("/etc"))
                .toList();
    }

    private static void assertFails(ThrowingCallable call, String message) {
        assertThatExceptionOfType(Failure.class).isThrownBy(call).withMessageContaining(message);
    }

    private static Plugin module(String jar, String name) {
        ModuleRegistration module = new ModuleRegistration(spec(name), PluginTest::unused);
        return new Plugin(Path.of(jar), List.of(module), List.of(), List.of(), List.of(), List.of());
    }

    private static Plugin ansible(String jar, String name) {
        AnsibleModule module = AnsibleModule.of(spec(name), PluginTest::unused);
        return new Plugin(Path.of(jar), List.of(), List.of(module), List.of(), List.of(), List.of());
    }

    private static Plugin guard(String jar, String service) {
        return new Plugin(Path.of(jar), List.of(), List.of(), List.of(new Guard(service)), List.of(), List.of());
    }

    private static ModuleSpec<?> spec(String name) {
        return ModuleSpec.of(name, NoArguments.class, "", "");
    }

    private static Module<?, ?> unused() {
        throw new AssertionError();
    }

    private Path jar(Map<String, String> entries) throws IOException {
        Path jar = Files.createTempFile(home, "plugin", ".jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                out.putNextEntry(new JarEntry(entry.getKey()));
                out.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }

    /** As a module that was compiled against {@code mayDisrupt(Set)} looks. */
    public interface Outdated {
        default boolean mayDisrupt(Set<String> arguments) {
            return arguments.isEmpty();
        }
    }

    @Test
    void a_module_that_overrides_a_removed_method_is_refused() {
        ModuleSpec<NoArguments> spec = ModuleSpec.of("old", NoArguments.class, "Is outdated.", "");
        Module<?, ?> module = (Module<?, ?>) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Module.class, Outdated.class}, (_, _, _) -> spec);
        Plugin plugin = new Plugin(
                home, List.of(new ModuleRegistration(spec, () -> module)), List.of(), List.of(), List.of(), List.of());

        assertThatThrownBy(plugin::verify).isInstanceOf(LinkageError.class).hasMessageContaining("mayDisrupt(Set)");
    }
}
