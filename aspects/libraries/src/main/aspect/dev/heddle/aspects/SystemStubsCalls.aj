package dev.heddle.aspects;

import dev.heddle.libraries.StubbedEnvironment;
import dev.heddle.loading.Advises;
import java.util.Set;

/** Advice for System Stubs, which would redefine a class in the real JVM to change a test's environment. */
public aspect SystemStubsCalls {
    private static final String MOCKER = "uk.org.webcompere.systemstubs.environment.EnvironmentVariableMocker";

    pointcut inMocker() : within(uk.org.webcompere.systemstubs.environment.EnvironmentVariableMocke*);

    @Advises(value = MOCKER, method = {}, optional = true)
    void around() : inMocker() && staticinitialization(*) {}

    @Advises(value = MOCKER, method = "connect", optional = true)
    void around(Object variables) : inMocker() && execution(void connect(*)) && args(variables) {
        StubbedEnvironment.push(variables, Set.of());
    }

    @Advises(value = MOCKER, method = "connect", optional = true)
    void around(Object variables, Object removed) : inMocker() && execution(void connect(*, *))
            && args(variables, removed) {
        StubbedEnvironment.push(variables, (Set<?>) removed);
    }

    @Advises(value = MOCKER, method = "remove", optional = true)
    boolean around(Object variables) : inMocker() && execution(boolean remove(*)) && args(variables) {
        return StubbedEnvironment.remove(variables);
    }

    @Advises(value = MOCKER, method = "pop", optional = true)
    boolean around() : inMocker() && execution(boolean pop()) {
        return StubbedEnvironment.pop();
    }
}
