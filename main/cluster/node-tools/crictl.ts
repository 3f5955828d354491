import { GoTemplate } from '../../cli/kubectl/go-template/execute.ts'
import type { TemplateFunction } from '../../cli/kubectl/go-template/functions.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { crictl } from '../../programs/node/crictl/crictl.ts'
import type { Host } from '../../programs/node/host.ts'

const unary = (call: (value: unknown) => string): TemplateFunction => ({ least: 1, most: 1, call })

const functions = {
  json: unary((value) => JSON.stringify(value)),
  lower: unary((value) => String(value).toLowerCase()),
  upper: unary((value) => String(value).toUpperCase()),
}

/** crictl with kubectl's Go template engine. */
export function machineCrictl(host: Host): Program {
  return crictl(host, (template, data) => {
    let text = ''
    new GoTemplate('tmplExecuteRawJSON', template, { functions, missingIsError: true }).execute(
      data,
      (part) => (text += part),
    )
    return text
  })
}
