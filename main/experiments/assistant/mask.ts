import { maskedArguments, quotedWord, typedSecrets, writtenSecrets } from '../../../preload/contract/secret-values.ts'
import type { Secret } from '../../api/generated/types.ts'
import { decodeBase64Text, isBase64 } from '../../api/machinery/codec/base64.ts'
import { maskCredentials } from '../../api/machinery/masking/credentials.ts'
import { mask, type TextMask } from '../../api/machinery/masking/text-mask.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { withMarks } from '../../text/marked-text.ts'

/** With the further lines of a wrapped block. The lookbehind saves a scan from every letter. */
const longBase64 = /(?<![A-Za-z\d+/])[A-Za-z\d+/]{60,}(?:\n *[A-Za-z\d+/]{60,})*(?:\n *(?:[A-Za-z\d+/=]{4})+$)?=*/gm
const base64Word = /[A-Za-z\d+/]{2,}={0,2}/g
/** Up to a separator outside quotes. An apostrophe in a here-document opens no quote beyond its line. */
const simpleCommand = /(?:'[^'\n]*'|"(?:\\.|[^"\\\n])*"|\\[^]|(?!; |&&|\|).)+/g

const unquoted = (word: string): string =>
  word.replace(
    /'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/g,
    (_, single?: string, double?: string, escaped?: string) =>
      single ?? escaped ?? double!.replace(/\\(["\\$`])/g, '$1'),
  )

/** Matches the whole value of a manifest's entry. */
const asEntry = (value: string): RegExp =>
  new RegExp(String.raw`(?<=(?:: +|":|^\s*\w[\w.-]*=)["']?)${value.replace(/\W/g, '\\$&')}(?=["']? *(?:[,}]|$))`, 'gm')

/** Masks what a command line gives to a Secret or as a credential. Its output may repeat those `values`. */
export function withoutCredentials(line: string): { shown: string; values: string[] } {
  const written = writtenSecrets(line).filter(Boolean)
  const credentials: string[] = []
  function maskedWords(command: string): string {
    const argv = (command.match(quotedWord) ?? []).map(unquoted)
    const shown = maskedArguments(argv)
    credentials.push(...typedSecrets(argv))
    let index = -1
    return command.replace(quotedWord, (raw) => {
      const word = shown[++index]!
      const isMaskedByPlace = word !== maskCredentials(argv[index]!)
      if (isMaskedByPlace) return /[\s"]/.test(word) ? `'${word}'` : word
      // A quoted word can be a whole command, as after `sh -c`.
      return maskCredentials(raw.replace(/(?<=^')[^']+(?='$)|(?<=^")[^"]+(?="$)/, maskedCommands))
    })
  }
  const maskedCommands = (text: string): string => text.replace(simpleCommand, maskedWords)
  // The mask passes over a short value, but here its place is known.
  const shown = written.reduce((text, value) => text.replace(asEntry(value), mask), maskedCommands(line))
  return { shown, values: [...written, ...credentials] }
}

/** False for a word such as `postgres` that was put under `data` unencoded, and may also be a name. */
const encodesText = (word: string): boolean => isBase64(word) && !/\ufffd|[^\P{Cc}\s]/u.test(decodeBase64Text(word))

/**
 * Masks more than the window does, because this text leaves the computer. Keys, kubeconfigs and Helm's releases are all
 * long base64, which tells a model nothing. `others` are values that no Secret may hold yet.
 */
export function assistantMask({ observer, load }: Cluster, others: readonly string[] = []): TextMask {
  const known = observer.secrets.mask([], others)
  const secrets = [...(load.objects.list({ group: '', kind: 'Secret' }) as Secret[]), ...observer.secrets.earlier]
  // A value that is too short to look for in text is still distinct as it is stored.
  const stored = new Set(secrets.flatMap(({ data = {} }) => Object.values(data)))
  const masked = (text: string): string =>
    known(
      text
        // A digest or a container's ID has only one case.
        .replace(longBase64, (run) => (/[a-z]/.test(run) && /[A-Z]/.test(run) ? mask : run))
        .replace(base64Word, (word) => (stored.has(word) && encodesText(word) ? mask : word)),
    )
  // A list of objects repeats most of its strings.
  const seen = new Map<string, string>()
  return (words) => {
    const text = withMarks(words)
    return seen.get(text) ?? seen.set(text, masked(text)).get(text)!
  }
}
