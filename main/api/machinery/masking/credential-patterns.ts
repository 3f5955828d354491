/** Finds credentials in free text by their own shape, or by the name in front of them. */
import {
  isCredential,
  isCredentialHeader,
  isLiteral,
  looksRandom,
  mayNameCredential,
  namesCredential,
} from './credential-names.ts'

/** A part of a text, from `start` up to `end`. */
export type Span = readonly [start: number, end: number]

export const shifted = (spans: readonly Span[], offset: number): Span[] =>
  spans.map(([start, end]) => [start + offset, end + offset])

const schemes = 'Bearer|Basic|Token|Digest|Negotiate|NTLM|ApiKey|Bot|OAuth'
const scheme = new RegExp(`^(?:${schemes})(?: +|$)`, 'i')
const cookieAttribute = /^(?:path|domain|expires|max-age|samesite)$/i

/** A short word, as in `canary=always`, is a choice that routes match. */
export function spansInCookies(cookies: string): Span[] {
  if (!cookies.includes('=')) return isLiteral(cookies) && looksRandom(cookies) ? [[0, cookies.length]] : []
  return [...cookies.matchAll(/(?<![^\s;])([^\s;=]+)=([^\s;]+)/dg)].flatMap(
    ({ 1: name = '', 2: value = '', indices }) => {
      const isChoice = /^(?:[a-z]{1,8}|v?\d{1,3})$/.test(value) && !namesCredential(name) && !mayNameCredential(name)
      return isChoice || cookieAttribute.test(name) || !isLiteral(value) ? [] : [indices![2]!]
    },
  )
}

/** Finds the credentials in a header's value. A scheme such as `Bearer` stays. */
export function spansInHeader(name: string, value: string): Span[] {
  if (/^(?:set-)?cookie$/i.test(name)) return spansInCookies(value)
  const start = scheme.exec(value)?.[0].length ?? 0
  return isCredentialHeader(name) && isLiteral(value.slice(start)) ? [[start, value.length]] : []
}

/** Finds the credentials in `user:password`. Some services take a token as the user. */
export function spansInLogin(login: string): Span[] {
  const [user = ''] = login.split(':')
  const password = login.slice(user.length + 1)
  const isToken = isLiteral(user) && looksRandom(user) && user.length >= (password ? 16 : 12)
  return [
    ...(isToken ? [[0, user.length] as const] : []),
    ...(isLiteral(password) ? [[user.length + 1, login.length] as const] : []),
  ]
}

/** Each pattern has a group `value`. `find` gives the credentials within it. `files` limits it to some file names. */
interface Rule {
  readonly pattern: RegExp
  readonly find: (value: string, groups: Readonly<Record<string, string>>) => Span[]
  readonly files?: RegExp
}

const whole = (value: string, isFound = true): Span[] => (isFound ? [[0, value.length]] : [])
const rule = (source: string, find: Rule['find'], flags = ''): Rule => ({
  pattern: new RegExp(source, `dgm${flags}`),
  find,
})
/** Makes a rule for a syntax that leaves no doubt about the value. Its group `name`, if any, must name a credential. */
const setting = (source: string, files?: RegExp): Rule => ({
  ...rule(source, (text, { name }) => whole(text, (!name || namesCredential(name)) && isLiteral(text)), 'i'),
  files,
})

const name = String.raw`(?<![\w.-])(?<name>[\w.-]{2,80})`
/** Without the punctuation of a sentence after it. */
const bare = String.raw`[^\s"'\x60“”\\;&]*[^\s"'\x60“”\\;&.,:)\]}]`
/** A quoted value may have been cut before its closing quote. */
const value = String.raw`(?<quote>\\?["'])?(?<value>(?<=\\")[^"\\\n]+|(?<=")(?:\\.|[^"\\\n])+|(?<=')[^'\n]+|(?<!["'])${bare})`
const quoted = String.raw`(?<quote>["'])(?<value>[^\s"']{1,200})\k<quote>`
const headerValue = String.raw`(?<value>(?:(?:${schemes}) +)?${bare})`

