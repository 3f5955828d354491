import { isSection, supportOf } from './directives.ts'
import {
  defaultSettings,
  defaultText,
  execSteps,
  pathLists,
  wordLists,
  type ExecCommand,
  type TextDirective,
  type UnitSettings,
} from './settings.ts'
import { hasUnknownEscape, isVariableName, logicalLines, splitWords, timeSpanMs } from './syntax.ts'

export interface UnitSource {
  readonly path: string
  readonly text: string
}

/** systemd logs this and ignores the line. In a command, it makes the unit invalid. */
class InvalidValue extends Error {}

interface Assignment {
  readonly name: string
  readonly value: string
  /** Replaces specifiers such as `%i`. */
  readonly resolve: (text: string) => string
  readonly warn: (message: string) => void
  readonly ignore: () => void
}

const isOneOf = <Name extends string>(names: readonly Name[], name: string): name is Name =>
  (names as readonly string[]).includes(name)

/** Reads a unit file and its drop-ins, in order. `unit` has no suffix. */
export function parseUnit(unit: string, sources: readonly UnitSource[], hostname: string): UnitSettings {
  const settings = defaultSettings()
  const specifiers = specifiersOf(unit, hostname)
  const resolve = (text: string): string =>
    text.replace(/%([%a-zA-Z\d])/g, (whole, letter: string) => {
      if ('AbBdfjJmMoqvwWyY'.includes(letter)) settings.refused = `the specifier ${whole} in ${unit}.service`
      else if (!(letter in specifiers))
        throw new InvalidValue(`Failed to resolve unit specifiers in ${text}: Invalid slot`)
      return specifiers[letter] ?? whole
    })
  for (const source of sources) readSource(settings, source, resolve)
  if (/^(?:forking|dbus)$/.test(settings.Type)) settings.refused = `Type=${settings.Type} in ${unit}.service`
  if (settings.Type === 'simple' && settings.ExecStart.length === 0) settings.Type = 'oneshot'
  const problem = settings.loadState === 'loaded' ? inconsistency(settings) : undefined
  if (problem) {
    settings.warnings.push(`${unit}.service: Service has ${problem}. Refusing.`)
    settings.loadState = 'bad-setting'
  }
  return settings
}

function specifiersOf(unit: string, hostname: string): Record<string, string> {
  const [prefix = '', instance = ''] = unit.split('@')
  return {
    ...{ '%': '%', n: `${unit}.service`, N: unit, p: prefix, i: instance },
    ...{ P: prefix.replaceAll('-', '/'), I: instance.replaceAll('-', '/'), H: hostname, l: hostname.split('.')[0]! },
    ...{ a: 'x86-64', u: 'root', U: '0', g: 'root', G: '0', h: '/root', s: '/bin/bash' },
    ...{ t: '/run', T: '/tmp', V: '/var/tmp', S: '/var/lib', C: '/var/cache', L: '/var/log', E: '/etc' },
  }
}

function readSource(settings: UnitSettings, { path, text: whole }: UnitSource, resolve: Assignment['resolve']): void {
  let section: string | undefined
  for (const { number, text } of logicalLines(whole)) {
    const warn = (message: string): void => void settings.warnings.push(`${path}:${number}: ${message}`)
    const equals = text.indexOf('=')
    if (text.startsWith('[')) {
      if (!text.endsWith(']')) {
        settings.loadState = 'error'
        return warn(`Invalid section header '${text}'`)
      }
      section = text.slice(1, -1)
      if (!isSection(section) && !section.startsWith('X-')) warn(`Unknown section '${section}'. Ignoring.`)
    } else if (section === undefined) warn('Assignment outside of section. Ignoring.')
    else if (!isSection(section) || text.startsWith('X-')) continue
    else if (equals < 0) warn("Missing '=', ignoring line.")
    else {
      const [name, value] = [text.slice(0, equals).trim(), text.slice(equals + 1).trim()]
      const support = supportOf(section, name)
      if (support === undefined) warn(`Unknown key '${name}' in section [${section}], ignoring.`)
      if (support === 'notSimulated') settings.ignored.add(`${name}= in ${path}`)
      const ignore = (): void => void settings.ignored.add(`${name}=${value} in ${path}`)
      try {
        if (support === 'simulated') assign(settings, { name, value, resolve, warn, ignore })
      } catch (error) {
        if (!(error instanceof InvalidValue)) throw error
        warn(error.message)
        if (/^Exec|^WorkingDirectory$/.test(name) && !value.startsWith('-')) settings.loadState = 'bad-setting'
      }
    }
  }
}

