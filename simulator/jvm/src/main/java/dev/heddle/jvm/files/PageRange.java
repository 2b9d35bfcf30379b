package dev.heddle.jvm.files;

/** The pages of a file with the numbers from {@code first} up to, but not including, {@code end}. */
record PageRange(long first, long end) {
    static final PageRange ALL = new PageRange(0, Long.MAX_VALUE);

    /** Returns the pages that hold a range of bytes. */
    static PageRange ofBytes(long position, long length) {
        return new PageRange(
                position / FileContent.PAGE_BYTES, Math.ceilDiv(position + length, FileContent.PAGE_BYTES));
    }

    boolean contains(long number) {
        return number >= first && number < end;
    }
}
