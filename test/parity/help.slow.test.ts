import { tmpdir } from 'node:os'
import { expect, it } from 'vitest'
import { read } from '../../main/api/machinery/flags/reading.ts'
import { kubectlTree } from '../../main/explain/hints/kubectl/run.ts'
import { runOurs, runReal, wordsOf } from './tools.ts'

/**
 * The wording of help texts is our own. Their structure must match the real kubectl's: usage line, aliases, headings,
 * subcommands, and flags with their types and defaults, in this order.
 */
interface Frame {
  readonly usage: string | undefined
  readonly aliases: string | undefined
  readonly headings: readonly string[]
  readonly commands: readonly string[]
  readonly flags: readonly string[]
}

function frameOf(text: string): Frame {
  const at = text.search(/Commands.*:\n/)
  const end = Math.min(
    ...['\nUsage:', '\nOptions:', '\nExamples:'].map((part) => text.indexOf(part)).filter((index) => index > at),
  )
  return {
    usage: /Usage:\n {2}(.*)/.exec(text)?.[1],
    aliases: /Aliases:\n(.*)/.exec(text)?.[1],
    headings: [...text.matchAll(/^([A-Z][\w &()-]*):$/gm)].map((match) => match[1]!),
    commands:
      at < 0 ? [] : [...text.slice(at, end).matchAll(/^ {2}([a-z][\w-]*) {2,}\S.*$/gm)].map((match) => match[1]!),
    flags: [...text.matchAll(/^ {4,6}((?:-\w, )?--[\w-]+=.*):$/gm)].map((match) => match[1]!),
  }
}

/** The flags that a page's examples give to its own command, by their long names. */
function exampleFlags(page: string, path: readonly string[]): string[] {
  const examples = /^Examples:\n((?:(?: .*)?\n)*)/m.exec(page)?.[1] ?? ''
  const lines =
    examples
      .replace(/^ *#.*/gm, '')
      .replaceAll('\\\n', ' ')
      .match(/kubectl [^|&>\n]*/g) ?? []
  return lines
    .map((line) => read(kubectlTree, wordsOf(line)))
    .filter(({ name }) => `${name} `.startsWith(['kubectl', ...path, ''].join(' ')))
    .flatMap(({ flags }) => flags.map(({ flag, text }) => flag?.name ?? text))
}

/** Not simulated, so no example can show them. */
const withoutExample = new Set(['proxy --www', 'proxy --www-prefix'])

/** Refused as a whole, so it has no help page. */
const absent = new Set(['kuberc'])

it('help texts have the same structure as the real ones, and examples of the same flags', async () => {
  const environment = { kubeconfig: '/dev/null', folder: tmpdir() }
  const queue: string[][] = [[]]
  const differences: string[] = []
  for (let path = queue.shift(); path; path = queue.shift()) {
    const argv = [...path, '--help']
    const pages = await Promise.all([runReal({ argv, ...environment }), runOurs({ argv, ...environment })])
    const [real, ours] = [frameOf(pages[0].out), frameOf(pages[1].out)]
    const shown = exampleFlags(pages[1].out, path)
    for (const flag of new Set(exampleFlags(pages[0].out, path))) {
      const name = `${path.join(' ')} --${flag}`
      if (!shown.includes(flag) && !withoutExample.has(name)) differences.push(`no example of ${name}`)
    }
    if (JSON.stringify(real) !== JSON.stringify(ours))
      differences.push(`${path.join(' ')}\n- ${JSON.stringify(real)}\n+ ${JSON.stringify(ours)}`)
    if (path.length < 3) for (const name of real.commands) if (!absent.has(name)) queue.push([...path, name])
  }
  expect(differences).toEqual([])
}, 120_000)
