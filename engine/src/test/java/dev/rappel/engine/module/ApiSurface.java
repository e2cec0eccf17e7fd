package dev.rappel.engine.module;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The types that can be reached from some roots through public declarations, and one line for each declaration. */
final class ApiSurface {
    static final String ENGINE = "dev.rappel.engine.";
    private static final Pattern TYPE_NAME = Pattern.compile("(?:\\w+\\.)+[A-Z][\\w$]*");

    private final Set<Class<?>> types = new HashSet<>();
    private final SortedSet<String> lines = new TreeSet<>();

    ApiSurface(Collection<Class<?>> roots) {
        roots.forEach(this::add);
    }

    /** Returns the reachable types that are not the JDK's. */
    Set<Class<?>> types() {
        return types;
    }

    /** Returns lines such as {@code module.Act: startsService(): boolean}. A method to implement ends in {@code !}. */
    SortedSet<String> lines() {
        return lines;
    }

    private void add(Class<?> type) {
        if (type.getName().startsWith("java.") || !Modifier.isPublic(type.getModifiers()) || !types.add(type)) {
            return;
        }
        Stream.concat(Stream.of(type.getGenericInterfaces()), Stream.ofNullable(type.getGenericSuperclass()))
                .filter(parent -> parent != Object.class)
                .forEach(parent -> line(type, "is " + name(parent)));
        Stream.of(type.getClasses()).forEach(this::add);
        Stream.ofNullable(type.getPermittedSubclasses()).flatMap(Stream::of).forEach(this::add);
        for (Field field : type.getFields()) {
            line(type, field.getName() + ": " + name(field.getGenericType()));
        }
        Stream.of(type.getConstructors()).forEach(constructor -> line(type, "new" + parameters(constructor)));
        for (Method method : type.getMethods()) {
            if (!method.isSynthetic()
                    && !method.getDeclaringClass().getName().startsWith("java.")
                    && !List.of("equals", "hashCode", "toString").contains(method.getName())) {
                boolean required = Modifier.isAbstract(method.getModifiers())
                        && !type.isSealed()
                        && method.getDefaultValue() == null;
                line(
                        type,
                        (Modifier.isStatic(method.getModifiers()) ? "static " : "") + method.getName()
                                + parameters(method) + ": " + name(method.getGenericReturnType())
                                + (required ? "!" : ""));
            }
        }
    }

    private String parameters(Executable executable) {
        String thrown = names(executable.getGenericExceptionTypes());
        return "(" + names(executable.getGenericParameterTypes()) + ")" + (thrown.isEmpty() ? "" : " throws " + thrown);
    }

    private String names(Type[] all) {
        return Stream.of(all).map(this::name).collect(Collectors.joining(", "));
    }

    private String name(Type type) {
        TYPE_NAME.matcher(type.getTypeName()).results().forEach(found -> add(load(found.group())));
        return type.getTypeName();
    }

    private void line(Class<?> type, String member) {
        lines.add((type.getName() + ": " + member).replace(ENGINE, "").replaceAll("java\\.([a-z]+\\.)+", ""));
    }

    static Class<?> load(String name) {
        try {
            return Class.forName(name, false, ApiSurface.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(name + " does not exist", e);
        }
    }
}
