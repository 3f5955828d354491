/** Offers the values of kubectl's flags. */
import { candidate, type Candidate, type Choices } from '../../../../api/machinery/flags/candidate.ts'
import type { Flag } from '../../../../api/machinery/flags/flag.ts'
import { after, anyFile, described, noChoices, splitAfter } from '../../../common/completion/choices.ts'
import { fileValues, fixedValues } from '../../../common/completion/flag-values.ts'
import { groupVersionOf } from '../../../common/connection/mapper.ts'
import { globalFlags } from '../../../common/global-flags.ts'
import type { CommandContext } from '../../command.ts'
import { columnChoices, fieldSelectorChoices, jsonPathChoices, sortChoices } from './fields.ts'
import { labelChoices, nameChoices, orNone, typedNameChoices } from './objects.ts'
import { configuredChoices, containerImages, types, verbs, type Chooser } from './operands.ts'
import { patchChoices } from './patch.ts'
import { containerChoices, containersOf, imageChoices, revisionChoices, sampleOf, subjectOf } from './subject.ts'

const names =
  (type: string): Chooser =>
  async (context) => ({ candidates: await nameChoices({ ...context, args: [] }, type) })

/** Completes the last item of a comma-separated list. */
const listOf =
  (candidates: readonly Candidate[]): Chooser =>
  async (_, part) =>
    after(splitAfter(part, ',')[0], { candidates })

const containers: Chooser = async (context) => ({ candidates: await containerChoices(context) })
const podLabels: Chooser = (context, part) => labelChoices(context, 'pods', part)
const amounts = listOf(described({ 'cpu=': 'Such as 250m', 'memory=': 'Such as 64Mi' }))

const ports: Chooser = async (context) => ({
  candidates: (await containersOf(context)).flatMap(({ name, ports = [] }) =>
    ports.map(({ containerPort }) => candidate(String(containerPort), `A port of container ${name}`)),
  ),
})

const waitConditions: Chooser = async (context, part) => {
  if (part.startsWith('jsonpath=')) return jsonPathChoices(context, part, false)
  if (!part.startsWith('condition='))
    return {
      candidates: described({
        'condition=': 'Until a condition, such as Ready, is true',
        delete: 'Until the object is gone',
        create: 'Until the object exists',
        'jsonpath=': 'Until a field has a value',
      }),
    }
  const subject = subjectOf(context)
  const [resource] = await orNone(async () => [await context.factory.mapper().byName(subject.type)])
  const objects = await sampleOf<{ status?: { conditions?: { type: string; status: string }[] } }>(context, subject)
  const present = objects
    .flatMap(({ status }) => status?.conditions ?? [])
    .sort((a, b) => a.type.length - b.type.length)
  // A Job has these conditions only once it has ended.
  const awaited = resource?.kind === 'Job' ? described({ Complete: 'The Job succeeded', Failed: 'The Job failed' }) : []
  return after('condition=', {
    candidates: [...awaited, ...present.map(({ type, status }) => candidate(type, `Now ${status}`))],
  })
}

const served =
  (pick: (resource: Parameters<typeof groupVersionOf>[0]) => string): Chooser =>
  async ({ factory }) => ({
    candidates: (await orNone(() => factory.mapper().all()))
      .map(pick)
      .filter(Boolean)
      .map((text) => candidate(text)),
  })

/** By `COMMAND --FLAG`, or else by the flag's name. */
const choosers: Readonly<Record<string, Chooser>> = {
  'api-group': served(({ group }) => group),
  'api-version': served(groupVersionOf),
  class: names('ingressclasses'),
  clusterrole: names('clusterroles'),
  container: containers,
  containers,
  'field-selector': fieldSelectorChoices,
  image: imageChoices,
  limits: amounts,
  namespace: names('namespaces'),
  'pod-selector': podLabels,
  requests: amounts,
  resource: (context, part) => (part.includes('/') ? Promise.resolve(noChoices) : types(context, part)),
  revision: revisionChoices,
  role: names('roles'),
  selector: (context, part) => labelChoices(context, subjectOf(context).type, part),
  serviceaccount: async (context, part) =>
    after(`${context.factory.namespace()}:`, await names('serviceaccounts')(context, part)),
  'set-image': containerImages,
  async subresource(context) {
    const { type } = subjectOf(context.path.endsWith('can-i') ? { ...context, args: context.args.slice(1) } : context)
    const found = await orNone(async () => (await context.factory.mapper().byName(type)).subresources)
    return { candidates: found.map((name) => candidate(name)) }
  },
  target: containers,
  'to-revision': revisionChoices,
  verb: listOf(verbs),
  verbs: listOf(verbs),
  'create job --from': (context, part) => typedNameChoices(context, part, ['cronjobs']),
  'create poddisruptionbudget --selector': podLabels,
  'debug --container': async () => noChoices,
  'events --for': typedNameChoices,
  'expose --port': ports,
  'expose --selector': podLabels,
  'expose --target-port': ports,
  'get --label-columns': async (context, part) => {
    const { candidates } = await labelChoices(context, subjectOf(context).type, splitAfter(part, ',')[0])
    return {
      candidates: candidates.map((each) => ({ ...each, text: each.text.slice(0, -1), label: each.label.slice(0, -1) })),
    }
  },
  'get --sort-by': sortChoices,
  'kustomize --output': async () => anyFile,
  'logs --selector': podLabels,
  'patch --patch': patchChoices,
  'set env --from': (context, part) => typedNameChoices(context, part, ['configmaps', 'secrets']),
  'wait --for': waitConditions,
}

export async function valueChoices(path: string, flag: Flag, context: CommandContext, part: string): Promise<Choices> {
  const { name } = flag
  if (flag.type === 'bool') return { candidates: fixedValues(flag) }
  if (/^(?:context|cluster|user)$/.test(name) && (globalFlags.includes(flag) || path === 'config set-context'))
    return configuredChoices(context, name)
  const chooser = choosers[`${path} --${name}`] ?? choosers[name]
  if (chooser) return chooser(context, part)
  if (name === 'output' && part.includes('=')) {
    if (/^[\w-]+file=/.test(part)) return anyFile
    if (part.startsWith('custom-columns=')) return columnChoices(context, part)
    const isList =
      subjectOf(context).name === undefined || context.args.length > (context.args[0]?.includes('/') ? 1 : 2)
    return part.startsWith('jsonpath') ? jsonPathChoices(context, part, isList) : noChoices
  }
  return fileValues(flag) ?? { candidates: fixedValues(flag) }
}
