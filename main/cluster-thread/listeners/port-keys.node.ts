import { readFileSync } from 'node:fs'
import { createSecureContext } from 'node:tls'
import { renewKeyPairs } from '../../cluster/startup/renew-certificates.ts'
import { createPki, type Pki } from '../../control-plane/apiserver/pki/pki.node.ts'
import { replaceFile } from '../../kernel/replace-file.node.ts'

/** The certificates of a lab's ports and of its kubeconfig. They never enter the simulation, so no copy has them. */
export type PortKeys = Omit<Pki, 'tokenKey'>

/** Keeps the keys over restarts, so that a kubeconfig stays valid. A new or reset cluster gets new ones. */
export function loadPortKeys(path: string, cluster: { isNew: boolean; nodeName: string | undefined }): PortKeys {
  const now = Date.now()
  const stored = cluster.isNew ? undefined : readKeys(path)
  const keys = stored
    ? renewKeyPairs(stored, now)
    : createPki({ now, nodeName: cluster.nodeName, authorityName: 'orrery-lab' })
  const { ca, server, admin } = keys
  if (keys !== stored) replaceFile(path, `${JSON.stringify({ ca, server, admin }, null, 2)}\n`)
  return keys
}

/** Undefined if the file is missing or damaged. New keys lose nothing, because each start writes the kubeconfig. */
function readKeys(path: string): PortKeys | undefined {
  try {
    const keys = JSON.parse(readFileSync(path, 'utf8')) as PortKeys
    for (const { certificate, key } of [keys.ca, keys.server, keys.admin])
      createSecureContext({ cert: Buffer.from(certificate), key: Buffer.from(key) })
    return keys
  } catch {
    return undefined
  }
}
