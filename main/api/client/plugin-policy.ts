/** The credential plugin policy of a user's kuberc, for the built-in clients and for connections to real clusters. */
import { parseYaml, yamlDocuments } from '../machinery/codec/yaml.ts'
import { quote } from '../machinery/go-text.ts'
import { isObject } from '../machinery/json-value.ts'
import { decodeTextStrictly } from '../../kernel/text-file.ts'

/** A kuberc's `DenyAll` or `Allowlist`. Without a policy, every credential plugin may run. */
export interface PluginPolicy {
  /** The kuberc's path. */
  readonly file: string
  /** Undefined for `DenyAll`. */
  readonly allowlist?: readonly string[]
}

interface UserEnvironment {
  readonly variables: Readonly<Record<string, string | undefined>>
  readonly homeFolder: string
  readonly workingFolder: string
}

interface Files {
  exists(path: string): boolean
  read(path: string): Uint8Array
  resolve(folder: string, path: string): string
}

type Fields = Readonly<Record<string, unknown>>

const group = 'kubectl.config.k8s.io'
/** Matches a path that Go's `filepath.Clean` would change. */
const uncleanPath = /(?:^|[\\/])\.(?:[\\/]|$)|[^.][\\/]\.\.(?:[\\/]|$)|.[\\/]{2}|.[\\/]$/

/** Finds and reads the kuberc as kubectl does. `flag` is the value of `--kuberc`. Throws if it is invalid. */
export function readPluginPolicy(
  { variables, homeFolder, workingFolder }: UserEnvironment,
  files: Files,
  flag = '',
): PluginPolicy | undefined {
  if (variables.KUBECTL_KUBERC?.toLowerCase() === 'false') return undefined
  if (variables.KUBERC === 'off' && flag) throw new Error('--kuberc cannot be used while KUBERC is off')
  if (variables.KUBERC === 'off') return undefined
  const given = flag || variables.KUBERC
  const file = given ? files.resolve(workingFolder, given) : files.resolve(homeFolder, '.kube/kuberc')
  if (!given && !files.exists(file)) return undefined
  try {
    if (!files.exists(file)) throw new Error('it does not exist')
    const text = decodeTextStrictly(files.read(file), { lenientComments: true }).replace(/\r\n?/g, '\n')
    const policy = parsePolicy(text, Boolean(given))
    return policy && { file, ...policy }
  } catch (error) {
    throw new Error(`no credential plugin runs until you fix the kuberc ${file}: ${(error as Error).message}`, {
      cause: error,
    })
  }
}

function parsePolicy(text: string, isExplicit: boolean): Omit<PluginPolicy, 'file'> | undefined {
  const { preference, problem } = firstPreference(text)
  // Only v1beta1 has these fields.
  const fields = preference?.['apiVersion'] === `${group}/v1beta1` ? preference : {}
  const type = fields['credentialPluginPolicy'] ?? ''
  const list = fields['credentialPluginAllowlist'] ?? undefined
  if (type === 'Allowlist') return { allowlist: commandsOf(list) }
  if (type !== '' && type !== 'AllowAll' && type !== 'DenyAll')
    throw new Error(`credentialPluginPolicy must be AllowAll, DenyAll or Allowlist, not ${JSON.stringify(type)}`)
  if (list !== undefined) throw new Error('credentialPluginAllowlist needs "credentialPluginPolicy: Allowlist"')
  if (type === 'DenyAll') return {}
  // Here kubectl prints a warning and runs the plugin. A window has nowhere to print it, and the user meant a limit.
  if (type === '' && /DenyAll|Allowlist/i.test(text.replace(/#.*/g, '')))
    throw new Error(
      problem ?? `its policy must be in the field credentialPluginPolicy of a ${group}/v1beta1 Preference`,
    )
  if (problem && isExplicit) throw new Error(problem)
  return undefined
}

/** Like kubectl, skips the documents that it cannot use. */
function firstPreference(text: string): { readonly preference?: Fields; readonly problem?: string } {
  let problem: string | undefined
  for (const document of yamlDocuments(text)) {
    try {
      const value = parseYaml(document.text, 'last wins')
      const isKnown =
        isObject(value) && [`${group}/v1beta1`, `${group}/v1alpha1`].includes(value['apiVersion'] as string)
      if (isKnown && value['kind'] === 'Preference') return { preference: value }
      problem ??= `it needs "apiVersion: ${group}/v1beta1" and "kind: Preference"`
    } catch (error) {
      problem ??= (error as Error).message
    }
  }
  return { problem }
}

function commandsOf(list: unknown): string[] {
  if (!Array.isArray(list) || list.length === 0)
    throw new Error('the policy Allowlist needs a list of commands in credentialPluginAllowlist')
  return list.map((entry: unknown, index) => {
    const where = `entry ${index + 1} of credentialPluginAllowlist`
    // `name` is the field's earlier name.
    const { command: current, name } = isObject(entry) ? entry : ({} as Fields)
    const command = current || name
    if (typeof command !== 'string' || command === '') throw new Error(`${where} needs a command`)
    if (name && name !== command) throw new Error(`${where} has a name that differs from its command`)
    if (uncleanPath.test(command)) throw new Error(`${where} is not a normalized path: ${quote(command)}`)
    return command
  })
}

/**
 * Returns the path of a plugin that the policy allows, or throws. Run that path, because a kubeconfig can give
 * the plugin another PATH. `which` finds a program in the user's own PATH.
 */
export function allowedPlugin(
  { file, allowlist }: PluginPolicy,
  command: string,
  which: (command: string) => string | undefined,
): string {
  const refusal = (reason: string): Error => new Error(`plugin ${quote(command)} ${reason} in ${file}`)
  if (!allowlist) throw refusal('not allowed: policy set to "DenyAll"')
  const path = which(command)
  if (path === undefined) throw refusal('was not found, so it cannot be checked against the allowlist')
  const isRelative = (entry: string): boolean => /^[^\\/:]+[\\/]/.test(entry)
  if (allowlist.some((entry) => entry === command || (!isRelative(entry) && which(entry) === path))) return path
  throw refusal('is not permitted by the credential plugin allowlist')
}
