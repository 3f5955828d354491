/** Matches a command's arguments with the placeholders of its usage line. */

/** Any way of naming API objects. */
const objectPlaceholder = /^(TYPE|RESOURCE|POD$|NAME$|NAME_PREFIX$|NONRESOURCEURL$|resource\.group)/

interface Usage {
  readonly placeholders: readonly string[]
  /** The last one can be given more than once. */
  readonly repeats: boolean
}

/** `use` begins with the command's own name. */
function parseUsage(use: string): Usage {
  const [operands = ''] = use.replace(/^\S+/, '').split(/\[? -- | \(<\w+> can /)
  const withoutFlags = operands
    .replace(/\[(?:options|flags|\(?-[^[\]]*(?:\[[^[\]]*\][^[\]]*)*)\]/g, '')
    .replace(/(?<=[\s(|])(?:--[\w-]+=(?:'[^']*'|\S+)|--all|--current|--?[\w-]+ [\w.]+)/g, '')
    .replaceAll('[.VERSION]', '')
    .replaceAll('[.GROUP]', '')
    .replace(/\[(\w+:)\]/g, '$1')
    .replace(/\[chart URL \| repo\/chartname\]/, 'CHART')
  const words = withoutFlags.split(/[\s|()[\]<>]+/).map((word) => word.replaceAll('...', ''))
  const placeholders = words.filter(Boolean).map((word) => word.replace(/_[1N]\b|(?<=REPO)\d/g, ''))
  return { placeholders: [...new Set(placeholders)], repeats: withoutFlags.includes('...') }
}

/** One placeholder for each argument, or undefined where the usage line has none. */
export function placeholdersOf(use: string, args: readonly string[]): (string | undefined)[] {
  // `kubectl taint` writes its type as NODE.
  const { placeholders, repeats } = parseUsage(use.replace(' NODE NAME ', ' TYPE NAME '))
  if (!placeholders.some((each) => /^(TYPE|RESOURCE|resource\.group)/.test(each)))
    return args.map((_, index) => placeholders[index] ?? (repeats ? placeholders.at(-1) : undefined))
  const before = placeholders.slice(0, placeholders.findIndex(isObjects))
  const after = placeholders.slice(placeholders.findLastIndex(isObjects) + 1)
  const rest = args.slice(before.length)
  const forms = placeholders.filter(isObjects)
  return [...before.slice(0, args.length), ...objectPlaceholders(forms, after[0], rest)]
}

const isObjects = (placeholder: string): boolean => objectPlaceholder.test(placeholder)

function objectPlaceholders(
  forms: readonly string[],
  last: string | undefined,
  args: readonly string[],
): (string | undefined)[] {
  const namesPod = forms.includes('POD') || last?.includes('PORT') === true
  const isLast = (word: string, index: number): boolean => {
    if (namesPod) return index > 0
    if (last?.includes('=')) return /[=:]|-$/.test(word)
    return last !== undefined && index > 0 && index === args.length - 1
  }
  return args.map((word, index) => {
    if (isLast(word, index)) return last
    if (word.startsWith('/') && forms.includes('NONRESOURCEURL')) return 'NONRESOURCEURL'
    if (word.includes('/')) return 'TYPE/NAME'
    if (namesPod) return 'POD'
    return index === 0 ? 'TYPE' : 'NAME'
  })
}