const rules: readonly Rule[] = [
  rule(String.raw`(?<value>-----BEGIN [A-Z ]*PRIVATE KEY-----[^]*?(?:-----END [A-Z ]*-----|(?![^])))`, (key) =>
    whole(key),
  ),
  // A JSON Web Token, and the prefixes of some services' tokens.
  rule(
    String.raw`(?<![\w-])(?<value>eyJ[\w-]+\.[\w-]+\.[\w-]*|(?:gh[opsur]_|github_pat_|glpat-|xox[abp]-|sk_live_)[\w-]{16,})`,
    (token) => whole(token),
  ),
  // A bootstrap token of kubeadm. An Event's name has the same shape, and ends in a hexadecimal time.
  rule(String.raw`(?<![\w./-])[a-z\d]{6}\.(?!1[\da-f]{15})(?<value>[a-z\d]{16})(?![\w-])`, (token) =>
    whole(token, /\d/.test(token)),
  ),
  rule(String.raw`://(?<value>[^\s/"'\x60]+|[\w.-]*:(?!\d+/|//)[^\s"'\x60@]{1,200})@(?!sha256:)`, spansInLogin),
  rule(String.raw`(?<![\w.-])(?<value>[\w.-]+:[^\s@"']{1,200})@(?:tcp|unix)\(`, spansInLogin),
  rule(String.raw`\b(?:Bearer|Basic) +(?<value>${bare})`, (token) =>
    whole(token, isLiteral(token) && looksRandom(token) && !/^[a-z]+$/.test(token)),
  ),
  rule(
    String.raw`\bcookie\\?["']?: *\\?["']?(?<value>[^\s"'\x60”\\;=]+=[^\s"'\x60”\\;]*(?:; *[^\s"'\x60”\\;]+)*)`,
    spansInCookies,
    'i',
  ),
  // In a sentence, `api-token: created` is about an object, and `authorization: server message` is an error.
  rule(
    String.raw`(?<![\w.-])(?<name>(?:proxy-)?authorization|x-[\w-]{2,60}|api-?key|private-token)\\?["']?[:=] *\\?["']?${headerValue}`,
    (text, { name = '' }) => (scheme.test(text) || looksRandom(text) ? spansInHeader(name, text) : []),
    'i',
  ),
  rule(String.raw`(?<![\w.-])(?<name>--[\w-]{2,60}) +(?!-)${value}`, (text, { name = '', quote }) =>
    whole(text, isCredential(name, text) && (quote !== undefined || looksRandom(text))),
  ),
  // JSON. In an object of Kubernetes, a `key` is the name of a label or of an entry.
  rule(String.raw`["']${name}\\?["']: ?(?=\\?["'])${value}`, (text, { name = '' }) =>
    whole(text, isCredential(name, text, name !== 'key')),
  ),
  // A number in JSON. A shorter one is a count, as in `"pass": 12`.
  setting(String.raw`["']${name}\\?["']: *(?<value>\d{3,})(?![\w.])`),
  // A line of YAML, or of a server's settings.
  rule(String.raw`^[ \t>-]*${name}(?:: | = )(?=(?:\S+|"[^"\n]*"|'[^'\n]*')\r?$)${value}`, (text, { name = '' }) =>
    whole(text, isCredential(name, text)),
  ),
  rule(String.raw`(?<![\w./-])(?<name>\w{2,80}): +${value}`, (text, { name = '' }) =>
    whole(text, namesCredential(name) && isLiteral(text) && looksRandom(text) && !text.includes(' ')),
  ),
  // A container's variable, or a probe's header.
  rule(String.raw`\bname"?: *"?${name}"?,?\s*"?value"?: *${value}`, (text, { name = '' }) =>
    name.includes('_') ? whole(text, isCredential(name, text)) : spansInHeader(name, text),
  ),
  rule(String.raw`\b(?:PASSWORD|IDENTIFIED BY|identified by|with password) +'(?<value>[^'\n]+)'`, (text) =>
    whole(text, isLiteral(text)),
  ),
  rule(String.raw`\b(?:requirepass|masterauth) +${value}`, (text) => whole(text, isLiteral(text) && looksRandom(text))),
  setting(String.raw`\b(?:identified with \w+ by|(?:encrypted|login) password) +'(?<value>[^'\n]+)'`),
  // A block scalar of YAML.
  setting(
    String.raw`^(?<indent> *)${name}: +[|>][-+]?\r?\n(?<margin>\k<indent> +)(?<value>\S.*(?:\r?\n\k<margin>.*)*)`,
  ),
  // A variable's default, in a shell, in Spring and in source code. `${NAME:0:4}` is a substring.
  setting(String.raw`\$\{${name}:(?![?+]|\d\d?[:}])[-=]?(?<value>[^-=\s}$][^\s}$]{0,200})\}`),
  setting(String.raw`(?:\bdefine|env|environ\.get|ENV\.fetch)\( *["']${name}["'], *${quoted}`),
  setting(String.raw`env(?:\.|[[(]["'])(?<name>[\w.-]{2,80})(?:["'][\])])? *(?:\|\||\?\?|\?:|or) *${quoted}`),
  // A field in PHP, Ruby or JavaScript.
  setting(String.raw`["']${name}["'] *=> *${quoted}`),
  setting(String.raw`[{,]\s{0,80}${name}: *${quoted}`),
  // XML.
  setting(String.raw`<${name}>(?<value>[^\s<]{1,200})</`),
  setting(String.raw`\b(?:name|key)="${name}"\s+value=${quoted}`),
  // A hash of htpasswd or crypt lets a reader test guesses.
  setting(String.raw`(?<value>\$(?:2[aby]|apr1|[56])\$[\w./$]{20,})`),
  setting(String.raw`\bhooks\.slack\.com/services/(?<value>[\w/]+)`),
  // A directive and its one argument. Those of nginx end in a semicolon, and name upstreams.
  setting(String.raw`^[ \t]*${name}[ \t]+["']?(?<value>[^\s"';{=]+)["']?[ \t]*$`, /\.(?:conf|cfg)$|netrc$/),
  setting(String.raw`\blogin +\S+ +password +(?<value>\S+)`, /netrc$/),
  setting(String.raw`^[ \t]*stats auth +[^\s:]+:(?<value>\S+)`, /\.cfg$/),
  setting(String.raw`^user [^>\n]*>(?<value>\S+)`, /\.(?:acl|conf)$/),
  setting(String.raw`^(?:[^:\n]*:){4}(?<value>.+)`, /pgpass/),
  setting(String.raw`^"[^"\n]*" +"(?<value>[^"\n]+)"`, /^userlist\.txt$/),
]

