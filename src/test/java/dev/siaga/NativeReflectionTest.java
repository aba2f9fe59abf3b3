package dev.siaga;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.fabric8.kubernetes.client.CustomResource;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Jackson maps by reflection. A native executable allows that only for registered classes, and for what a custom resource holds. */
class NativeReflectionTest {
    @RegisterForReflection
    private record Registered(List<Part> parts) {}

    private record Part(String name) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    private record Forgotten(String name) {}

    @Test
    void every_document_and_each_of_its_parts_is_registered() {
        assertEquals(List.of(), unregistered(Production.CLASSES), "these need @RegisterForReflection");
    }

    @Test
    void a_forgotten_document_and_a_forgotten_part_are_found() {
        assertEquals(
                List.of(Forgotten.class.getName(), Part.class.getName()),
                unregistered(new ClassFileImporter().importClasses(Registered.class, Part.class, Forgotten.class)));
    }

    private static List<String> unregistered(JavaClasses classes) {
        Set<JavaClass> ofResources = new HashSet<>();
        classes.stream()
                .filter(type -> type.isAssignableTo(CustomResource.class))
                .forEach(type -> collect(type, ofResources));
        Set<JavaClass> mapped = new HashSet<>();
        classes.stream()
                .filter(type -> type.isMetaAnnotatedWith(JacksonAnnotation.class) || registered(type))
                .forEach(type -> collect(type, mapped));
        return mapped.stream()
                .filter(type -> !type.isEnum() && !registered(type) && !ofResources.contains(type))
                .map(JavaClass::getName)
                .sorted()
                .toList();
    }

    private static boolean registered(JavaClass type) {
        return type.isAnnotatedWith(RegisterForReflection.class);
    }

    /** A custom resource names its spec and its status only as arguments of its superclass. */
    private static void collect(JavaClass type, Set<JavaClass> found) {
        if (type.getName().startsWith("dev.siaga.") && found.add(type)) {
            Stream.concat(
                            type.getSuperclass().stream(),
                            type.getFields().stream()
                                    .filter(field -> !field.getModifiers().contains(JavaModifier.STATIC))
                                    .map(JavaField::getType))
                    .flatMap(held -> held.getAllInvolvedRawTypes().stream())
                    .forEach(held -> collect(held, found));
        }
    }
}
