/** The notes of a program that only imitates an application. Each also reaches Assumed and the next hint. */
import { textResponse, type HttpRequest, type HttpResponse } from '../../kernel/http.ts'
import { noteText } from '../../kernel/not-simulated.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

const manual = 'images.md#what-an-image-runs'

/** The options in the default commands of the images, each with its value. */
const defaultOptions = ['-g daemon off;', '-c /etc/envoy/envoy.yaml', '-jar /app.jar']

/** `option` has its dashes, and no value. */
export function noteIgnoredOption(context: ProcessContext, program: string, option: string): void {
  context.notSimulated(`the option ${option} of ${program}`, 'it is ignored', {
    manual,
    assumed: { field: 'args', lacks: { type: 'option', name: option } },
  })
}

/** Gives a note for each option other than those in `used`, which are named without dashes. */
export function noteIgnoredOptions(context: ProcessContext, program: string, used: readonly string[] = []): void {
  for (const [at, word] of context.argv.entries()) {
    const [option = '', name] = /^--?([a-z][^=]*)/i.exec(word) ?? []
    if (at === 0 || !name || used.includes(name) || defaultOptions.includes(`${word} ${context.argv[at + 1]}`)) continue
    noteIgnoredOption(context, program, option)
  }
}

/** Gives a note for each of `names` that is set. They are variables that the real program reads. */
export function noteIgnoredVariables(context: ProcessContext, program: string, names: readonly string[]): void {
  for (const name of names.filter((each) => context.env.get(each)))
    context.notSimulated(`the variable ${name} of ${program}`, 'it is ignored', {
      manual,
      assumed: { field: 'env', lacks: { type: 'variable', name } },
    })
}

/**
 * Answers for a route that only the real program has. `route` is its pattern, such as `/cache/{key}`. A probe or hook
 * passes, since the real route may well answer it.
 */
export function unsimulatedRoute(
  context: ProcessContext,
  program: string,
  route: string,
  request: HttpRequest,
): HttpResponse {
  const isProbe = /^kube-(?:probe|lifecycle)\//.test(request.headers['user-agent'] ?? '')
  const instead = isProbe ? 'a probe or hook passes' : 'it answers with status 501'
  const feature = `the route ${route} of ${program}`
  const name = /\/[^\s{?]+/.exec(route)?.[0]
  context.notSimulated(feature, instead, {
    manual,
    assumed: { lacks: name ? { type: 'route', name } : undefined, failsRequests: !isProbe },
  })
  return textResponse(isProbe ? 200 : 501, `${noteText({ feature, instead })}\n`)
}
