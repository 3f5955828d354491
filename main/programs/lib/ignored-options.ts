import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** The options in the default commands of the images, each with its value. */
const defaultOptions = ['-g daemon off;', '-c /etc/envoy/envoy.yaml', '-jar /app.jar']

/**
 * For a program that has no option table, because it only stands in for an application: gives a note for each option
 * other than those in `used`, which are named without dashes.
 */
export function noteIgnoredOptions(context: ProcessContext, program: string, used: readonly string[] = []): void {
  for (const [at, word] of context.argv.entries()) {
    const [option, name] = /^--?([a-z][^=]*)/i.exec(word) ?? []
    if (at === 0 || !name || used.includes(name) || defaultOptions.includes(`${word} ${context.argv[at + 1]}`)) continue
    context.notSimulated(`the option ${option} of ${program}`, 'it is ignored', {
      manual: 'images.md#what-an-image-runs',
    })
  }
}
