import { typedSecrets, writtenSecrets } from '../../preload/contract/secret-values.ts'
import type { Secret } from '../api/generated/types.ts'
import { mask, type TextMask } from '../api/machinery/masking/text-mask.ts'
import type { Cluster } from '../cluster/cluster.ts'

const token = /\beyJ[\w-]+\.[\w-]+\.[\w-]*/g
/** With the further lines of a wrapped block. */
const longBase64 = /[A-Za-z\d+/]{60,}(?:\n *[A-Za-z\d+/]{60,})*(?:\n *(?:[A-Za-z\d+/=]{4})+$)?=*/gm
const base64Word = /[A-Za-z\d+/]{2,}={0,2}/g

const wordsOf = (line: string): string[] =>
  (line.match(/(?:'[^']*'|"[^"]*"|\S)+/g) ?? []).map((word) => word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'))

/** The values that a command line gives to a Secret or to a credential's flag. */
export const secretsInLine = (line: string): string[] => [
  ...line.split(/\n|; |&&| \| /).flatMap((command) => typedSecrets(wordsOf(command))),
  ...writtenSecrets(line),
]

/**
 * Masks more than the window does, because this text leaves the computer. Keys, kubeconfigs and Helm's releases are all
 * long base64, which tells a model nothing. `others` are values that no Secret may hold yet.
 */
export function assistantMask({ observer, load }: Cluster, others: readonly string[] = []): TextMask {
  const known = observer.secrets.mask([], others)
  const secrets = [...(load.objects.list({ group: '', kind: 'Secret' }) as Secret[]), ...observer.secrets.earlier]
  // A value that is too short to look for in text is still distinct as it is stored.
  const stored = new Set(secrets.flatMap(({ data = {} }) => Object.values(data)))
  const masked: TextMask = (text) =>
    known(
      text
        .replace(token, mask)
        // A digest or a container's ID has only one case.
        .replace(longBase64, (run) => (/[a-z]/.test(run) && /[A-Z]/.test(run) ? mask : run))
        .replace(base64Word, (word) => (stored.has(word) ? mask : word)),
    )
  // A list of objects repeats most of its strings.
  const seen = new Map<string, string>()
  return (text) => seen.get(text) ?? seen.set(text, masked(text)).get(text)!
}
