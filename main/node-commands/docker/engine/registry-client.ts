import { DockerError } from '../errors/docker-error.ts'
import type { ImageManifest } from '../../../node/runtime/images/image.ts'
import { canonicalReference, type ImageReference } from '../../../node/runtime/images/reference.ts'
import { PullRefusal } from '../../../node/runtime/images/registry.ts'
import {
  isLabRegistry,
  requestLabRegistry,
  type LabRegistryRequest,
  type LabRegistryResponse,
} from '../../../node/runtime/images/remote/lab-registry.ts'
import {
  fieldsOf,
  jsonFields,
  manifestMediaTypes,
  readManifest,
  type Descriptor,
} from '../../../node/runtime/images/remote/oci-documents.ts'
import { verifiedBlob } from '../images/archive.ts'
import { blobOf, manifestType, type Blob, type OciImage } from '../images/oci-image.ts'
import { daemonError, findImage, onHost, referenceOf, type Invocation } from './invocation.ts'
import { credentialsFor } from './credentials.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

export const useAddon = 'use the registry add-on at localhost:5000'

/** Throws DockerError unless the response is a success, or a HEAD request's 404. */
export async function request(
  invocation: Invocation,
  host: string,
  sent: LabRegistryRequest,
): Promise<LabRegistryResponse> {
  const { engine, context } = invocation
  const auth = sent.auth ?? credentialsFor(invocation, host)
  const url = `http://${host}${sent.path}`
  const response = await requestLabRegistry(context, host, { ...sent, auth }).catch((error: Error) => {
    throw daemonError(engine, `${sent.method} "${url}": ${error.message} (orrery: is the registry add-on enabled?)`)
  })
  const { status, body } = response
  if (status < 300 || (status === 404 && sent.method === 'HEAD')) return response
  if (status === 401) {
    const why = auth ? 'incorrect username or password' : `no basic auth credentials; run ${engine.name} login ${host}`
    throw daemonError(engine, `unauthorized: ${why}`)
  }
  const { message } = fieldsOf(fieldsOf(jsonFields(body).errors)[0])
  throw daemonError(engine, `${sent.method} "${url}": ${typeof message === 'string' ? message : `status ${status}`}`)
}

async function download(invocation: Invocation, { host, path, tag, digest }: ImageReference): Promise<OciImage> {
  const headers = { accept: manifestMediaTypes.join(', ') }
  const get = async (part: string): Promise<Uint8Array> =>
    (await request(invocation, host, { method: 'GET', path: `/v2/${path}/${part}`, headers })).body
  const fetch = async (kind: string, descriptor: Descriptor): Promise<Blob> =>
    verifiedBlob(descriptor, await get(`${kind}/${descriptor.digest}`))
  let manifest = blobOf(manifestType, await get(`manifests/${digest ?? tag}`))
  if (digest !== undefined) verifiedBlob({ ...manifest, digest }, manifest.bytes)
  let document = readManifest(manifest.bytes)
  while ('digest' in document) document = readManifest((manifest = await fetch('manifests', document)).bytes)
  const layers: Blob[] = []
  for (const layer of document.layers) layers.push(await fetch('blobs', layer))
  return { manifest, config: await fetch('blobs', document.config), layers }
}

/** Pulls an image into the engine's store. Throws DockerError. */
export async function pullImage(invocation: Invocation, name: string): Promise<ImageManifest> {
  const { engine, context } = invocation
  const { images, registries } = engine
  const reference = referenceOf(name)
  let image: ImageManifest
  if (isLabRegistry(reference.host))
    image = await onHost(invocation, images.unpack(await download(invocation, reference)))
  else {
    const auth = credentialsFor(invocation, reference.host)
    try {
      image = await (registries.pull?.(reference, auth, name, 'docker') ?? registries.resolve(reference, auth))
    } catch (error) {
      if (!(error instanceof PullRefusal)) throw error
      throw daemonError(engine, `failed to resolve reference "${error.image}": ${error.resolving}`)
    }
    await context.sleep(registries.resolveMs + (1000 * images.store.missingBytes(image)) / registries.bytesPerSecond)
  }
  images.add(image, [canonicalReference(reference)])
  return image
}

export async function pushImage(invocation: Invocation, name: string, destination: string): Promise<void> {
  const { engine, flag } = invocation
  const print = (text: string): Promise<void> => invocation.print(flag('quiet') ? '' : text)
  const { host, path, tag } = referenceOf(destination)
  const found = findImage(engine, name)
  if (!found) throw new DockerError(`An image does not exist locally with the tag: ${name}`)
  if (tag === undefined) throw new DockerError('cannot push a digest reference')
  if (!isLabRegistry(host))
    throw new NotSimulatedError(
      `pushing to ${host}`,
      `${useAddon}: ${engine.name} tag ${name} localhost:5000/${path.split('/').at(-1)}:${tag}`,
      { manual: 'images.md#build-limits' },
    )
  const { manifest, config, layers } = engine.images.export(found.image)
  const send = (method: LabRegistryRequest['method'], to: string, blob?: Blob): Promise<LabRegistryResponse> => {
    const type = blob === manifest ? manifest.mediaType : 'application/octet-stream'
    const content = blob && { body: blob.bytes, headers: { 'content-type': type } }
    return request(invocation, host, { method, path: to, ...content })
  }
  await print(`The push refers to repository [${host}/${path}]\n`)
  for (const blob of [...layers, config]) {
    const exists = (await send('HEAD', `/v2/${path}/blobs/${blob.digest}`)).status === 200
    if (!exists) {
      const { location = '' } = (await send('POST', `/v2/${path}/blobs/uploads/`)).headers
      const upload = location.replace(/^https?:\/\/[^/]+/, '')
      await send('PUT', `${upload}${upload.includes('?') ? '&' : '?'}digest=${blob.digest}`, blob)
    }
    if (blob !== config) await print(`${blob.digest.slice(7, 19)}: ${exists ? 'Layer already exists' : 'Pushed'}\n`)
  }
  await send('PUT', `/v2/${path}/manifests/${tag}`, manifest)
  await print(`${tag}: digest: ${manifest.digest} size: ${manifest.size}\n`)
  if (flag('quiet')) await invocation.print(`${host}/${path}:${tag}\n`)
}
