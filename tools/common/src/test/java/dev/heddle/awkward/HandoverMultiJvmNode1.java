package dev.heddle.awkward;

public class HandoverMultiJvmNode1 extends Handover {}
