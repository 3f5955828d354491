import { constants, gunzipSync } from 'node:zlib'
import type { LabCapture } from '../../cluster/console/lab-capture.ts'

/** The files of a node that hold its keys. */
export const keyFile =
  /^\/(etc\/kubernetes\/(pki\/|[^/]+\.conf$)|var\/lib\/kubelet\/pki\/|etc\/ssh\/ssh_host_|root\/\.ssh\/)/

const privateKey = /PRIVATE KEY-----([^-]+)-----END/g
const token = /eyJ[\w-]+\.(eyJ[\w-]+)\.[\w-]+/g
const depthMax = 4
const unpackedBytesMax = 16 * 1024 ** 2

const withoutBreaks = (text: string): string => text.replace(/\\[rn]|\s/g, '')

/** Recognizes the lab's private keys and tokens in any text. */
export class LabKeys {
  readonly #samples: readonly string[]

  constructor(captures: readonly LabCapture[]) {
    const texts = captures.flatMap(({ keys, machines }) => [
      ...keys,
      ...machines.flatMap(({ files }) =>
        Object.entries(files).flatMap(([path, text]) => (keyFile.test(path) ? text : [])),
      ),
    ])
    // All keys of one type start alike, and so do those of OpenSSH for longer.
    const keys = [...new Set(texts)]
      .flatMap((text) => decodings(text))
      .flatMap((text) => [...text.matchAll(privateKey)].map(([, body = '']) => withoutBreaks(body)))
      .map((body) => body.slice(Math.floor(body.length / 3), Math.floor(body.length / 3) + 48))
    const bootstrapTokens = captures
      .flatMap(({ objects }) => objects.filter(({ type }) => type === 'bootstrap.kubernetes.io/token'))
      .map(({ data }) => atob((data as Record<string, string> | undefined)?.['token-secret'] ?? ''))
    this.#samples = [...new Set([...keys, ...bootstrapTokens])].filter(({ length }) => length >= 16)
  }

  areIn(text: string): boolean {
    return decodings(text).some((each) => {
      const joined = withoutBreaks(each)
      const claims = [...each.matchAll(token)].map(([, payload = '']) => Buffer.from(payload, 'base64').toString())
      return (
        this.#samples.some((sample) => joined.includes(sample)) || claims.some((it) => it.includes('kubernetes.io'))
      )
    })
  }
}

/** The text, and what its base64 holds: a kubeconfig in a Secret is encoded twice, and a Helm release also packed. */
export function decodings(text: string, depth: number = 0): string[] {
  if (depth === depthMax) return [text]
  const runs = text.replace(/\\n/g, '\n').match(/[A-Za-z0-9+/]{20,}(?:\s+[A-Za-z0-9+/]{20,})*/g) ?? []
  return [text, ...runs.flatMap((run) => decodings(unpacked(Buffer.from(run, 'base64')), depth + 1))]
}

function unpacked(bytes: Buffer): string {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return bytes.toString('latin1')
  try {
    return gunzipSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: unpackedBytesMax }).toString(
      'latin1',
    )
  } catch {
    return ''
  }
}
