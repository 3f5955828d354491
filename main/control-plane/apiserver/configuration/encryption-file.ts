/** Parses the --encryption-provider-config file. */
import { base64Bytes } from '../../../api/machinery/x509/pem.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { EncryptionRule } from '../storage/encryption/encryption.ts'
import {
  identity,
  keyTransformer,
  providers,
  type ProviderName,
  type Transformer,
} from '../storage/encryption/providers.ts'
import type { CommandLine } from './command-line.ts'
import { readVersioned, type FileForms, type StructShape } from './versioned-file.ts'
import { watchFile } from './watched-file.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

export interface EncryptionSettings {
  readonly rules: readonly EncryptionRule[]
  /** Present with --encryption-provider-config-automatic-reload. */
  readonly watched?: { readonly path: string; readonly text: string }
}

type ProviderEntry = Partial<Record<ProviderName | 'identity' | 'kms', { keys?: { name?: string; secret?: string }[] }>>

const struct = (name: string, fields: StructShape['fields']): StructShape => ({ struct: name, fields })
const keys = struct('AESConfiguration', { keys: { list: struct('Key', { name: 'string', secret: 'string' }) } })
const provider = struct('ProviderConfiguration', {
  aescbc: keys,
  aesgcm: keys,
  secretbox: keys,
  identity: struct('IdentityConfiguration', {}),
  kms: 'raw',
})
const file = struct('EncryptionConfiguration', {
  resources: {
    list: struct('ResourceConfiguration', { resources: { list: 'string' }, providers: { list: provider } }),
  },
})
const forms: FileForms = {
  kinds: { 'apiserver.config.k8s.io/v1/EncryptionConfiguration': file, 'v1/EncryptionConfig': file },
  scheme: 'pkg/runtime/scheme.go:110',
  isStrict: true,
}

export function encryptionSettings(line: CommandLine, readText: (path: string) => string): EncryptionSettings {
  const path = line.text('encryption-provider-config')
  const reloads = line.flag('encryption-provider-config-automatic-reload', false)
  if (!path) {
    if (reloads)
      throw new Error('--encryption-provider-config-automatic-reload must be set with --encryption-provider-config')
    return { rules: [] }
  }
  try {
    const text = readText(path)
    return { rules: readEncryptionRules(text), ...(reloads ? { watched: { path, text } } : {}) }
  } catch (error) {
    throw new Error(`error loading encryption provider configuration file "${path}": ${(error as Error).message}`, {
      cause: error,
    })
  }
}

/** Reloads the file when it changes. An invalid file leaves the previous rules in effect. */
export function reloadEncryption(
  process: Process,
  { watched }: EncryptionSettings,
  readText: (path: string) => string | undefined,
  use: (rules: readonly EncryptionRule[]) => void,
): void {
  if (!watched) return
  watchFile(
    process,
    () => readText(watched.path),
    watched.text,
    (text) => {
      try {
        if (text === undefined) throw new Error(`open ${watched.path}: no such file or directory`)
        use(readEncryptionRules(text))
        process.journal.info('Loaded new encryption provider configuration')
      } catch (error) {
        process.journal.error('Failed to reload encryption provider configuration', { err: error })
      }
      return true
    },
  )
}

export function readEncryptionRules(text: string): EncryptionRule[] {
  const { resources: entries } = readVersioned(text, forms).object as {
    resources?: { resources?: string[]; providers?: ProviderEntry[] }[]
  }
  const earlier = new Set<string>()
  return required(entries, 'resources').map((entry, index) => {
    const path = `resources[${index}]`
    const resources = required(entry.resources, `${path}.resources`)
    for (const name of resources) {
      const problem = resourceProblem(name, earlier)
      if (problem) throw new Error(`${path}.resources: Invalid value: ${JSON.stringify(name)}: ${problem}`)
      earlier.add(name)
    }
    const transformers = required(entry.providers, `${path}.providers`).flatMap((each, at) =>
      transformersOf(each, `${path}.providers[${at}]`),
    )
    return { resources, transformers }
  })
}

function resourceProblem(name: string, earlier: ReadonlySet<string>): string | undefined {
  if (name === '*') return "use '*.' to encrypt all resources of the core API group or '*.*' to encrypt all resources"
  if (/[A-Z]/.test(name)) return 'resource name should not contain capital letters'
  if (name.endsWith('.*') && name !== '*.*') return 'encrypting the same resource across groups is not supported'
  const mask = ['*.*', name.replace(/^[^.]*\.?/, '*.')].find((wildcard) => earlier.has(wildcard))
  return mask && `masked by earlier rule "${mask}"`
}

function transformersOf(entry: ProviderEntry, path: string): Transformer[] {
  const [name, ...more] = Object.keys(entry) as (keyof ProviderEntry)[]
  if (name === undefined || more.length > 0) throw new Error(`${path}: Invalid value: specify exactly one provider`)
  if (name === 'kms') throw new NotSimulatedError('the kms encryption provider', 'use aescbc, aesgcm or secretbox')
  if (name === 'identity') return [identity]
  return required(entry[name]?.keys, `${path}.${name}.keys`).map((key, index) => {
    const at = `${path}.${name}.keys[${index}]`
    const secret = base64Bytes(required(key.secret, `${at}.secret`))
    const { keySizes } = providers[name]
    const invalid = `${at}.secret: Invalid value: "REDACTED"`
    if (!secret) throw new Error(`${invalid}: secrets must be base64 encoded`)
    if (!keySizes.includes(secret.length))
      throw new Error(
        `${invalid}: secret is not of the expected length, got ${secret.length}, expected one of [${keySizes.join(' ')}]`,
      )
    return keyTransformer(name, required(key.name, `${at}.name`), secret)
  })
}

function required<T extends { readonly length: number }>(value: T | undefined, path: string): T {
  if (!value?.length) throw new Error(`${path}: Required value`)
  return value
}
