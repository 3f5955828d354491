const unitSeconds: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60 }

/** How long a hook's command waits, where its arguments show that: a `sleep` at any path, or in a one-line script. */
export function waitSecondsOf([program = '', ...args]: readonly string[]): number | undefined {
  const name = program.slice(program.lastIndexOf('/') + 1)
  const text = args.join(' ').slice(0, 1_000)
  const isSleep = name === 'sleep' || args[0] === 'sleep'
  const [, amount, unit = ''] = (isSleep && /^(?:sleep )?(\d+(?:\.\d+)?)([sm]?)$/.exec(text)) || []
  if (amount) return Number(amount) * unitSeconds[unit]!
  if (/^(?:python[\d.]*|ruby|perl|php)$/.test(name)) return numberIn(text, /\bsleep[( ] *(\d+(?:\.\d+)?) *(?:[);]|$)/)
  const delayMs = /^(?:node|nodejs|bun)$/.test(name) ? numberIn(text, /\bsetTimeout\(.*?, *(\d+) *\)/) : undefined
  return delayMs && delayMs / 1000
}

function numberIn(text: string, pattern: RegExp): number | undefined {
  const found = pattern.exec(text)?.[1]
  return found === undefined ? undefined : Number(found)
}
