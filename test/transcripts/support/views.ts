/** `@show`: what main/ words for the window's views, as text. */
import { storySnapshots } from '../../../main/cluster/lab-snapshot.ts'
import { anatomyOf } from '../../../main/explain/story/anatomy/anatomy.ts'
import { kindFor } from '../../../main/api/kinds/registry.ts'
import { apiVersionOf } from '../../../main/api/kinds/kind.ts'
import { applicationOf } from '../../../main/explain/application/build.ts'
import { draftComments } from '../../../main/explain/application/policies-comments.ts'
import { policyEffect, type Paths } from '../../../main/explain/application/policies-effect.ts'
import { draftPolicies } from '../../../main/explain/application/policies.ts'
import { manifestsIn } from '../../../main/cli/manifests/documents.ts'
import type { Cluster } from '../../../main/cluster/cluster.ts'
import { labReport, listProblems } from '../../../main/cluster/lab-problems.ts'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { readStory, storyCommands } from '../../../main/cluster/lab-stories.ts'
import { observedCluster } from '../../../main/cluster/observed-cluster.ts'
import { marksOf } from '../../../main/explain/diagnosis/marks.ts'
import { previewWarnings } from '../../../main/explain/diagnosis/preview.ts'
import { problemsText } from '../../../main/lab/problems/text.ts'
import { healthOf } from '../../../main/explain/objects/kinds.ts'
import { groupOf, type ApiObject } from '../../../main/explain/objects/object.ts'
import { maskFor, shownCommands, shownStory } from '../../../main/explain/story/history-feed.ts'
import { setupOf } from '../../../main/explain/observer/health/setup.ts'
import { Survey } from '../../../main/explain/observer/health/survey.ts'
import { pastLife } from '../../../main/explain/story/past-life.ts'
import type { ComponentName } from '../../../preload/contract/components.ts'
import type { ObjectKey } from '../../../preload/contract/topics/records.ts'
import type { TrafficCounts } from '../../../preload/contract/traffic.ts'
import { durationMs } from './transcript-file.ts'
import { trafficResults } from '../../../main/cluster/traffic-results.ts'

type Line = string | false | undefined
type View = (cluster: Cluster, ...words: string[]) => Line[]

const joined = (parts: readonly Line[], by = ', '): string => parts.filter(Boolean).join(by)
const labelled = (label: string, ...parts: readonly Line[]): Line => joined(parts) && `  ${label}: ${joined(parts)}`

/** The first step of the last command's story. */
function anatomy({ observer }: Cluster): Line[] {
  const { id } = shownCommands(observer).find(({ origin }) => origin === 'command')!
  const mask = maskFor(observer, { type: 'command', id })
  const { parts, requests, manifest } = anatomyOf(observer.history, { commandId: id }, mask)
  return [
    ...parts.flatMap(({ words, maskedWords = words, role, label, help, problem }) => [
      `${maskedWords.join(' ')} [${joined([role, label], ' ')}] ${help}`,
      labelled('Problem', problem),
    ]),
    ...requests.map(({ method, path, verb, code, outcome, note }) =>
      joined([`${method} ${path} (${verb}) → ${code} ${outcome}`, note], ': '),
    ),
    manifest && `${manifest.isResult ? 'Result' : 'Manifest'} ${manifest.fileName}:`,
    manifest && (manifest.maskedText ?? manifest.text).trimEnd().replace(/^/gm, '  '),
  ]
}

/** The steps on the path of the user's last story. */
function steps(cluster: Cluster): Line[] {
  const { id } = storyCommands(cluster).find(({ origin }) => origin !== 'cluster')!
  return readStory(cluster, id).chapters.flatMap((chapter, index) =>
    chapter.steps.map(({ failed, title, sentence, nearestRule }) =>
      joined([`(${index + 1}${failed ? '!' : ''}) [${title}]`, sentence, nearestRule], ' '),
    ),
  )
}

/** The user's last story, as the guide tells it. */
function everyStep(cluster: Cluster): Line[] {
  const { id } = storyCommands(cluster).find(({ origin }) => origin !== 'cluster')!
  const query = { subject: { type: 'command', id }, deltas: false, everyStep: true } as const
  const { chapters } = shownStory(cluster.observer, query, storySnapshots(cluster))
  return chapters.map(({ sentence }, index) => `${index + 1}. ${sentence}`)
}

/** The line under the map while an object is selected. */
function caption(cluster: Cluster, ...objects: string[]): Line[] {
  return objects.map((key) => {
    const query = { subject: { type: 'object', key: key as ObjectKey }, deltas: false } as const
    const { outcome } = shownStory(cluster.observer, query, storySnapshots(cluster))
    return `${key} (${outcome.state}): ${outcome.title}. ${outcome.sentence}`.trim()
  })
}

