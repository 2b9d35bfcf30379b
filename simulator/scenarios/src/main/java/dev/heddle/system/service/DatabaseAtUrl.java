package dev.heddle.system.service;

import org.jspecify.annotations.NullMarked;

/** A {@linkplain ServiceCalls#register registered} database that the application reaches by its JDBC URL. */
@NullMarked
public interface DatabaseAtUrl {
    /** Returns true if a string is the URL of a database in the caller's scenario. */
    static boolean exists(String url) {
        return ServiceCalls.registered(DatabaseAtUrl.class).anyMatch(database -> database.isAt(url));
    }

    boolean isAt(String url);
}
