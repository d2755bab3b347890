/**
 * Sends requests to an API server with the credentials of a kubeconfig. Begin with
 * {@link dev.jangada.kube.cluster.client.Kubeconfig}, which selects the context, and
 * {@link dev.jangada.kube.cluster.client.ApiClient}, which sends the requests.
 *
 * <p>Only for {@code kube-cluster}, restores and drills. Types of the HTTP library (Apache HttpClient) are not used outside this package.
 */
@NullMarked
package dev.jangada.kube.cluster.client;

import org.jspecify.annotations.NullMarked;
