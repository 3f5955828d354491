/** Finds passwords in the syntax of configuration files, which a story's one-line texts do not have. */
import { isLiteral, namesCredential } from '../../api/machinery/masking/credential-names.ts'
import type { Span } from '../../api/machinery/masking/credential-patterns.ts'

/** What may follow the last word of a password's name, as in `DB_PASSWORD_PROD` or `password.txt`. */
const qualifier = /(?:[-_.]?\d{1,2}|[-_.](?:prod(?:uction)?|staging|dev|test|old|new|hash|b64|base64|txt))$/i
const abbreviation = /(?:db|root|admin|user|sql)pass$|(?:^|[-_.]|root)pwd?$/i

export function namesPassword(name: string): boolean {
  const stem = name.replace(qualifier, '')
  return namesCredential(stem) || abbreviation.test(stem)
}

/** A pattern has a group `value`. Its group `name`, if any, must name a password. `files` limits it to some entries. */
interface Rule {
  readonly pattern: RegExp
  readonly files?: RegExp
}

const rule = (source: string, files?: RegExp): Rule => ({ pattern: new RegExp(source, 'dgim'), files })
const name = String.raw`(?<name>[\w.-]{2,80})`
const quoted = String.raw`(?<quote>["'])(?<value>[^\s"']{1,200})\k<quote>`

const rules: readonly Rule[] = [
  // A block scalar of YAML.
  rule(String.raw`^(?<indent> *)${name}: +[|>][-+]?\r?\n(?<margin>\k<indent> +)(?<value>\S.*(?:\r?\n\k<margin>.*)*)`),
  // A variable's default, in a shell, in Spring and in source code. `${NAME:0:4}` is a substring.
  rule(String.raw`\$\{${name}:(?![?+]|\d\d?[:}])[-=]?(?<value>[^-=\s}$][^\s}$]{0,200})\}`),
  rule(String.raw`(?:\bdefine|env|environ\.get|ENV\.fetch)\( *["']${name}["'], *${quoted}`),
  rule(String.raw`env(?:\.|[[(]["'])${name}(?:["'][\])])? *(?:\|\||\?\?|\?:|or) *${quoted}`),
  // A field in PHP, Ruby or JavaScript.
  rule(String.raw`["']${name}["'] *=> *${quoted}`),
  rule(String.raw`[{,]\s{0,80}${name}: *${quoted}`),
  // XML.
  rule(String.raw`<${name}>(?<value>[^\s<]{1,200})</`),
  rule(String.raw`\b(?:name|key)="${name}"\s+value=${quoted}`),
  // A connection string of ODBC.
  rule(String.raw`; *pwd=(?<value>[^\s;"']+)`),
  rule(String.raw`\b(?:identified with \w+ by|(?:encrypted|login) password) +'(?<value>[^'\n]+)'`),
  // A hash of htpasswd or crypt lets a reader test guesses.
  rule(String.raw`(?<value>\$(?:2[aby]|apr1|[56])\$[\w./$]{20,})`),
  rule(String.raw`\bhooks\.slack\.com/services/(?<value>[\w/]+)`),
  // A directive and its one argument. Those of nginx end in a semicolon, and name upstreams.
  rule(String.raw`^[ \t]*${name}[ \t]+["']?(?<value>[^\s"';{=]+)["']?[ \t]*$`, /\.(?:conf|cfg)$|netrc$/),
  rule(String.raw`\blogin +\S+ +password +(?<value>\S+)`, /netrc$/),
  rule(String.raw`^[ \t]*stats auth +[^\s:]+:(?<value>\S+)`, /\.cfg$/),
  rule(String.raw`^user [^>\n]*>(?<value>\S+)`, /\.(?:acl|conf)$/),
  rule(String.raw`^(?:[^:\n]*:){4}(?<value>.+)`, /pgpass/),
  rule(String.raw`^"[^"\n]*" +"(?<value>[^"\n]+)"`, /^userlist\.txt$/),
]

/** `file` is the name of the entry or variable that holds the text. */
export function spansInSettings(text: string, file: string): Span[] {
  return rules
    .filter(({ files }) => files?.test(file) ?? true)
    .flatMap(({ pattern }) => [...text.matchAll(pattern)])
    .filter(
      ({ groups: { name: setting, value = '' } = {} }) => (!setting || namesPassword(setting)) && isLiteral(value),
    )
    .map(({ indices }) => indices!.groups!['value']!)
}
