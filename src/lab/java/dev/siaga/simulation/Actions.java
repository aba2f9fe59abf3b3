package dev.siaga.simulation;

import dev.siaga.rules.failover.model.FailoverDecision;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.stream.Stream;

/** The actions that users can read in a status. */
public final class Actions {
    private Actions() {}

    public static List<String> all() {
        return Stream.of(FailoverDecision.class.getPermittedSubclasses())
                .map(Actions::of)
                .toList();
    }

    /** An action depends on the kind of decision alone, so an instance without values is enough. */
    private static String of(Class<?> kind) {
        Constructor<?> constructor = kind.getConstructors()[0];
        Object[] defaults =
                Stream.of(constructor.getParameterTypes()).map(Actions::empty).toArray();
        try {
            return ((FailoverDecision) constructor.newInstance(defaults)).action();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object empty(Class<?> type) {
        if (type.isArray()) {
            return Array.newInstance(type.componentType(), 0);
        }
        return type == List.class ? List.of() : Array.get(Array.newInstance(type, 1), 0);
    }
}