/** Exact counts depend on timing. */
const answered = ({ ok, failed }: TrafficCounts): string =>
  failed === 0 ? (ok === 0 ? 'no requests' : 'all answered') : ok === 0 ? 'all failed' : 'some failed'

function traffic(cluster: Cluster, last = ''): Line[] {
  return trafficResults(cluster, { from: cluster.kernel.now() - durationMs(last) }).flatMap(({ run, summary }) => [
    `${run.url}: ${answered(summary)}`,
    labelled('Versions', ...summary.versions.map((each) => `${each.name} ${answered(each)}`)),
    labelled('Nodes', ...summary.nodes.map((each) => `${each.name} ${answered(each)}`)),
    ...summary.failures
      .toSorted((a, b) => (a.key < b.key ? -1 : 1))
      .flatMap(({ cause, text, fix }) => [
        labelled(cause, text.replace(/(?<=^|\(|, )\d+(?= [a-z])/g, 'N')),
        fix && `    Fix: ${fix}`,
      ]),
  ])
}

/** The route tester. */
function route({ load }: Cluster, host = '', path = '/'): Line[] {
  const { matched, filters, end, others } = load.testRoute({ host, path })
  return [
    matched ? `Matched: ${matched.source.name}, ${matched.match}` : 'No rule matches',
    ...filters.map(({ text, result }) => labelled(`Filter, ${result}`, text)),
    end.type === 'answer' && labelled(`Answer ${end.status}`, end.text, end.location),
    ...(end.type === 'backends' ? end.backends : []).map(({ service, share, endpointCount, notes, failure }) =>
      labelled(
        `${service.name}:${service.port}`,
        `share ${share}`,
        `endpoints ${endpointCount}`,
        ...notes,
        failure && `${failure.status} ${failure.text}`,
      ),
    ),
    ...others.map(({ source, match, why }) => labelled(`Not ${source.name}, ${match}`, why)),
  ]
}

function application(cluster: Cluster): Line[] {
  const { cards, calls } = applicationOf(labSnapshot(cluster))
  return [
    ...cards.flatMap(({ id, type, mark, trouble, note, services, pods, claims, configuration, hosts }) => [
      `${id} (${type}): ${joined([mark, trouble, note], '; ')}`,
      labelled('Services', ...services.map((each) => `${each.reference.name} ${each.type} ${each.ports.join(' ')}`)),
      labelled('Pods', ...pods.map((each) => each.mark + (each.isPlaceholder ? ' placeholder' : '')).sort()),
      labelled('Claims', ...claims.map((each) => `${each.reference.name} ${each.mark} ${each.bytes ?? 'no'} bytes`)),
      labelled('Uses', ...configuration.map(({ kind, name }) => `${kind} ${name}`)),
      labelled('Hosts', ...hosts),
    ]),
    ...calls.flatMap(({ from, to, ports, routes, settings, seen, stop, background }) => [
      `${from} → ${to}: ${joined([seen ? (seen.failedShare > 0 ? 'seen to fail' : 'seen') : 'configured', background])}`,
      labelled('Via', ...routes, ...ports.map((each) => `${each.service?.name ?? ''}:${each.port ?? 'any'}`)),
      labelled('Set in', ...settings.map(({ object, place }) => `${place} of ${object.kind} ${object.name}`)),
      stop && labelled(`Stops at ${stop.at}`, `[${stop.label}] ${stop.reason}`),
    ]),
  ]
}

/** The NetworkPolicies that the Application picture drafts. */
function policies(cluster: Cluster, ...namespaces: string[]): Line[] {
  const snapshot = labSnapshot(cluster)
  const draft = draftPolicies(applicationOf(snapshot), snapshot, namespaces)
  const { closed, opened, stillOpen, stillClosed } = policyEffect(draft, snapshot)
  const pathText = ({ from, to, port }: Paths): string => `${joined(from.map(({ name }) => name))} → ${to.name} ${port}`
  return [
    draftComments(draft).trimEnd(),
    ...draft.policies.map(({ metadata, spec }) => `${metadata.name}: ${JSON.stringify(spec).replaceAll('"', '')}`),
    ...Object.entries({ Closes: closed, Opens: opened, 'Still open': stillOpen, 'Still closed': stillClosed }).flatMap(
      ([label, paths]) => paths.map((each) => `${label}: ${pathText(each)}`),
    ),
  ]
}

/** The inspector's History. */
function history({ timeline, load, kernel }: Cluster, object = ''): Line[] {
  const [kind = '', namespace = '', name = ''] = object.split('/')
  const kinds = load.objects.kinds()
  const { group } = kinds.find((each) => each.kind === kind)!
  const { board, edits } = pastLife(timeline, kinds, { group, kind, namespace, name, room: 12 }, kernel.now())!
  return [
    ...board.rows.map(({ labels, isChild, states }) => {
      const words = states.map(({ texts, tone }) => `${tone === 'failed' ? '!' : ''}${texts[0] ?? '·'}`)
      return `${isChild ? '  ' : ''}${labels[0]} | ${words.join(' → ')}`
    }),
    `Edits: ${edits.length}`,
  ]
}

/** The dashboards' banners of the components that are not healthy, and the map's failing paths. */
function components(cluster: Cluster): Line[] {
  const survey = new Survey(observedCluster(cluster))
  const instances = Object.values(survey.instances).flat()
  return [
    ...instances.flatMap(({ component, name }) => {
      const { fault } = survey.report({ component, name }, 1)
      if (!fault) return []
      const { state, extent, summary, cause, dependency, consequence, next } = fault
      const heading = `${component} ${name}: ${joined([state, extent, summary])}`
      if (dependency) return `${heading}, because of ${dependency.component} ${dependency.name}`
      return [heading, labelled('Cause', cause), labelled('Effect', consequence), labelled(next.purpose, next.command)]
    }),
    ...(survey.view().links ?? []).map(
      ({ path, machine, failure }) => failure && `Path ${path} of ${machine}: [${failure.reason}] ${failure.cause}`,
    ),
  ]
}

/** A kubelet names its own certificate after the second in which it started. */
const undated = (names: string): string => names.replace(/@\d+/g, '')

/** A dashboard's Setup, without the files' text. */
function setup(cluster: Cluster, component = ''): Line[] {
  const observed = observedCluster(cluster)
  const instance = new Survey(observed).instances[component as ComponentName][0]!
  const { supervisor, files, identity, certificates } = setupOf(observed, instance)
  return [
    `${instance.name}, run by a ${supervisor}`,
    labelled('Identity', identity?.user, ...(identity?.groups ?? []), identity?.credential, identity?.server),
    ...files.map(({ role, path, problem }) => labelled(role, path, problem)),
    ...certificates.map(({ purpose, path, details, problem }) =>
      labelled(purpose, path, details && undated(`${details.commonName} from ${details.issuer}`), problem),
    ),
  ]
}

/** Sorted, since a watch cache lists in the order of creation. */
function objectsOf({ load: { objects } }: Cluster, kinds: readonly string[]): ApiObject[] {
  return kinds.flatMap((name) => {
    const kind = objects.kinds().find((each) => each.kind === name)
    if (!kind) throw new Error(`there is no kind ${name}`)
    return objects
      .list(kind)
      .filter(({ metadata }) => !/^(kube-|local-path)/.test(metadata.namespace || (metadata.name ?? '')))
      .map((item): ApiObject => ({ ...item, kind: name, apiVersion: apiVersionOf(kind) }))
      .sort((a, b) =>
        `${a.metadata.namespace} ${a.metadata.name}` < `${b.metadata.namespace} ${b.metadata.name}` ? -1 : 1,
      )
  })
}

/** Each object's mark and sentence, and what a finding adds to them. */
function status(cluster: Cluster, ...kinds: string[]): Line[] {
  const { report, snapshot } = labReport(cluster)
  const findings = new Map(marksOf(report.problems, snapshot))
  return objectsOf(cluster, kinds).map((object) => {
    const { mark, sentence } = healthOf(object, snapshot.now())
    const { reason, warning, isVictim, effect } = findings.get(object.metadata.uid ?? '') ?? {}
    const finding = reason && `[${joined([reason, warning && 'warning', isVictim && 'victim'])}]`
    return joined([`${object.kind} ${object.metadata.name} (${mark})`, sentence, finding, effect], ' ')
  })
}

/** The editor's warnings for a manifest that is not applied yet. */
function warnings(cluster: Cluster, ...words: string[]): Line[] {
  const objects = [...manifestsIn(words.join(' '), 'manifest')].map(({ object }) => {
    const namespace = kindFor(groupOf(object.apiVersion!), object.kind!)?.namespaced ? 'default' : undefined
    return { ...object, metadata: { namespace, ...object.metadata } } as ApiObject
  })
  return previewWarnings(labSnapshot(cluster), objects).map(
    ({ object, finding }) => `${object.kind} ${object.metadata.name}: [${finding.reason}] ${finding.cause}`,
  )
}

/** `orrery problems` without `--verbose`. */
const brief: View = (cluster) => [problemsText(listProblems(cluster, { expectedDenials: [] })!).trimEnd()]

const views: Readonly<Record<string, View>> = {
  anatomy,
  steps,
  'every-step': everyStep,
  caption,
  traffic,
  route,
  application,
  policies,
  history,
  components,
  setup,
  status,
  warnings,
  brief,
}

export function viewText(cluster: Cluster, [name = '', ...words]: readonly string[]): string {
  const view = views[name]
  if (!view) throw new Error(`there is no view "${name}"; try ${Object.keys(views).join(', ')}`)
  return joined(view(cluster, ...words), '\n') || 'Nothing'
}
