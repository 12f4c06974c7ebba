package dev.ordeal.assess.advice;

/**
 * A harm that follows from the settings, but that none of the standard failures shows on a copy.
 *
 * @param consequence a sentence without its full stop, which "because" can follow
 * @param isMiss whether a cluster with it cannot meet its objective
 * @param whyUntested a clause that can follow "Not tested:"
 */
public record Risk(String consequence, boolean isMiss, String whyUntested) {}
