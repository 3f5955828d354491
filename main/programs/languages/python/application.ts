/** What `flask run` and gunicorn share: they import the user's module, and take a Flask application from it. */
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { evaluate } from './evaluate.ts'
import { traceback } from './execute.ts'
import { ExpressionParser } from './expressions.ts'
import { noteUncaught } from './limits.ts'
import type { Machine } from './machine.ts'
import { Instance, Scope, type Module, type Raised, type Steps, type Value } from './values.ts'

export const refusal = (feature: string): NotSimulatedError =>
  new NotSimulatedError(feature, 'the command fails', { manual: 'differences.md#packages' })

export const isApplication = (value: Value | undefined): value is Instance =>
  value instanceof Instance && value.attributes.has('_rules')

/** Splits `module:app` or `module:create_app()`. */
export function splitTarget(target: string): [module: string, expression: string] {
  const [module = '', ...rest] = target.split(':')
  return [module, rest.join(':').trim()]
}

/** Evaluates `app` or `create_app('a')` in a module. Returns undefined if the module lacks the name. */
export function* valueIn(machine: Machine, module: Module, expression: string): Steps<Value | undefined> {
  if (!module.attributes.has(/^(\w+)(?:\([\w\s,='".-]*\))?$/.exec(expression)?.[1] ?? '')) return undefined
  return yield* evaluate(machine, new ExpressionParser(expression).expressions(), new Scope(module, undefined))
}

/** Formats an exception that stops the server, and tells the lab's diagnoses of it. */
export function* startFailure(machine: Machine, error: Raised): Steps<string> {
  const text = yield* traceback(machine, error)
  noteUncaught(machine.context, text.trimEnd().split('\n').at(-1)!)
  const message = error.value.attributes.get('strerror')
  if (typeof message === 'string') machine.context.refusals?.uncaught(message)
  return text
}
