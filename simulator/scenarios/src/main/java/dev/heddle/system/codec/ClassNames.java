package dev.heddle.system.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The names of classes in commands. A simple name is used if it resolves to the right class. */
final class ClassNames {
    /** The maximum number of cached names. Strings can look like class names, so their number is unbounded. */
    private static final int MAX_CACHED = 10_000;

    private final Map<String, Class<?>> known = new LinkedHashMap<>();
    private final List<String> commands;
    /** The packages and enclosing classes that are searched for simple names. */
    private final Set<String> prefixes = new LinkedHashSet<>();
    private final List<Class<?>> values;
    private final ClassLoader loader;
    private final Map<String, Optional<Class<?>>> found = new ConcurrentHashMap<>();
    private final Map<Class<?>, String> names = new ConcurrentHashMap<>();

    /** @param values classes that are found by their simple names if no command has that name */
    ClassNames(List<Class<?>> commands, List<Class<?>> values, ClassLoader loader) {
        commands.forEach(this::add);
        this.commands = known.keySet().stream()
                .filter(name -> !Modifier.isAbstract(known.get(name).getModifiers())).toList();
        this.values = values;
        this.loader = loader;
        values.forEach(type -> known.putIfAbsent(simpleName(type), type));
    }

    private void add(Class<?> type) {
        if (type.isAnonymousClass()) {
            return; // The body of an enum constant.
        }
        known.putIfAbsent(simpleName(type), type);
        if (type.getClassLoader() != null) {
            addPrefixes(type.getName());
        }
        if (type.isSealed()) {
            List.of(type.getPermittedSubclasses()).forEach(this::add);
        }
    }

    /** Adds the class itself, its enclosing classes and its package, from the innermost outward. */
    private void addPrefixes(String className) {
        boolean isNew = prefixes.add(className + "$");
        if (!isNew) {
            return;
        }
        int end = className.length();
        do {
            end = Math.max(className.lastIndexOf('$', end - 1), className.lastIndexOf('.', end - 1));
            prefixes.add(className.substring(0, end + 1));
        } while (end > 0 && className.charAt(end) == '$');
    }

    /** Returns true for the numbers, times and collections that any command may contain. */
    boolean isValue(Class<?> type) {
        return values.contains(type) || Values.NAMED.contains(type);
    }

    /** Returns the suffix of the error message for an unknown class. */
    String hint() {
        return commands.isEmpty() ? "" : " (known commands: " + String.join(", ", commands) + ")";
    }

    /** Returns the name used for a class in commands. */
    String of(Class<?> type) {
        return names.computeIfAbsent(type, key -> {
            String simple = simpleName(type);
            return List.of(simple, simple + "$", type.getName()).stream().filter(name -> find(name) == type).findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(type.getSimpleName() + " cannot be found by "
                            + "name; declare the field with this type, or add the class to the scenario's commands"));
        });
    }

    /** Returns the class with this name, or null. */
    Class<?> find(String name) {
        Class<?> type = known.get(name);
        if (type != null || !isClassName(name)) {
            return type;
        }
        Optional<Class<?>> cached = found.get(name);
        if (cached == null) {
            cached = Optional.ofNullable(search(name));
            if (found.size() < MAX_CACHED) {
                found.put(name, cached);
            }
        }
        return cached.orElse(null);
    }

    /** Returns true if a name looks like a class name: {@code Place}, but not {@code place}. */
    static boolean isClassName(String name) {
        int start = Math.max(name.lastIndexOf('.'), name.lastIndexOf('$', name.length() - 2)) + 1;
        return start < name.length() && Character.isUpperCase(name.charAt(start));
    }

    private Class<?> search(String name) {
        // A name without a dot may also be the full name of a class in the unnamed package.
        Stream<String> enclosing = name.indexOf('.') < 0 ? prefixes.stream() : Stream.empty();
        for (String prefix : Stream.concat(enclosing, Stream.of("")).distinct().toList()) {
            Class<?> type = loadClassOrObject(prefix + name);
            if (type != null) {
                return type;
            }
        }
        return null;
    }

    /** Returns the class with a full name, or else the class of the Scala object with that name, or null. */
    private Class<?> loadClassOrObject(String name) {
        Class<?> type = load(name, loader);
        if (type != null && !isMirror(type)) {
            return type;
        }
        Class<?> object = load(name + "$", loader);
        return object == null ? type : object;
    }

    /** Returns true for the constructorless mirror class that Scala may generate alongside an object. */
    private static boolean isMirror(Class<?> type) {
        try {
            return !type.isInterface() && type.getDeclaredConstructors().length == 0;
        } catch (LinkageError missingParameterType) {
            return false;
        }
    }

    /** Returns a class by its full name, or null. */
    static Class<?> load(String name, ClassLoader loader) {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException | LinkageError absent) {
            return null; // A LinkageError means that a case-insensitive file system returned a different class.
        }
    }

    /** Returns the only instance of a Scala object's class, or null for other classes. */
    static Object singleton(Class<?> type) {
        return type.getName().endsWith("$") ? constant(type, "MODULE$") : null;
    }

    /** Returns the value of a static field, or null if there is none. */
    static Object constant(Class<?> type, String name) {
        try {
            Field field = type.getDeclaredField(name);
            return Modifier.isStatic(field.getModifiers()) && field.trySetAccessible() ? field.get(null) : null;
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    /**
     * Returns the name of the static field that holds an object in its own class, or null. Also returns null if the
     * class defines {@code equals}, because a copy is then equivalent.
     */
    static String nameOfConstant(Object value) {
        Class<?> type = value.getClass();
        boolean byIdentity = Stream.of(type.getMethods())
                .anyMatch(method -> method.getName().equals("equals") && method.getDeclaringClass() == Object.class);
        if (!byIdentity) {
            return null;
        }
        return Stream.of(type.getDeclaredFields()).map(Field::getName).sorted()
                .filter(name -> constant(type, name) == value).findFirst().orElse(null);
    }

    /** Returns the simple name, without the {@code $} suffix of Scala objects. */
    static String simpleName(Class<?> type) {
        String name = type.getSimpleName();
        return name.length() > 1 && name.endsWith("$") ? name.substring(0, name.length() - 1) : name;
    }
}
