/** Removes what must not leave the computer from a story's text. Only the lab can mask Secrets' values, and it has. */
import { maskCredentials } from '../../../api/machinery/masking/credentials.ts'
import { code, joined, literal, markedParts, unmarked, type Prose } from '../../../text/marked-text.ts'

const letter = String.raw`[^\s\\/"'“”‘’\x60<>|:;,=]`
const word = `${letter}+(?:['’]${letter}+)?`
/** A folder's name may have spaces, but does not go on after a file's name or into a flag or another path. */
const folder = String.raw`${word}(?:(?<!\.\w{0,5}) (?!--?\w|[~$%]|\.\.)${word}){0,4}`
/** A user's name may have a space too. */
const home = String.raw`[\\/](?:home|Users)[\\/]+${word}`
/** The places of a user's files on Linux, macOS and Windows. Any other path is a node's, a container's or a URL's. */
const roots = [
  String.raw`file:(?://)?(?:/[A-Za-z]:)?`,
  String.raw`[A-Z]:(?!//|\\[rnt](?![a-z]))|[a-z]:(?=[\\/]+Users)`,
  String.raw`\\{2,}(?![rnt]\\|x[\da-f]{2}\\|\d+\\)${word}(?=\\)`,
  String.raw`~[\w-]*|\.\.|\$HOME|%\w+%`,
  String.raw`(?:/var|/usr|/export)?/home|/Users|/Volumes|/run/media|/mnt/[a-z]|(?:/private)?/var/folders`,
  String.raw`(?<=--kubeconfig[= ])(?!/(?:etc|root|var/lib)/)/${word}`,
]
const boundary = String.raw`(?:(?<![\p{L}\w.~/\\…*)}-])|(?<=(?:^|\s)-[a-z]))`
const path = new RegExp(
  String.raw`${boundary}(?:${roots.join('|')})(?:[\\/]+${folder}(?=[\\/]))*[\\/]+(?:${word})?(?:(?<=${home})(?<!\.)(?: \p{Lu}${letter}*)+)?`,
  'gu',
)
const isHome = new RegExp(String.raw`${home}(?: ${word})*[\\/]*$`, 'u')

/** The file's own name stays. */
function shortPath(found: string): string {
  if (/^\/[^/]*\/$/.test(found)) return found
  const [, name = '', end = ''] = /([^\\/]*?)[\\/]*([.)\]]*)$/.exec(found)!
  return (isHome.test(found) ? '~' : `…/${name}`) + end
}

/** XML forbids some of these, and the others hide or reorder text. */
const unprintable = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}\ufffe\uffff]+/gu

/** Scrubs a marked text. It loses its marks if they would hide a credential or a path, or be cut with one. */
export function scrubMarked(text: Prose, scrub: (text: string) => string): Prose {
  const scrubbed = joined(
    markedParts(text).map((part) => (part.isCode ? code(scrub(part.text)) : scrub(part.text))),
    '',
  )
  const plain = scrub(unmarked(text))
  return unmarked(scrubbed) === plain ? scrubbed : literal(plain)
}

/** `labFolder` is where the computer keeps the lab. A call's paths are those of URLs, so its story `keepsPaths`. */
export function scrubber(labFolder?: string, keepsPaths = false): (text: string) => string {
  return (raw) => {
    const text = maskCredentials(labFolder ? raw.replaceAll(labFolder, '~') : raw)
    return (keepsPaths ? text : text.replace(path, shortPath)).replace(unprintable, ' ')
  }
}
