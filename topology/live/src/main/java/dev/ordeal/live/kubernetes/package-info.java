/**
 * Clusters on Kubernetes. The scenario runs in a Job, which has no access to the API server. This
 * process causes the faults that the Job asks for, with the user's kubeconfig, and keeps the
 * evidence.
 */
@NullMarked
package dev.ordeal.live.kubernetes;

import org.jspecify.annotations.NullMarked;
