/** A command in the unnamed package. */
record WithoutPackage() {}
