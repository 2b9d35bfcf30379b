package dev.heddle.awkward.threads;

public class PairMultiJvmNode2 extends Pair {}
