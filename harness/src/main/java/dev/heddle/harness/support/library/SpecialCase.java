package dev.heddle.harness.support.library;

/**
 * The table of all classes that Heddle treats specially by name, grouped by reason. A name matches all classes whose
 * names start with it. A name that begins with {@code *} may occur anywhere, because the library is often relocated. A
 * name that ends with {@code ;} matches a single class.
 */
public enum SpecialCase {
    // ---- code ownership ----

    /** Runtimes and test frameworks. A source location in their code says nothing about the application. */
    NOT_APPLICATION("java.", "javax.", "jdk.", "sun.", "com.sun.", "akka.", "org.apache.pekko.", "scala.",
            "org.junit.", "org.scalatest.", "munit.", "org.testng.", "org.specs2.", "kotlin.", "kotlinx.",
            "org.aspectj.", "org.testcontainers.", "com.github.dockerjava.", "io.zonky.test.", "dev.heddle.scaladsl."),
    /** The test frameworks and the JDK's linker. They use clocks and unordered sets, but no test can tell. */
    HIDES_ITS_VARIATION("org.junit.", "junit.", "org.scalatest.", "munit.", "org.testng.", "org.specs2.",
            "org.spockframework.", "java.lang.invoke.", "java.lang.ClassLoader"),
    /** The classes that start threads only to report the results of tests. */
    TEST_REPORTER("org.scalatest.DispatchReporter", "org.scalatest.tools.SuiteSortingReporter"),
    /** The superclass of the tests that need a conductor and several JVMs. */
    MULTI_NODE_SPEC("akka.remote.testkit.MultiNodeSpec;", "org.apache.pekko.remote.testkit.MultiNodeSpec;"),
    /** The conductor of a multi-JVM spec, which keeps the barriers. */
    CONDUCTOR("akka.remote.testconductor.", "org.apache.pekko.remote.testconductor."),
    /** Heddle's classes that the engine and the code under test exchange. They must be defined only once. */
    SHARED_BY_HEDDLE("dev.heddle.api.", "dev.heddle.system.", "dev.heddle.harness.", "dev.heddle.jvm.",
            "dev.heddle.loading.", "dev.heddle.invariants.", "dev.heddle.junit.", "dev.heddle.lockstep.",
            "dev.heddle.postgres.", "dev.heddle.jdbc.", "dev.heddle.requests.", "dev.heddle.extensions."),
    /** Heddle's classes that link to the application's libraries. The application's loader must define them. */
    LINKED_BY_HEDDLE("dev.heddle.api.akka.", "dev.heddle.akka.", "dev.heddle.api.pekko.", "dev.heddle.pekko.",
            "dev.heddle.aspects.", "dev.heddle.libraries.", "dev.heddle.frameworks."),

    /** The classes that only pass a call on to an interception, or from advice back to the advised code. */
    GENERATED_FORWARDER("java.lang.HeddleBridge;", "*$AjcClosure"),
    /** The class that calls a process's main method, which would be the bottom frame without Heddle. */
    CALLER_OF_MAIN("dev.heddle.system.process.MainThread;"),

    /** Heddle's objects that an application keeps in its fields. They are not part of its state. */
    HANDLE("dev.heddle.harness.world.disk.", "dev.heddle.akka.timer.", "dev.heddle.pekko.timer."),

    /** Packages that unrelated projects share, so that the next part of a name identifies the project. */
    SHARED_DOMAIN("org.apache.", "org.eclipse.", "org.springframework.", "org.jboss.", "com.google.", "com.github.",
            "io.github.", "net.sf.", "com.typesafe.", "com.lightbend.", "dev.heddle.", "uk.co.", "au.com.", "br.com.",
            "io.quarkus."),
    /** Libraries that are built on the actor library or on Heddle. Other jars that use these count as application. */
    FRAMEWORK("play.", "controllers.Asset", "controllers.Default", "controllers.ExternalAssets",
            "views.html.defaultpages.", "views.html.helper.", "org.scalatestplus.", "com.lightbend.lagom.", "kamon.",
            "sttp.", "de.heikoseeberger.", "com.github.pjfanning.", "com.github.swagger.", "ch.megard.",
            "com.typesafe.sslconfig.", "dev.heddle.scaladsl."),

    /** The failed assertions that are not errors. */
    ASSERTION("org.scalatest.exceptions.TestFailed", "org.specs2.execute.FailureException",
            "org.specs2.matcher.MatchFailureException"),