function assign(settings: UnitSettings, assignment: Assignment): void {
  const { name, value, resolve, ignore } = assignment
  if (isOneOf(execSteps, name)) {
    if (value === '') settings[name] = []
    for (const command of commandsOf(settings, assignment)) settings[name].push(command)
  } else if (isOneOf(wordLists, name)) {
    // A drop-in can add dependencies, but cannot remove them.
    if (value === '' && !/^(?:Requires|Wants|PartOf|Before|After)$/.test(name)) settings[name] = []
    if (name.endsWith('ExitStatus') && /\b(?!SIG)[A-Z]/.test(value)) ignore()
    for (const word of value.match(/\S+/g) ?? [])
      if (/^(?:Requires|Wants|PartOf|Before|After)$/.test(name) && !word.includes('.'))
        assignment.warn(`Failed to add dependency on ${word}, ignoring: Invalid argument`)
      else settings[name].push(name === 'Documentation' ? word : resolve(word))
  } else if (isOneOf(pathLists, name)) {
    if (value === '') settings[name] = []
    else if (value.startsWith('|') || (name === 'EnvironmentFile' && /[*?]|\[.+\]/.test(value))) ignore()
    else if (/^[-!]?\//.test(resolve(value))) settings[name].push(resolve(value))
    else throw new InvalidValue(`${name}= path is not absolute, ignoring: ${value}`)
  } else if (name === 'Environment') assignEnvironment(settings.Environment, assignment)
  else if (name === 'RemainAfterExit') {
    settings[name] = /^(?:1|y|yes|t|true|on)$/i.test(value)
    if (!settings[name] && !/^(?:0|n|no|f|false|off)$/i.test(value))
      throw new InvalidValue(`Failed to parse boolean value, ignoring: ${value}`)
  } else if (name === 'StartLimitBurst') {
    if (!/^\d+$/.test(value)) throw new InvalidValue(`Failed to parse unsigned value, ignoring: ${value}`)
    settings[name] = Number(value)
  } else if (/Sec$|Interval$/.test(name)) assignTime(settings, assignment)
  else assignText(settings, name as TextDirective, assignment)
}

function commandsOf(settings: UnitSettings, { name, value, resolve, warn }: Assignment): ExecCommand[] {
  const { words, isBalanced } = splitWords(value)
  if (!isBalanced) throw new InvalidValue(`Unbalanced quoting, ignoring: "${value}"`)
  for (const { text, written } of words)
    if (written !== '\\;' && hasUnknownEscape(written)) warn(`Ignoring unknown escape sequences: "${text}"`)
  const commands: string[][] = [[]]
  for (const { text, written } of words)
    if (written === ';') commands.push([])
    else commands.at(-1)!.push(written === '\\;' ? ';' : resolve(text))
  return commands.flatMap(([first, ...rest]) => {
    if (first === undefined) return []
    const [prefixes] = /^[-@:+!]*/.exec(first)!
    const path = first.slice(prefixes.length)
    if (path === '' || path.indexOf('/') > 0)
      throw new InvalidValue(`Neither a valid executable name nor an absolute path: ${path}`)
    if (prefixes.includes('@')) settings.refused = `the prefix @ in ${name}=`
    return { words: [path, ...rest], prefixes }
  })
}

function assignEnvironment(env: Map<string, string>, { value, resolve, warn }: Assignment): void {
  if (value === '') env.clear()
  const { words, isBalanced } = splitWords(value)
  if (!isBalanced) warn(`Invalid syntax, ignoring: ${words.pop()!.written}`)
  for (const { text } of words) {
    const name = text.slice(0, Math.max(0, text.indexOf('=')))
    try {
      if (isVariableName(name)) env.set(name, resolve(text.slice(name.length + 1)))
      else warn(`Invalid environment assignment, ignoring: ${text}`)
    } catch (error) {
      if (!(error instanceof InvalidValue)) throw error
      warn(error.message)
    }
  }
}

function assignTime(settings: UnitSettings, { name, value }: Assignment): void {
  const spanMs = timeSpanMs(value)
  if (Number.isNaN(spanMs)) throw new InvalidValue(`Failed to parse sec value, ignoring: ${value}`)
  if (name === 'RestartSec') settings.restartMs = spanMs
  if (name.startsWith('StartLimit')) settings.startLimitIntervalMs = spanMs
  if (name === 'TimeoutSec' || name === 'TimeoutStartSec') settings.startTimeoutMs = spanMs || Infinity
  if (name === 'TimeoutSec' || name === 'TimeoutStopSec') settings.stopTimeoutMs = spanMs || Infinity
}

const output = [
  /^(?:inherit|null|(?:journal|syslog|kmsg)(?:\+console)?|(?:append|truncate|file):\/.*)$/,
  'output specifier',
  /^(?:tty|socket|fd(?::.*)?)$/,
] as const
const choices: Partial<Record<TextDirective, readonly [simulated: RegExp, noun: string, notSimulated?: RegExp]>> = {
  Type: [/^(?:simple|exec|idle|notify|oneshot|forking|dbus)$/, 'service type'],
  Restart: [/^(?:no|always|on-(?:success|failure|abnormal|abort|watchdog))$/, 'service restart specifier'],
  NotifyAccess: [/^(?:none|main|exec|all)$/, 'notify access specifier'],
  KillMode: [/^(?:control-group|mixed|process)$/, 'kill mode specification', /^none$/],
  KillSignal: [/^(?:SIG)?(?:HUP|INT|QUIT|KILL|USR[12]|TERM|WINCH)$/, 'signal name', /^(?:\d+|SIG\S+)$/],
  StandardOutput: output,
  StandardError: output,
}

function assignText(settings: UnitSettings, name: TextDirective, { value, resolve, ignore }: Assignment): void {
  const text = resolve(value) || defaultText(name)
  const [simulated, noun, notSimulated] = choices[name] ?? []
  if (notSimulated?.test(text)) return ignore()
  if (simulated?.test(text) === false) throw new InvalidValue(`Failed to parse ${noun}, ignoring: ${value}`)
  if (name === 'WorkingDirectory' && !/^-?(?:\/|~$)/.test(text))
    throw new InvalidValue(`WorkingDirectory= path is not absolute: ${value}`)
  settings[name] = text
}

function inconsistency({ Type, Restart, ExecStart, ExecStop }: UnitSettings): string | undefined {
  if (ExecStart.length + ExecStop.length === 0) return 'no ExecStart=, ExecStop=, or SuccessAction='
  if (Type !== 'oneshot' && ExecStart.length !== 1)
    return `${ExecStart.length > 1 ? 'more than one' : 'no'} ExecStart= setting, which is only allowed for Type=oneshot services`
  if (Type === 'oneshot' && (Restart === 'always' || Restart === 'on-success'))
    return "Restart= set to either always or on-success, which isn't allowed for Type=oneshot services"
  return undefined
}
