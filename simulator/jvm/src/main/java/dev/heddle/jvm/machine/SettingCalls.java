package dev.heddle.jvm.machine;

import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.statics.Region;
import dev.heddle.jvm.thread.Carrier;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.management.MBeanServer;

/** The JVM settings that an application can change. In a simulation, each process has its own. */
public final class SettingCalls {
    private SettingCalls() {}

    /**
     * Returns a setting of the calling process, or {@code unset}. An initializer that all processes share always gets
     * {@code unset}, because it may keep the result.
     */
    private static <T> T get(String name, Class<T> type, T unset) {
        Carrier carrier = Carrier.current();
        Object value =
                carrier == null || carrier.runsSharedInitializer() ? null
                        : SimulatedProcess.of(carrier).statics().setting(name);
        if (value == null) {
            return unset;
        }
        carrier.dependsOnProcess();
        return type.cast(value);
    }

    /**
     * Returns the calling process's own copy of a mutable JDK object, and creates it on first use. Code outside
     * of a simulation, and an initializer that all processes share, get the real object.
     */
    @SuppressWarnings("unchecked")
    static <T> T own(String name, T real, Supplier<? extends T> factory) {
        Carrier carrier = Carrier.current();
        return carrier == null || carrier.runsSharedInitializer() ? real : (T) StaticCalls.state().value(name, factory);
    }

    private static void set(String name, Object value) {
        StaticCalls.state().set(name, value);
    }

    /** Returns the value that the calling process has assigned to a JDK field, or else the real value. */
    @Intercept.Field(assignedBy = "assign", value = {"java.io.ObjectInputFilter$Config.serialFilter",
        "java.io.ObjectInputFilter$Config.serialFilterFactory", "java.net.Authenticator.theAuthenticator",
        "java.net.CookieHandler.cookieHandler", "java.net.ProxySelector.theProxySelector",
        "java.net.ResponseCache.theResponseCache", "java.net.URL.factory", "java.net.URLConnection.factory",
        "java.net.URLConnection.fileNameMap", "java.sql.DriverManager.logWriter", "java.sql.DriverManager.logStream",
        "javax.naming.spi.NamingManager.initctx_factory_builder",
        "com.sun.naming.internal.NamingManagerHelper.object_factory_builder",
        "javax.net.ssl.HttpsURLConnection.defaultHostnameVerifier",
        "javax.net.ssl.HttpsURLConnection.defaultSSLSocketFactory", "javax.net.ssl.SSLContext.defaultContext",
        "javax.security.auth.login.Configuration.configuration", "sun.security.jca.Providers.providerList"})
    public static Object field(Object real, String name) {
        Object[] own = get(name, Object[].class, null);
        return own == null ? real : own[0];
    }

    public static Object assign(Object value, Object real, String name) {
        if (!Instructions.isSimulated()) {
            return value;
        }
        set(name, new Object[] {value});
        return real;
    }

    @Intercept.Read("java.io.ObjectInputFilter$Config.filterFactoryNoReplace")
    public static Object isFilterFactoryFixed(Object real) {
        return own("filter factory fixed", real, AtomicBoolean::new);
    }

    @Intercept.Read("java.net.HttpURLConnection.followRedirects")
    public static boolean followsRedirects(boolean real) {
        return get("redirects", Boolean.class, real);
    }

    @Intercept.Body("java.net.HttpURLConnection.setFollowRedirects")
    public static void setFollowRedirects(boolean follows) {
        set("redirects", follows);
    }

    @Intercept.Read("javax.management.MBeanServerFactory.mBeanServerList")
    @SuppressWarnings("NonApiType") // This is the type of the JDK's field.
    public static ArrayList<MBeanServer> beanServers(ArrayList<MBeanServer> real) {
        return own("bean servers", real, ArrayList::new);
    }

    /** Returns the process's own URL handler cache if it has its own handler factory. */
    @Intercept.Read("java.net.URL.handlers")
    public static Object urlHandlers(Object real) {
        return get("java/net/URL.factory", Object[].class, null) == null
                ? real
                : StaticCalls.state().value("URL handlers", Hashtable::new);
    }

    @Intercept.Read("java.security.Security.props")
    public static Properties securityProperties(Properties real) {
        SimulatedProcess process = SimulatedProcess.current();
        return process == null || real == null
                ? real
                : (Properties) process.statics().value("security properties", real::clone);
    }

    private static Region region() {
        return SimulatedProcess.current().statics().region();
    }

    @Intercept.Body("java.util.TimeZone.getDefaultRef")
    public static TimeZone zone() {
        return get("zone", TimeZone.class, region().zone());
    }

    @Intercept.Body("java.util.TimeZone.setDefault")
    public static void setZone(TimeZone zone) {
        set("zone", zone == null ? region().zone() : zone.clone());
    }

    @Intercept.Body("java.util.Locale.getDefault")
    public static Locale locale() {
        return get("locale", Locale.class, region().locale());
    }

    @Intercept.Body("java.util.Locale.getDefault")
    public static Locale locale(Locale.Category category) {
        return get(category.name(), Locale.class, region().locale());
    }

    @Intercept.Body("java.util.Locale.setDefault")
    public static void setLocale(Locale locale) {
        setLocale(Locale.Category.DISPLAY, locale);
        setLocale(Locale.Category.FORMAT, locale);
        set("locale", locale);
    }

    @Intercept.Body("java.util.Locale.setDefault")
    public static void setLocale(Locale.Category category, Locale locale) {
        set(category.name(), Objects.requireNonNull(locale, "locale"));
    }

    @Intercept.Read(value = "java.lang.System.in", by = Intercept.Callers.CODE_UNDER_TEST)
    public static InputStream in(InputStream real) {
        return get("in", InputStream.class, OutsideCalls.guarded(real));
    }

    @Intercept.Read(value = "java.lang.System.out", by = Intercept.Callers.CODE_UNDER_TEST)
    public static PrintStream out(PrintStream real) {
        return get("out", PrintStream.class, real);
    }

    @Intercept.Read(value = "java.lang.System.err", by = Intercept.Callers.CODE_UNDER_TEST)
    public static PrintStream err(PrintStream real) {
        return get("err", PrintStream.class, real);
    }

    @Intercept.Call(value = "java.lang.System.setIn", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void setIn(InputStream stream) {
        setStream("in", stream, System::setIn);
    }

    @Intercept.Call(value = "java.lang.System.setOut", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void setOut(PrintStream stream) {
        setStream("out", stream, System::setOut);
    }

    @Intercept.Call(value = "java.lang.System.setErr", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void setErr(PrintStream stream) {
        setStream("err", stream, System::setErr);
        if (Instructions.isSimulated()) {
            SimulatedProcess.current().threads().printsErrorsTo(stream == System.err ? null : stream);
        }
    }

    @Intercept.Call(value = "java.lang.Throwable.printStackTrace", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void printStackTrace(Throwable thrown) {
        PrintStream own = err(System.err);
        if (own == System.err) {
            thrown.printStackTrace();
        } else {
            thrown.printStackTrace(own);
        }
    }

    private static <T> void setStream(String name, T stream, Consumer<T> real) {
        if (Instructions.isSimulated()) {
            set(name, stream);
        } else {
            real.accept(stream);
        }
    }
}
