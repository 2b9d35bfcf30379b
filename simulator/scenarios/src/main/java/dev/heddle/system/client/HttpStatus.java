package dev.heddle.system.client;

import dev.heddle.api.HttpReply;
import java.lang.reflect.Method;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The status of an HTTP response, regardless of which library created the object. */
final class HttpStatus {
    private static final Pattern LIBRARY_RESPONSE =
            Pattern.compile("(okhttp3|io\\.vertx|org\\.(apache|eclipse|glassfish|jboss))\\..*Response.*");

    /** The getters used by Vert.x, OkHttp, Apache HttpClient 5, and JAX-RS or Jetty. */
    private static final List<String> GETTERS = List.of("statusCode", "code", "getCode", "getStatus");

    private HttpStatus() {}

    /** Returns the status, or 0 if the object is null or not a known response type. */
    static int of(Object response) {
        if (response instanceof HttpReply reply) {
            return reply.status();
        } else if (response instanceof HttpResponse<?> ofJdk) {
            return ofJdk.statusCode();
        } else if (response == null || !isOfHttpLibrary(response.getClass())) {
            return 0;
        }
        return GETTERS.stream()
                .flatMap(name -> Stream.of(response.getClass().getMethods()).filter(one -> one.getName().equals(name)))
                .filter(getter -> getter.getParameterCount() == 0 && getter.getReturnType() == int.class)
                .findFirst().map(getter -> read(getter, response)).orElse(0);
    }

    /** Returns true for an HTTP library's class. A status code in an application class may mean something else. */
    private static boolean isOfHttpLibrary(Class<?> type) {
        return LIBRARY_RESPONSE.matcher(type.getName()).matches();
    }

    private static int read(Method getter, Object response) {
        try {
            getter.setAccessible(true);
            return (int) getter.invoke(response);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read the status of a " + response.getClass().getName(), e);
        }
    }
}
