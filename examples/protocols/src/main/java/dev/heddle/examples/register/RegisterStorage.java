package dev.heddle.examples.register;

/** Storage for a replica's copy. */
interface RegisterStorage {
    /** Returns the copy stored before the node's last start, or {@link Copy#FIRST}. */
    Copy load();

    /** Returns the number of recorded node starts, including the current start. */
    int starts();

    /** Stores a copy before other nodes learn of it. */
    void keep(Copy copy);

    /** Storage that loses everything when the node crashes. */
    RegisterStorage VOLATILE = new RegisterStorage() {
        @Override
        public Copy load() {
            return Copy.FIRST;
        }

        @Override
        public int starts() {
            return 1;
        }

        @Override
        public void keep(Copy copy) {
            // The replica keeps the copy in memory.
        }
    };
}
