/** Builds the server's configuration from its command line. */
import type { ServerFiles } from '../audit/log-file.ts'
import { pluginSwitch } from './admission.ts'
import { pluginSettings, withoutFile } from './admission-file.ts'
import type { PluginSettings } from './admission-file.ts'
import { authenticationSettings } from './authentication.ts'
import type { AuthenticationSettings } from './authentication.ts'
import { authorizationSettings } from './authorization.ts'
import type { AuthorizationSettings } from './authorization.ts'
import type { FileKind } from './authorization-file.ts'
import { CommandLine, readCommandLine } from './command-line.ts'
import { encryptionSettings, type EncryptionSettings } from './encryption-file.ts'
import { because } from '../../../kernel/failure-cause.ts'

export interface Configuration {
  readonly line: CommandLine
  readonly authentication: AuthenticationSettings
  readonly authorization: AuthorizationSettings
  /** Whether an admission plugin is enabled. */
  readonly isOn: (plugin: string) => boolean
  /** The admission plugins' configuration. */
  readonly plugins: PluginSettings
  readonly encryption: EncryptionSettings
}

/** A server without a command line gets kubeadm's configuration. */
const withoutLine = {
  line: new CommandLine(new Map()),
  encryption: { rules: [] },
  authentication: { admitsAnonymous: () => true, staticTokens: new Map(), bootstrapTokens: true },
  authorization: {
    authorizers: [
      { type: 'Node', name: 'node' },
      { type: 'RBAC', name: 'rbac' },
    ],
  },
} as const

/** Flags whose files must exist. */
const requiredFiles = [
  'client-ca-file',
  'tls-cert-file',
  'tls-private-key-file',
  'etcd-cafile',
  'etcd-certfile',
  'etcd-keyfile',
  'kubelet-client-certificate',
  'kubelet-client-key',
  'requestheader-client-ca-file',
  'proxy-client-cert-file',
  'proxy-client-key-file',
]

/**
 * `words` is the command line, including the program name. Throws an Error with upstream's message if the server would
 * refuse to start.
 */
export function configurationOf(words: readonly string[] | undefined, files: ServerFiles | undefined): Configuration {
  if (words === undefined || words.length === 0)
    return { ...withoutLine, isOn: pluginSwitch(undefined), plugins: withoutFile }
  const line = readCommandLine(words[0]!.startsWith('-') ? words : words.slice(1))
  const readText = (path: string): string => {
    if (!files?.exists(path))
      throw because(new Error(`open ${path}: no such file or directory`), { reason: 'missing-file', path })
    return files.readText(path)
  }
  for (const path of requiredFiles.flatMap((name) => line.list(name) ?? []))
    if (files && !files.exists(path))
      throw because(new Error(`open ${path}: no such file or directory`), { reason: 'missing-file', path })
  const isOn = pluginSwitch(line)
  return {
    line,
    authentication: authenticationSettings(line, readText),
    authorization: authorizationSettings(line, { readText, fileKind: (path) => kindOf(files, path) }),
    isOn,
    encryption: encryptionSettings(line, readText),
    plugins: pluginSettings(line.text('admission-control-config-file'), readText, isOn),
  }
}

function kindOf(files: ServerFiles | undefined, path: string): ReturnType<FileKind> {
  if (!files?.exists(path)) return undefined
  try {
    files.readText(path)
    return 'file'
  } catch {
    return 'directory'
  }
}
