package dev.heddle.aspects;

import dev.heddle.libraries.PasswordHashes;
import dev.heddle.loading.Advises;
import java.util.function.Supplier;

/** Advice that computes each bcrypt hash only once, in jBCrypt and in Spring Security. */
public aspect BcryptCalls {

    @Advises(value = {"org.mindrot.jbcrypt.BCrypt", "org.springframework.security.crypto.bcrypt.BCrypt"},
            method = "crypt_raw", optional = true)
    byte[] around() : execution(byte[] org..BCrypt.crypt_raw(..)) {
        return PasswordHashes.of(thisJoinPoint.getArgs(), new Supplier<byte[]>() {
            @Override
            public byte[] get() {
                return proceed();
            }
        });
    }
}
