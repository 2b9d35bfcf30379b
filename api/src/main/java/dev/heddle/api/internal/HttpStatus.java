package dev.heddle.api.internal;

import dev.heddle.api.HttpAnswer;
import java.lang.reflect.Method;
import java.net.HttpURLConnection;
import java.net.http.HttpResponse;
import java.util.List;

/** The status of an HTTP response, whichever library has made the object. */
public final class HttpStatus {
    /** The getters of Vert.x, OkHttp, Apache HttpClient 5, and JAX-RS or Jetty. */
    private static final List<String> GETTERS = List.of("statusCode", "code", "getCode", "getStatus");

    private HttpStatus() {}

    /** Returns the status, or 0 if the object is null or no known kind of response. */
    public static int of(Object response) {
        if (response instanceof HttpAnswer answer) {
            return answer.status();
        } else if (response instanceof HttpResponse<?> ofJdk) {
            return ofJdk.statusCode();
        } else if (response == null || !isOfHttpLibrary(response.getClass())) {
            return 0;
        }
        for (Method method : response.getClass().getMethods()) {
            if (GETTERS.contains(method.getName()) && method.getParameterCount() == 0
                    && method.getReturnType() == int.class) {
                return read(method, response);
            }
        }
        return 0;
    }

    /** The code of an application's own class may have another meaning. */
    private static boolean isOfHttpLibrary(Class<?> type) {
        return type.getName()
                .matches("(okhttp3|io\\.vertx|org\\.(apache|eclipse|glassfish|jboss))\\..*Response.*");
    }

    private static int read(Method getter, Object response) {
        try {
            getter.setAccessible(true);
            return (int) getter.invoke(response);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read the status of a " + response.getClass().getName(), e);
        }
    }

    /** Returns true for a redirect or a client error, neither of which shows that the application works. */
    public static boolean isRejection(int status) {
        return status >= HttpURLConnection.HTTP_MULT_CHOICE && status < HttpURLConnection.HTTP_INTERNAL_ERROR;
    }
}
