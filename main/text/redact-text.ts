const hidden = '(hidden)'
const secretWords = 'token|secret|passw(?:or)?d|passphrase|credential|(?:api|access)[-_]?key|key[-_]?data|signature'
const secretName = String.raw`[\w.-]{0,40}(?:${secretWords})[\w-]{0,40}`
const value = String.raw`"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|\S+`

export const jsonWebToken = /\beyJ[\w-]+\.[\w-]+\.[\w-]*/g

type Pattern = readonly [RegExp, string]

const restOfLine: Pattern = [new RegExp(String.raw`\b(${secretName}\\?["']?[ \t]*:[ \t]*)\S.*`, 'gi'), `$1${hidden}`]
/** In a sentence, a name such as `db-secret` before a colon is an object's, and what follows is no credential. */
const nextWord: Pattern = [
  new RegExp(
    String.raw`((?:passw(?:or)?d|passphrase|(?:api|access)[-_]?key|key[-_]?data|(?<!-)token|secret(?=\\?":\\?"))\\?["']?:[ \t]*)(?:${value})`,
    'gi',
  ),
  `$1${hidden}`,
]

const patterns: readonly Pattern[] = [
  [/-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*-----|$)/g, hidden],
  [/\b((?:proxy-)?authorization|(?:set-)?cookie)(\\?["']?\s*[:=]).*/gi, `$1$2 ${hidden}`],
  [/\b(Bearer|Basic) +\S+/g, `$1 ${hidden}`],
  [/(:\/\/)[^\s/]*@/g, `$1${hidden}@`],
  [jsonWebToken, hidden],
  // Bootstrap tokens of kubeadm.
  [/\b[a-z\d]{6}\.[a-z\d]{16}\b/g, hidden],
  restOfLine,
  [new RegExp(String.raw`\b(${secretName}[ \t]*=[ \t]*)(?:${value})`, 'gi'), `$1${hidden}`],
  [new RegExp(String.raw`(--${secretName} +)(?:${value})`, 'gi'), `$1${hidden}`],
]

/** Hides what looks like a credential in free text, and the values of variables whose names suggest one. */
export function redactText(text: string, environment: Readonly<Record<string, string | undefined>> = {}): string {
  const isSecretName = new RegExp(`^${secretName}$`, 'i')
  for (const [name, secret = ''] of Object.entries(environment))
    if (isSecretName.test(name) && secret.length >= 6) text = text.replaceAll(secret, hidden)
  return replaced(text, patterns)
}

const sentencePatterns = patterns.map((each) => (each === restOfLine ? nextWord : each))

/** The same for prose, which stays readable after the credential. */
export const redactSentence = (text: string): string => replaced(text, sentencePatterns)

const replaced = (text: string, all: readonly Pattern[]): string =>
  all.reduce((result, [pattern, replacement]) => result.replace(pattern, replacement), text)