    /** The supertypes of the exceptions with which clients report an I/O error, a timeout or an error status. */
    FAILED_CALL("java.io.IOException;", "java.nio.channels.UnresolvedAddressException;", "java.sql.SQLTransient",
            "java.sql.SQLRecoverable", "*Timeout", "*TimedOut", "*Connection", "*ConnectException", "*Unavailable",
            "*.StreamTcpException", "*.EntityStreamException", "*.PrematureChannelClosure", "*.CircuitBreakerOpen",
            "*.CallNotPermitted", "*.grpc.Status", "*.GrpcServiceException", "*ServerError", "*TooManyRequests",
            "*BadGateway", "*HttpException", "*HttpStatusException", "*HttpClientResponseException",
            "*.HttpClosedException", "*.HttpError", "*.SttpClientException", "org.http4s.client.UnexpectedStatus",
            "*.RetriableException", "*.RetryableException", "*.R2dbcTransient", "*.R2dbcNonTransientResource",
            "*$SessionExpired"),
    /**
     * The exceptions that extend a {@link #FAILED_CALL}, although they report data that arrived and is wrong.
     *
     * <p>The last is the way in which the JDK's URLConnection reports a 404.
     */
    MALFORMED_DATA("*.jackson.", "*.MalformedJson", "*.JsonEncodingException", "*.InvalidProtocolBuffer",
            "java.io.ObjectStreamException;", "java.io.UTFDataFormatException;", "java.io.CharConversionException;",
            "java.net.MalformedURLException;", "java.nio.charset.", "java.util.zip.", "java.io.FileNotFoundException;"),
    /** Logging libraries. The sweep leaves their files and connections alone. */
    LOGGER("org.slf4j.", "ch.qos.logback.core.", "net.logstash.logback.", "org.apache.logging.log4j.core.",
            "org.apache.log4j.", "java.util.logging.", "org.jboss.logmanager.", "org.tinylog.", "scribe.writer.",
            "org.apache.juli."),
    /** Tools that create or migrate a schema. The sweep hits only a few of their many calls. */
    MIGRATION_TOOL("org.flywaydb.", "liquibase.", "play.api.db.evolutions.", "org.hibernate.tool.schema.",
            "org.springframework.jdbc.datasource.init.", "org.apache.ibatis.migration.", "io.ebean.migration.",
            "*.jdbc.testkit.internal.SchemaUtils"),
    /** Copies of libraries inside a project's packages. */
    RELOCATED("*.shaded.", "*.shade.", "*.repackaged."),
    /** Libraries that come with the actor library or with tests. Users do not expect them to be searched for races. */
    INFRASTRUCTURE("org.slf4j.", "ch.qos.logback.", "org.apache.logging.", "org.opentest4j.", "org.hamcrest.", "junit.",
            "org.assertj.", "org.apiguardian.", "org.scalactic.", "sbt.", "org.reactivestreams.", "org.agrona.",
            "com.typesafe.", "dev.heddle.", "org.awaitility.", "org.checkerframework.", "org.testcontainers.",
            "com.github.dockerjava.", "org.rnorth.", "org.apache.log4j.", "org.apache.commons.logging.",
            "org.jboss.logging.", "org.tinylog.", "org.easymock.", "io.mockk.", "org.scalamock.", "org.scalacheck.",
            "org.scalatestplus.", "org.spockframework.", "io.kotest.", "net.jqwik.", "io.cucumber.",
            "io.zonky.test."),

    // ---- class loading ----

    /** The JDK packages. Some have extensions in jars, so the classpath is searched as a fallback. */
    PLATFORM("java.", "javax.", "jdk.", "sun.", "com.sun.", "org.w3c.dom.", "org.xml.sax.", "org.ietf.jgss."),
    /** The actor libraries and the libraries in their signatures. Heddle's own copies are not woven. */
    ACTOR_RUNTIME("akka.", "org.apache.pekko.", "scala.", "com.typesafe.config."),
    /** Libraries that Heddle uses itself. An application that looks for them must not find Heddle's copies. */
    HIDDEN("ch.qos.logback.", "picocli.", "org.jline.", "org.objectweb.", "org.aspectj.", "net.bytebuddy."),
    /** Classes that need the real system class loader, in which Byte Buddy looks for its agent. */
    NEEDS_SYSTEM_LOADER("*bytebuddy."),

    // ---- static state ----

    /** Runtimes and tools that keep no application state in their static fields, or cannot be initialized twice. */
    STATICS_OF_ALL_PROCESSES("scala.", "com.typesafe.config.", "org.mockito.", "net.bytebuddy.", "org.objenesis.",
            "org.aspectj.", "*$MockitoMock$"),

    /** SLF4J, which keeps no application state in static fields, unless the classpath has a backend for it. */
    LOGGING_FACADE("org.slf4j."),
    /**
     * The classes of a runtime or of the actor library whose state differs between processes. Scala's generator can be
     * seeded, and the multi-node testkit reads from system properties which node it runs on.
     */
    STATICS_OF_EACH_PROCESS("scala.util.Random$", "akka.remote.testkit.", "org.apache.pekko.remote.testkit."),
    /** H2, whose databases live in static fields. All nodes share them if a scenario has an {@code H2Database}. */
    EMBEDDED_DATABASE("org.h2."),
    /** Classes whose instances never change, although some of their fields are not final. */
    IMMUTABLE("java.lang.invoke.", "java.lang.reflect.", "java.lang.Class", "java.lang.Module", "java.math.",
            "java.net.URI", "java.nio.charset.", "java.text.DecimalFormatSymbols", "java.time.",
            "java.util.Collections$Empty", "java.util.Locale", "java.util.regex.Pattern", "jdk.internal.misc.Unsafe",
            "sun.misc.Unsafe", "sun.nio.cs.", "com.typesafe.config.", "scala.concurrent.duration.",
            "scala.util.matching.", "dev.heddle.api.akka.ActorSpec", "dev.heddle.api.pekko.ActorSpec",
            "dev.heddle.harness.", "dev.heddle.invariants.", "dev.heddle.system.suite."),
    /** Collections that assign their fields and arrays only during construction. */
    IMMUTABLE_COLLECTION("java.util.ImmutableCollections$", "scala.collection.immutable."),
    /**
     * Classes whose identity hashes ignore the seed. Guice derives class names from them, so new hashes in each
     * execution would exhaust memory.
     */
    HASHED_WITHOUT_SEED("com.google.inject.internal.aop."),

