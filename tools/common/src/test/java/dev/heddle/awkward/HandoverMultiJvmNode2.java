package dev.heddle.awkward;

public class HandoverMultiJvmNode2 extends Handover {}
