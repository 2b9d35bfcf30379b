package dev.heddle.system.service;

import dev.heddle.api.Service;
import java.lang.reflect.Method;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An observer of the application's calls to fakes. */
@NullMarked
public interface FakeListener {
    /** Called before a call. Returns the receiver of its result, which is not called if the fake throws. */
    Consumer<@Nullable Object> calling(Service<?> fake, Method method, Object @Nullable [] arguments);
}
