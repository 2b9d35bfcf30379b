/**
 * The extension that checks whether a system under load recovers from faults. One that does not is in a metastable
 * failure: see Bronson et al. (HotOS 2021) and Huang et al. (OSDI 2022).
 */
package dev.heddle.extensions.load;
