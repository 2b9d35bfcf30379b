package dev.heddle.api.internal;

import dev.heddle.api.ServiceContext;

/** The part of a {@link ServiceContext} that an embedded database needs. */
public interface SharedDatabases {

    /** Lets all nodes share the database's static fields, and makes their JDBC connections to it remote. */
    void shareDatabase();
}
