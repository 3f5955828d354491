/** Notes for errors that come from a limit of the simulated Node, and not from the script. */
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

const manual = 'differences.md#what-programs-lack'

const builtInModules =
  `assert async_hooks buffer child_process cluster console constants crypto dgram diagnostics_channel dns
  domain events fs http http2 https inspector module net os path perf_hooks process punycode querystring readline repl
  stream string_decoder sys timers tls trace_events tty url util v8 vm wasi worker_threads zlib`.split(/\s+/)

const globalNames =
  `AbortController AbortSignal Blob BroadcastChannel CustomEvent DOMException Event EventTarget File FormData
  Headers Intl MessageChannel ReadableStream Request Response TextDecoder TextEncoder TransformStream WebAssembly
  WebSocket WritableStream atob btoa crypto navigator queueMicrotask structuredClone`.split(/\s+/)

export function noteMissingModule(context: ProcessContext, id: string): void {
  if (id.startsWith('node:') || builtInModules.includes(id.split('/')[0]!))
    context.notSimulated(`the Node module ${id.replace('node:', '')}`, 'it cannot be loaded', { manual, fatal: true })
}

/** `report` is an uncaught error with its source line. `exported` lists the names in each simulated module. */
export function noteUncaught(
  context: ProcessContext,
  report: string,
  exported: () => Readonly<Record<string, readonly string[]>>,
): void {
  const note = (name: string): void =>
    context.notSimulated(`Node's ${name}`, 'only part of the library exists', { manual, fatal: true })
  const missing = /Cannot find (?:module|package) '([\w@][\w@/.:-]*)/.exec(report)?.[1]
  if (missing) context.causes?.meet({ type: 'module', name: missing })
  if (/SyntaxError|ReferenceError|TypeError: .*not a (?:function|constructor)/.test(report))
    context.causes?.meet({ type: 'language', name: 'node' })
  const name = /ReferenceError: '?(\w+)'? is not defined/.exec(report)?.[1]
  if (name && globalNames.includes(name)) note(name)
  if (!/TypeError: .*not a (?:function|constructor)/.test(report)) return
  const modules = new Map(Object.entries(exported()))
  for (const [, module = '', member = ''] of (report.split('\n')[1] ?? '')
    .slice(0, 500)
    .matchAll(/\b(\w+)(?:['"]\))?\.(\w+)\(/g))
    if (modules.get(module)?.includes(member) === false) note(`${module}.${member}`)
}

/** For a function of the library that runs, but does less than Node's. */
export function noteStub(context: ProcessContext, name: string, instead: string): void {
  context.notSimulated(`Node's ${name}`, instead, { manual })
}
