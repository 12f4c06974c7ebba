/**
 * Plans the full tier, runs it in shards and merges their results.
 *
 * <p>{@code .ci/full-tier} starts {@link dev.ordeal.fulltier.FullTier} from source before anything
 * is built, so all that it uses needs only the JDK.
 */
package dev.ordeal.fulltier;
