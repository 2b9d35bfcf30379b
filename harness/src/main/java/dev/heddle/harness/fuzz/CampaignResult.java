package dev.heddle.harness.fuzz;

import java.util.List;

/**
 * The result of a campaign.
 *
 * @param finds the find with the lowest execution number for each shape, in the order of executions
 * @param tally the counts of all executions
 */
public record CampaignResult(List<Find> finds, Tally tally) {}
