import type { Draft } from '../../../preload/contract/drafts.ts'
import { isCredential } from '../../api/machinery/masking/credential-names.ts'
import { maskCredentials } from '../../api/machinery/masking/credentials.ts'

const secretKind = /\bkind["']?\s*:\s*["']?secret(?:list)?s?\b/i
const dataKey = /\b(?:string)?data["']?\s*:/i
const configMapKind = /\bkind["']?\s*:\s*["']?ConfigMap\b/
const variable = /\bname["']?\s*:\s*["']?([\w.-]+)["']?,?\s+["']?value["']?\s*:\s*["']?([^\s"']+)/g

/** Whether a draft is a Secret or has a credential. It is being typed, so it need not be valid YAML or have a kind yet. */
export function mayHoldSecret({ type, name, base, text }: Draft): boolean {
  if (type === 'object' && name.startsWith('Secret ')) return true
  return [base, text].some(
    (manifest) =>
      secretKind.test(manifest) ||
      manifest.split(/^---/m).some((document) => dataKey.test(document) && !configMapKind.test(document)) ||
      [...manifest.matchAll(variable)].some(([, key = '', value = '']) => isCredential(key, value)) ||
      maskCredentials(manifest) !== manifest,
  )
}
