package dev.heddle.awkward.threads;

public class PairMultiJvmNode1 extends Pair {}
