package dev.heddle.scenarios;

import java.util.concurrent.Exchanger;

/** A kind of misbehavior of the scenario {@link Hostile}. */
@SuppressWarnings("removal")
enum Misbehavior {
    NOTHING {
        @Override
        void run() {}
    },
    THROW {
        @Override
        void run() {
            throw new IllegalStateException("hostile");
        }
    },
    OVERFLOW {
        @Override
        void run() {
            run();
        }
    },
    MEMORY {
        @Override
        void run() {
            System.out.println(new long[Integer.MAX_VALUE].length);
        }
    },
    LINKAGE {
        @Override
        void run() {
            throw new NoClassDefFoundError("gone");
        }
    },
    DEATH {
        @Override
        @SuppressWarnings("removal")
        void run() {
            throw new ThreadDeath();
        }
    },
    EXIT {
        @Override
        void run() {
            System.exit(0);
        }
    },
    HALT {
        @Override
        void run() {
            Runtime.getRuntime().halt(0);
        }
    },
    SECURITY {
        @Override
        void run() {
            System.setSecurityManager(null);
        }
    },
    INTERRUPT {
        @Override
        void run() {
            Thread.currentThread().interrupt();
        }
    },
    LOOP {
        @Override
        void run() {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.holdsLock(this);
            }
        }
    },
    /** Waits for ever. That is allowed to an actor, but not to a function of the scenario. */
    WAIT {
        @Override
        void run() {
            try {
                new Exchanger<String>().exchange("");
            } catch (InterruptedException released) {
                throw new IllegalStateException(released);
            }
        }
    },
    /** Returns null or an invalid value; see the callers. */
    NULL {
        @Override
        void run() {}
    },
    HUGE {
        @Override
        void run() {}
    };

    abstract void run();

    String text(boolean hostile, String usual) {
        if (!hostile) {
            return usual;
        }
        return this == NULL ? null : this == HUGE ? "x".repeat(2_000_000) : usual;
    }
}
