import { isTerminalCommand } from '../lab/subcommands.ts'

/** Switches for Chromium, Node or the installer. Electron leaves them in `process.argv`; values follow an `=`. */
const runtimeSwitches = [
  /^--(enable|disable|force|use|ozone|proxy|remote-debugging|log|gtk)-/,
  /^--(no-sandbox|no-zygote|no-proxy-server|in-process-gpu|ignore-gpu-blocklist|updated)$/,
  /^--(inspect|inspect-brk|lang|js-flags|user-data-dir|password-store|v|vmodule)(=|$)/,
  /^-psn_/,
]

const isRuntimeSwitch = (word: string): boolean => runtimeSwitches.some((pattern) => pattern.test(word))

/** Switches that claim a port or a file, which two processes cannot share. */
const exclusiveSwitch = /^--(inspect|remote-debugging-|user-data-dir|log-)/

/** The arguments meant for Orrery. An unpackaged app also has its own path among them. */
export function appArguments(argv: readonly string[], packaged: boolean): string[] {
  const positions = [...argv.keys()].filter((at) => !isRuntimeSwitch(argv[at]!)).slice(packaged ? 1 : 2)
  // On Windows, Electron exits if an argument follows a URL, unless `--` comes first.
  if (argv[positions[0]!] === '--') positions.shift()
  // Some of kubectl's flags look like the runtime's, such as --force-conflicts.
  return isTerminalCommand(argv[positions[0]!]) ? argv.slice(positions[0]) : positions.map((at) => argv[at]!)
}

/** The arguments that start a second process of this app, with its switches, such as `--no-sandbox`. */
export function relaunchArguments([, ...args]: readonly string[], packaged: boolean): string[] {
  const switches = args.filter((word) => isRuntimeSwitch(word) && !exclusiveSwitch.test(word))
  const appPath = packaged ? [] : args.filter((word) => !isRuntimeSwitch(word)).slice(0, 1)
  return [...appPath, ...switches]
}
