/** Notes for errors that come from a limit of the simulated Node, and not from the script. */
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

const manual = 'differences.md#what-programs-lack'

export function noteUnsupported(context: ProcessContext, name: string): void {
  context.notSimulated(`Node's ${name}`, 'using it throws an error', { manual, fatal: true })
}

/** For a function of the library that runs, but does less than Node's. */
export function noteStub(context: ProcessContext, name: string, instead: string): void {
  context.notSimulated(`Node's ${name}`, instead, { manual })
}

/** `report` is an uncaught error with its source line. `exportsOf` lists the names in a built-in module. */
export function noteUncaught(
  context: ProcessContext,
  report: string,
  exportsOf: (module: string) => readonly string[] | undefined,
): void {
  const missing = /Cannot find (?:module|package) '([\w@][\w@/.:-]*)/.exec(report)?.[1]
  if (missing) context.causes?.meet({ type: 'module', name: missing })
  if (/SyntaxError|ReferenceError|TypeError: .*not a (?:function|constructor)/.test(report))
    context.causes?.meet({ type: 'language', name: 'node' })
  const note = (name: string): void =>
    context.notSimulated(`Node's ${name}`, 'only part of the library exists', { manual, fatal: true })
  const [, member, module] = /Could not find export '(\w+)' in module 'node:([\w/]+)'/.exec(report) ?? []
  if (module) note(`${module}.${member}`)
  if (!/TypeError: .*not a (?:function|constructor)/.test(report)) return
  for (const [, module = '', member = ''] of (report.split('\n')[1] ?? '')
    .slice(0, 500)
    .matchAll(/\b(\w+)(?:['"]\))?\.(\w+)\(/g))
    if (exportsOf(module)?.includes(member) === false) note(`${module}.${member}`)
}
