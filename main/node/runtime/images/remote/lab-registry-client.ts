import type { ImageReference } from '../reference.ts'
import type { RegistryAuth, RegistryCaller } from '../registry.ts'
import { requestLabRegistry } from './lab-registry.ts'
import { PullFailure } from './pull-failure.ts'
import { RegistryClient, registryOrigin, type Fetch } from './registry-client.ts'

/** A client for one pull from a registry in the lab. Unlike the client for real registries, it sends credentials. */
export function labRegistryClient(
  caller: RegistryCaller,
  reference: ImageReference,
  auth: RegistryAuth | undefined,
): RegistryClient {
  const origin = registryOrigin(reference)
  const fetch: Fetch = async ({ url, method = 'GET', accept = '*/*' }) => {
    if (!url.startsWith(`${origin}/`)) {
      const message =
        "failed to do request: a lab registry's token servers and redirects to other hosts are not simulated"
      throw new PullFailure('unavailable', message)
    }
    const request = { method, path: url.slice(origin.length), headers: { accept }, auth }
    const response = await requestLabRegistry(caller, reference.host, request).catch((error: Error) => {
      throw new PullFailure('unreachable', `failed to do request: Head "${url}": ${error.message}`)
    })
    if (auth && response.status === 401)
      throw new PullFailure('missing', `unexpected status from HEAD request to ${url}: 401 Unauthorized`)
    return { ...response, ok: true, url, cached: false }
  }
  return new RegistryClient(fetch)
}
