/** Decides from a setting's name and the look of its value whether the value is a credential. */

/** What may follow a name's last word, as in `DB_PASSWORD_PROD` or `password.txt`. */
const qualifier = /(?:[-_.]?\d{1,2}|[-_.](?:prod(?:uction)?|staging|dev|test|old|new|hash|b64|base64|txt))$/i
/** Only a name's last word counts: `secretName`, `--token-ttl` and `PASSWORD_FILE` hold no credential. */
const certain = new RegExp(
  String.raw`(?:token|passw(?:or)?d|passphrase|(?:^|[-_.]|require|ssh)pass|bearer|masterauth|key[-_]?data` +
    String.raw`|(?:api|access|secret|private|certificate|encryption|license|master|signing|subscription)[-_]?key` +
    String.raw`|(?:client|api|jwt|session|shared|signing|consumer|cookie)[-_]?secret` +
    String.raw`|(?:db|root|admin|user|sql)pass|(?:^|[-_.]|root)pwd?)$`,
  'i',
)
/** In lower case, `secret` is usually followed by the name of a Secret. */
const certainVariable = /(?:^|_)SECRET(?:_KEY_BASE)?$|^REDISCLI_AUTH$/
const possible = /(?:^|[-_.])(?:key|secret|auth|jwt|sig|signature|credentials?|sid|cookie)$|sess(?:ion)?[-_]?(?:id)?$/i
/** Switches, references to Secrets, and nginx's directives. */
const harmless =
  /^-*(?:no|ask|show|skip|use|with)-|(?:existing|pull|tls)[-_]?secret$|^(?:proxy|fastcgi|grpc|uwsgi)_pass$/i

const setting = /^(?:true|false|yes|no|none|null|[01]|•+)$/i
/** What stands for a value: a variable, a template, or a gap that the reader fills. */
const placeholder =
  /^(?:\$[({]|\$[A-Z_][A-Z_\d]*$|\{\{|<[\w -]+>?$|…$|\.{3}$|\*+$|(?:VALUE|PASSWORD|password|TOKEN|REDACTED|DATA\+OMITTED)$)/
const filePath = /^(?:@|\/$|\.{0,2}\/[a-z][a-z\d._-]*(?:\/|$))/

/** False for a switch, a placeholder or a file, which can stand where a credential would. */
export const isLiteral = (value: string): boolean =>
  value !== '' && !setting.test(value) && !placeholder.test(value) && !filePath.test(value)

/** Whether a value is unlike a word of a sentence. */
export const looksRandom = (value: string): boolean =>
  value.length >= 6 && (value.length >= 14 || (/\d/.test(value) && /[a-z]/i.test(value)))

export function namesCredential(name: string): boolean {
  const stem = name.replace(qualifier, '')
  return (certain.test(stem) || certainVariable.test(stem)) && !harmless.test(stem)
}

/** A name such as `key` or `session`, which means a credential only in a request or a variable. */
export const mayNameCredential = (name: string): boolean => possible.test(name) && !harmless.test(name)

export const isCredentialHeader = (name: string): boolean =>
  /authorization$/i.test(name) ||
  namesCredential(name) ||
  (mayNameCredential(name) && !/cookie$|idempotency|websocket/i.test(name))

/** `isOfRequest` is for a parameter of a URL, a form or a JSON body. */
export function isCredential(name: string, value: string, isOfRequest = false): boolean {
  if (!isLiteral(value)) return false
  if (namesCredential(name)) return true
  return (isOfRequest || name === name.toUpperCase()) && mayNameCredential(name) && looksRandom(value)
}
