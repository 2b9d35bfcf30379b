package trips;

import dev.heddle.api.Scenario;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;

/** An entity that Hibernate loads. */
final class HibernateTrip {
    static Scenario scenario() {
        return RoundTrips.callingPostgres(HibernateTrip::call);
    }

    private static String call() throws Exception {
        try (SessionFactory sessions = new Configuration().addAnnotatedClass(Reply.class)
                .setProperty("jakarta.persistence.jdbc.url", RoundTrips.JDBC_URL).buildSessionFactory()) {
            return sessions.fromTransaction(session -> session.find(Reply.class, RoundTrips.REPLY).word);
        }
    }

    @Entity(name = "replies")
    static class Reply {
        @Id
        String word;
    }
}
