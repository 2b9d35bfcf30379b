package com.example;

import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClassPathTest {
    @Test
    void heddleBringsNoLibraryThatAProjectMayHaveInAnotherVersion() {
        for (String name : List.of("org/objectweb/asm/Type", "net/bytebuddy/agent/ByteBuddyAgent",
                "org/aspectj/weaver/World", "org/aspectj/lang/JoinPoint", "picocli/CommandLine")) {
            assertNull(ClassPathTest.class.getClassLoader().getResource(name + ".class"), name);
        }
    }
}
