package dev.heddle.harness.search;

/** A failure, with the batch that has found it. */
public record BatchFailure(BatchId batch, FailingExecution failing) {}
