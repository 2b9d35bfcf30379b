package dev.heddle.system.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CookieJarTest {
    private final CookieJar jar = new CookieJar();

    @Test
    void aCookieIsSentOnlyBelowItsPath() throws IOException {
        jar.store("/users/login?next=/a/b", List.of("id=customer; Path=/shop", "id=admin; Path=/admin", "id=user"));
        assertEquals(Optional.of("id=customer"), jar.headerFor("/shop?q={a b}"));
        assertEquals(Optional.of("id=admin"), jar.headerFor("/admin/a|b"));
        assertEquals(Optional.of("id=user"), jar.headerFor("/users"));
        assertEquals(Optional.empty(), jar.headerFor("/shopping"));
    }

    @Test
    void aCookieForThePublicAddressIsSentAsABrowserWould() throws IOException {
        jar.store("/login", List.of("id=7; Max-Age=3600; Domain=example.com; Secure; HttpOnly; SameSite=Lax"));
        assertEquals(Optional.of("id=7"), jar.headerFor("/"));
    }

    @Test
    void aPreservedCookieSurvivesTheLogout() throws IOException {
        jar.store("/login", List.of("id=7"));
        CookieJar reader = new CookieJar();
        reader.preserve(jar);
        jar.store("/logout", List.of("id=; Expires=Thu, 01 Jan 1970 00:00:00 GMT"));
        assertEquals(Optional.empty(), jar.headerFor("/"));
        assertEquals(Optional.of("id=7"), reader.headerFor("/"));
    }
}
