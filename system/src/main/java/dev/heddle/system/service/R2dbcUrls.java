package dev.heddle.system.service;

import java.util.Objects;
import java.util.function.Function;

/** The JDBC URLs that stand for the settings of PostgreSQL's R2DBC driver. */
public final class R2dbcUrls {

    private R2dbcUrls() {}

    /** Returns the JDBC URL for an R2DBC URL. The URL of another driver is returned unchanged. */
    public static String toJdbc(String url) {
        return url.replaceFirst("^r2dbcs?:(?:pool:)?postgres(?:ql)?://(?:[^/]*@)?", "jdbc:postgresql://");
    }

    /**
     * Returns the JDBC URL for single options.
     *
     * @param options returns the value of an option, such as {@code host}, or null
     */
    public static String toJdbc(Function<String, Object> options) {
        Object schema = options.apply(options.apply("schema") == null ? "currentSchema" : "schema");
        return toJdbc("r2dbc:%s://%s:%s/%s?currentSchema=%s&options=%s".formatted(options.apply("driver"),
                options.apply("host"), Objects.toString(options.apply("port"), "5432"), options.apply("database"),
                Objects.toString(schema, ""), Objects.toString(options.apply("options"), "")));
    }
}
