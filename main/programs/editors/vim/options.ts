import { isRealOption } from './real-names.ts'
import { fail, notSimulated } from './errors.ts'

const defaults = {
  autoindent: false,
  bomb: false,
  colorcolumn: '',
  cursorcolumn: false,
  cursorline: false,
  endofline: true,
  expandtab: false,
  fileencoding: 'utf-8',
  fileformat: 'unix',
  filetype: '',
  fixendofline: true,
  formatoptions: 'tcq',
  hlsearch: false,
  ignorecase: false,
  incsearch: false,
  indentexpr: '',
  joinspaces: true,
  list: false,
  listchars: 'eol:$',
  nrformats: 'bin,octal,hex',
  number: false,
  paste: false,
  readonly: false,
  relativenumber: false,
  ruler: true,
  scrolloff: 0,
  shiftround: false,
  shiftwidth: 8,
  showcmd: false,
  showmode: true,
  smartcase: false,
  smartindent: false,
  smarttab: false,
  softtabstop: 0,
  syntax: '',
  tabstop: 8,
  wrap: true,
  wrapscan: true,
  // These options accept only their default value.
  backspace: 'indent,eol,start',
  backup: false,
  compatible: false,
  encoding: 'utf-8',
  errorbells: false,
  modeline: false,
  mouse: '',
  swapfile: false,
  textwidth: 0,
}

export type Options = typeof defaults
type Name = keyof Options
type Value = Options[Name]

export const defaultOptions = (): Options => ({ ...defaults })

const shortNames: ReadonlyMap<string, string> = new Map(
  `ai:autoindent bk:backup bs:backspace cc:colorcolumn cp:compatible cuc:cursorcolumn cul:cursorline eb:errorbells
  enc:encoding eol:endofline et:expandtab fenc:fileencoding ff:fileformat fixeol:fixendofline fo:formatoptions
  ft:filetype hls:hlsearch ic:ignorecase inde:indentexpr is:incsearch js:joinspaces lcs:listchars ml:modeline
  nf:nrformats nu:number rnu:relativenumber ro:readonly ru:ruler sc:showcmd scs:smartcase si:smartindent smd:showmode
  so:scrolloff sr:shiftround sta:smarttab sts:softtabstop sw:shiftwidth swf:swapfile syn:syntax ts:tabstop
  tw:textwidth ws:wrapscan`
    .split(/\s+/)
    .map((pair) => pair.split(':') as [string, string]),
)

/** The accepted values of options that are only partly simulated. */
const simulatedValues: Partial<Record<Name, RegExp>> = {
  backspace: /^(2|indent,eol,start)$/,
  backup: /false/,
  colorcolumn: /^[\d,]*$/,
  compatible: /false/,
  encoding: /^utf-?8$/i,
  errorbells: /false/,
  fileencoding: /^(utf-8|latin1|utf-16le|utf-16)$/,
  fileformat: /^(unix|dos|mac)$/,
  filetype: /^(yaml|)$/,
  formatoptions: /^[tcqrol]*$/,
  indentexpr: /^$/,
  listchars: /^((eol:.|tab:...?|space:.|trail:.|lead:.|nbsp:.)(,|$))*$/u,
  modeline: /false/,
  mouse: /^$/,
  nrformats: /^((bin|octal|hex)(,|$))*$/,
  swapfile: /false/,
  syntax: /^(yaml|off|)$/i,
  textwidth: /^0$/,
}

const listOptions: readonly Name[] = ['listchars', 'nrformats', 'colorcolumn', 'backspace']
const numberMax = 9_999

function nameOf(word: string): Name | undefined {
  const name = shortNames.get(word) ?? word
  return Object.hasOwn(defaults, name) ? (name as Name) : undefined
}

function show(options: Options, name: Name): string {
  const value = options[name]
  return typeof value === 'boolean' ? `${value ? '  ' : 'no'}${name}` : `  ${name}=${value}`
}

/** The options that differ from their defaults, as `:set` without arguments lists them. */
export function changedOptions(options: Options): string[] {
  const names = Object.keys(defaults) as Name[]
  return names.filter((name) => options[name] !== defaults[name]).map((name) => show(options, name))
}

/** Applies one argument of `:set`. Returns the text to show if the argument is a query. */
export function setOption(options: Options, word: string): string | undefined {
  const [, head = '', operator = '', text = ''] = /^([a-z_]*)([-+^]?=|:|[!?&]$)?(.*)$/s.exec(word)!
  const prefix = nameOf(head) ? '' : (/^(no|inv)/.exec(head)?.[0] ?? '')
  const name =
    nameOf(head.slice(prefix.length)) ??
    (isRealOption(head) || isRealOption(head.slice(prefix.length))
      ? notSimulated(`:set ${head}`)
      : fail(`E518: Unknown option: ${word}`))
  const current = options[name]
  const isSwitch = typeof current === 'boolean'
  const assigns = operator.endsWith('=') || operator === ':'
  if (isSwitch ? assigns : prefix !== '' || operator === '!') fail(`E474: Invalid argument: ${word}`)
  if (!assigns && text !== '') fail(`E488: Trailing characters: ${word}`)
  if (operator === '?' || (!isSwitch && operator === '')) return show(options, name)
  let value: Value
  if (operator === '&') value = defaults[name]
  else if (isSwitch) value = operator === '!' || prefix === 'inv' ? !current : prefix !== 'no'
  else if (typeof current === 'number') value = numberFor(name, current, operator, text, word)
  else value = textFor(name, current, operator, text)
  if (simulatedValues[name]?.test(String(value)) === false) notSimulated(`:set ${word}`)
  if (name === 'paste' && value !== current) togglePaste(options)
  Object.assign(options, { [name]: value })
  return undefined
}

const offWhilePasting = { autoindent: false, expandtab: false, smartindent: false, smarttab: false, softtabstop: 0 }
const beforePaste = new WeakMap<Options, Partial<Options>>()

/** `paste` turns the indenting options off, and `nopaste` restores them. */
function togglePaste(options: Options): void {
  if (options.paste) return void Object.assign(options, beforePaste.get(options))
  const names = Object.keys(offWhilePasting) as Name[]
  beforePaste.set(options, Object.fromEntries(names.map((name) => [name, options[name]])))
  Object.assign(options, offWhilePasting)
}

function numberFor(name: Name, current: number, operator: string, text: string, word: string): number {
  if (!/^-?\d+$/.test(text)) fail(`E521: Number required after =: ${word}`)
  const given = Number(text)
  const value = { '+=': current + given, '-=': current - given, '^=': current * given }[operator] ?? given
  if (name !== 'softtabstop' && value < (name === 'tabstop' ? 1 : 0)) fail(`E487: Argument must be positive: ${word}`)
  return value > numberMax ? fail(`E474: Invalid argument: ${word}`) : value
}

function textFor(name: Name, current: string, operator: string, text: string): string {
  if (operator.length === 1) return text
  const separator = listOptions.includes(name) ? ',' : ''
  const given = text.split(separator)
  const others = current.split(separator).filter((item) => item !== '' && !given.includes(item))
  return (operator === '-=' ? others : operator === '+=' ? [...others, text] : [text, ...others]).join(separator)
}