    // ---- threads and the outside world ----

    /** Scala's table of symbols, which all workers share. It never calls the application while it holds its lock. */
    LOCKED_BY_ALL_WORKERS("scala.UniquenessCache"),

    /** Classes designed for concurrent use. Code can be preempted before each call to them. */
    CONCURRENT("java.util.concurrent.", "scala.concurrent.", "scala.collection.concurrent."),
    /** The {@link #CONCURRENT} classes that only represent time values. */
    TIME_VALUE("java.util.concurrent.TimeUnit", "scala.concurrent.duration."),
    /** The class whose method {@code handle} receives each call to a mock, whichever mock maker created it. */
    MOCK_HANDLER("org.mockito.internal.handler.MockHandlerImpl;"),
    /** The mocking library's classes on the call stack between a mock and its {@link #MOCK_HANDLER}. */
    MOCK_LIBRARY("org.mockito."),
    /** The class whose method {@code isCounting} a verification calls in a busy loop, until its time is up. */
    MOCK_TIMER("org.mockito.internal.util.Timer;"),
    /** Classes whose instances the actors on one node may share through a message. */
    THREAD_SAFE("java.util.concurrent.", "java.util.Collections$Synchronized", "scala.collection.concurrent."),
    /** The supertypes of the objects that hold the state of an actor. */
    ACTOR("akka.actor.Actor;", "akka.actor.typed.Behavior;", "org.apache.pekko.actor.Actor;",
            "org.apache.pekko.actor.typed.Behavior;"),
    /** The supertypes of the references to actors. */
    ACTOR_REFERENCE("akka.actor.ActorRef;", "akka.actor.typed.ActorRef;", "org.apache.pekko.actor.ActorRef;",
            "org.apache.pekko.actor.typed.ActorRef;"),
    /** The supertypes of the infrastructure in which an explanation does not look for a bad state. */
    HOLDS_NO_STATE("java.lang.Class", "java.lang.Module", "java.lang.Thread", "java.lang.ref.", "java.lang.reflect.",
            "java.lang.invoke.", "java.nio.", "java.security.", "java.util.Comparator;", "java.util.Random;",
            "java.util.logging.", "java.io.PrintStream;", "javax.management.", "org.slf4j.", "org.apache.logging.",
            "com.typesafe.config.", "scala.concurrent.ExecutionContext;", "scala.reflect.", "*.actor.ActorSystem",
            "*.actor.typed.ActorSystem", "*.actor.ActorCell", "*.actor.ActorRefProvider", "*.actor.ActorPath",
            "*.actor.Extension", "*.actor.typed.Extension", "*.actor.Props", "*.actor.Scheduler", "*.event.EventStream",
            "*.event.LoggingAdapter", "*.stream.Materializer"),
    /** The traits whose fields hold the application's own state, unlike other fields that libraries add to an actor. */
    HOLDS_STATE_OF_ACTOR("akka.actor.FSM;", "org.apache.pekko.actor.FSM;"),
    /** The class whose frames show that an actor is handling a message. */
    ACTOR_CELL("akka.actor.ActorCell;", "org.apache.pekko.actor.ActorCell;"),
    /** Compression libraries used by Kafka clients. Their native code is pure computation, so it may be loaded. */
    HARMLESS_NATIVE_CODE("com.github.luben.zstd.", "org.xerial.snappy."),
    /**
     * Netty and Tomcat use the JDK's sockets if their native code is missing, so Heddle reports that code as missing
     * instead of treating the execution as unsupported.
     */
    WITHOUT_NATIVE_CODE("*.netty", "org.apache.tomcat.jni.");

    private final String[] names;

    SpecialCase(String... names) {
        this.names = names;
    }

    /** Returns true if the case applies to a class, whose name may use dots or slashes. */
    public boolean appliesTo(String className) {
        String dotted = className.replace('/', '.');
        for (String name : names) {
            if (name.charAt(0) == '*' ? dotted.contains(name.substring(1)) : dotted.startsWith(name)
                    || (name.length() == dotted.length() + 1 && name.endsWith(";") && name.startsWith(dotted))) {
                return true;
            }
        }
        return false;
    }
}
