package dev.heddle.aspects;

import dev.heddle.akka.process.ProcessAdvice;
import dev.heddle.loading.Advises;

/** Advice that connects an application's HTTP server to the simulated clients instead of a socket. */
public aspect HttpBindings {
    @Advises(value = "akka.http.scaladsl.HttpExt", method = {"bindAndHandle", "bindAndHandleAsync"},
            ifPresent = "akka.http.scaladsl.Http")
    Object around(Object http, Object handler, int port) :
            (execution(* akka.http.scaladsl.HttpEx*.bindAndHandle(..))
                    || execution(* akka.http.scaladsl.HttpEx*.bindAndHandleAsync(..)))
            && this(http) && args(handler, *, port, ..) {
        Object binding = ProcessAdvice.bindsHttp(http, handler, port);
        return binding == null ? proceed(http, handler, port) : binding;
    }
}