const assignedName = new RegExp(`${name}=`, 'g')
const assignedValue = new RegExp(value, 'dy')

/** Finds `NAME=value` in a script, a flag, a URL's query or a form. */
function spansInAssignments(text: string): Span[] {
  if (!text.includes('=')) return []
  return [...text.matchAll(assignedName)].flatMap(({ 0: start, 1: name = '', index }): Span[] => {
    assignedValue.lastIndex = index + start.length
    const found = (namesCredential(name) || mayNameCredential(name)) && assignedValue.exec(text)
    if (!found) return []
    // The next setting of a list begins after a comma.
    const own = found.groups!['value']!.replace(/,[\w.-]+=.*/, '')
    const isOfRequest = /[?&]/.test(text.charAt(index - 1))
    return shifted(whole(own, isCredential(name, own, isOfRequest)), found.indices!.groups!['value']![0])
  })
}

/** The spans may overlap. `file` is the name of the entry or variable that holds the text. */
export function spansByPattern(text: string, file = ''): Span[] {
  const spans = spansInAssignments(text)
  for (const { pattern, find, files } of rules) {
    if (files && !files.test(file)) continue
    // `matchAll` would copy the pattern for each of the many short texts.
    pattern.lastIndex = 0
    for (let match = pattern.exec(text); match; match = pattern.exec(text))
      spans.push(...shifted(find(match.groups!['value']!, match.groups!), match.indices!.groups!['value']![0]))
  }
  return spans
}
