/** Makes systemctl or journalctl exit with a message on stderr. */
export class CommandError extends Error {
  readonly exitCode: number
  constructor(message: string, exitCode = 1) {
    super(message)
    this.exitCode = exitCode
  }
}

export interface Arguments {
  /** Every value of each option, by long name. A flag's value is ''. */
  readonly options: ReadonlyMap<string, readonly string[]>
  readonly operands: readonly string[]
}

/**
 * Parses arguments like getopt_long. The options are those that the help text declares, such as `-u --unit=UNIT` or `-n
 * --lines[=N]`.
 */
export function readArguments(program: string, help: string, argv: readonly string[]): Arguments {
  const declared = [...help.matchAll(/^ {2}(?:-(\w)| {2}) --([\w-]+)(=|\[=)?/gm)]
  const options = new Map<string, string[]>()
  const operands: string[] = []
  const rest = [...argv]
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '--') operands.push(...rest.splice(0))
    else if (!/^-./.test(word)) operands.push(word)
    else {
      const [, long, short, tail = ''] = /^(?:--([^=]*)|-([^]))([^]*)$/.exec(word)!
      const prefixed = declared.filter((each) => long && each[2]!.startsWith(long))
      const option =
        declared.find((each) => (short ? each[1] === short : each[2] === long)) ??
        (prefixed.length === 1 ? prefixed[0] : undefined)
      if (!option) {
        const error = short ? `invalid option -- '${short}'` : `unrecognized option '${word}'`
        throw new CommandError(`${program}: ${error}`)
      }
      const [, , name = '', takes] = option
      const follows = takes === '=' || (takes === '[=' && /^([-+]?\d+|all)$/.test(rest[0] ?? ''))
      const value = !takes ? '' : tail ? tail.slice(short ? 0 : 1) : follows ? rest.shift() : ''
      if (value === undefined) throw new CommandError(`${program}: option '${word}' requires an argument`)
      if (!takes && tail && !short) throw new CommandError(`${program}: option '--${name}' doesn't allow an argument`)
      if (!takes && tail) rest.unshift(`-${tail}`)
      options.set(name, [...(options.get(name) ?? []), value])
    }
  }
  return { options, operands }
}

export const systemdVersion = 'systemd 252 (252.39-1~deb12u1)\n'

export const manual = 'node-shell.md#services'

export const fullName = (unit: string): string =>
  /\.(?:service|socket|target|timer|mount|automount|swap|path|slice|scope|device)$/.test(unit)
    ? unit
    : `${unit}.service`

/** Units that a Debian server has. As dependencies, they count as active. */
export const isDebianUnit = (unit: string): boolean =>
  /^(?:(?:sshd?|cron|dbus|apparmor|networking|nftables|systemd-[\w-]+)\.service|[\w@.-]+\.(?:target|slice))$/.test(unit)

/** Whether a unit name, or a pattern with `*`, matches this service. */
export function namesUnit(pattern: string, service: string): boolean {
  const whole = `${service}.service`
  if (!pattern.includes('*')) return fullName(pattern) === whole
  const parts = pattern.split('*')
  let from = 0
  for (const part of parts.slice(0, -1)) {
    const at = whole.indexOf(part, from)
    if (at < 0) return false
    from = at + part.length
  }
  return whole.startsWith(parts[0]!) && whole.slice(from).endsWith(parts.at(-1)!)
}
