import { hasRoutes } from '../../dashboards/network/route-request.ts'
import { openTrafficDialog, sendTraffic, targetOf } from '../../experiments/traffic/actions.ts'
import { deleteObject, sendBody } from '../../shared/api/client.ts'
import { resourcePath, type Resource } from '../../shared/api/discovery.ts'
import { podOf } from '../../../main/explain/objects/relations/pod-template.ts'
import { referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import { code, prose } from '../../../main/text/marked-text.ts'
import { withContext } from '../../shared/commands/with-context.ts'
import type { MenuAction } from '../../shared/design/menu-action.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useFaults } from '../../shared/stores/faults.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { openFiles } from '../../shared/stores/open-files.ts'
import { canRehearse, openRehearseDialog, rehearsalTargetOf } from '../../shared/stores/rehearsal.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { questionsFor } from '../answers/answers.ts'
import { actionsFor, editCommand, type Action } from './actions.ts'
import { deletionQuestion } from './deletion-question.ts'
import { hasFiles } from './has-files.ts'
import { showLog } from './logs/wanted-log.ts'
import { machineOf } from './machine-of.ts'
import { lastRunOf, suitedActions, type Situation } from './main-action.ts'
import { isAvailable, isOffered, mayWrite } from '../../shared/bridge/availability.ts'
import { showYaml } from '../../shared/stores/shown-field.ts'
import { askFirst } from '../../shared/stores/confirmation.ts'

export interface ObjectMenu {
  readonly main: MenuAction
  readonly groups: readonly (readonly MenuAction[])[]
}

export interface MenuOptions {
  readonly fault?: Situation['fault']
  /** The replicas that Scale asks for. */
  readonly scaled?: (replicas: number) => number
  /** Opens an answer. Without it, the main action is never a question. */
  readonly ask?: (id: string) => void
}

type ObjectAction = MenuAction & Pick<Action, 'id'>

/** A pod is rehearsed as a part of its workload, and so is a ReplicaSet. */
const isManager = ({ apiVersion }: { apiVersion: string }): boolean => /^(apps\/|batch\/|v1$)/.test(apiVersion)

/** Everything that can be done to an object here: with kubectl, to its machine, and with the lab's tools. */
export function objectMenu(object: ApiObject, resource: Resource, { fault, scaled, ask }: MenuOptions): ObjectMenu {
  const lab = useLab()
  const commands = actionsFor(object, resource, scaled)
    .filter(({ reads }) => reads || mayWrite())
    .map((action): ObjectAction => ({ ...action, run: () => run(action, object, resource) }))
  const machine = machineOf(object, lab.machines)
  const groups: ObjectAction[][] = [
    [
      ...lastRunActions({ object, fault }),
      ...commands.filter(({ danger }) => !danger),
      ...editActions(object, resource),
    ],
    machine ? machineActions(machine) : [],
    toolActions(object),
    commands.filter(({ danger }) => danger),
  ]
  const offered = [...groups.flat(), ...(ask ? questionActions(object, ask) : [])]
  const main = suitedActions({ object, fault }).flatMap((id) => offered.find((each) => each.id === id) ?? [])[0]!
  return { main, groups: groups.map((group) => group.filter((action) => action !== main)) }
}

function lastRunActions(situation: Situation): ObjectAction[] {
  const last = podOf(situation.object) && lastRunOf(situation)
  return last ? [{ id: 'last-logs', title: 'Logs of the last run', run: () => showLog(last) }] : []
}

function editActions(object: ApiObject, resource: Resource): ObjectAction[] {
  if (!mayWrite() || !resource.verbs.includes('patch')) return []
  return [{ title: 'Edit', command: editCommand(object, resource), run: () => showYaml(referenceTo(object)) }]
}

const questionActions = (object: ApiObject, ask: (id: string) => void): ObjectAction[] =>
  questionsFor(object).map(({ id, question }) => ({ id: `ask:${id}`, title: question, run: () => ask(id) }))

function run(action: Action, { metadata: { name, namespace } }: ApiObject, resource: Resource): void {
  const [lab, terminals, toasts] = [useLab(), useTerminals(), useToasts()]
  const path = resourcePath(resource, namespace, name)
  if (action.run === 'delete') {
    const what = prose`${resource.kind} ${code(name)}`
    askFirst(deletionQuestion(`Delete this ${resource.kind}?`, what, [action.command]))
      .then((confirmed) => confirmed && deleteObject(path))
      .catch((error: unknown) => toasts.failure(`${name} was not deleted`, error))
  } else if (action.run) {
    // The same patch as that of `kubectl cordon` and `kubectl uncordon`.
    const body = JSON.stringify({ spec: { unschedulable: action.run === 'cordon' || null } })
    sendBody('PATCH', path, body, 'application/strategic-merge-patch+json').catch((error: unknown) =>
      toasts.failure(`${name} did not change`, error),
    )
  } else if (!isOffered('terminal.open')) toasts.copy(withContext(action.command, lab.state))
  else if (action.terminal) void terminals.openAndFocus({ kind: 'container', ...action.terminal })
  else void terminals.type(action.command)
}

export function machineActions({ name, poweredOn }: { name: string; poweredOn: boolean }): ObjectAction[] {
  return [
    {
      id: 'log-in',
      title: 'Log in',
      command: buildCommand('ssh', [name]),
      run: () => useTerminals().openAndFocus({ kind: 'node', machine: name }),
    },
    poweredOn
      ? { title: 'Power off', run: () => useFaults().power(name, false) }
      : { id: 'power-on', title: 'Power on', run: () => useFaults().power(name, true) },
    { title: 'Faults…', note: 'partition, or kill a process', run: () => useNavigation().go('map', 'faults', name) },
  ]
}

function toolActions(object: ApiObject): ObjectAction[] {
  const [debug, navigation] = [useDebugger(), useNavigation()]
  const reference = referenceTo(object)
  const { kind, namespace, name } = reference
  const target = isAvailable('traffic.start') && targetOf(reference)
  const rehearsed = !object.metadata.ownerReferences?.some(isManager) && rehearsalTargetOf(reference)
  const isPlaced = hasFiles(object)
  const actions: (ObjectAction | false | undefined)[] = [
    isPlaced && isOffered('observe.files') && { title: 'Files', run: () => openFiles(reference) },
    isPlaced &&
      navigation.place.path.join('/') !== `pod/${namespace}/${name}` && {
        title: 'Show on the map',
        run: () => navigation.goCloser({ view: 'map', path: ['pod', namespace, name] }),
      },
    target && { id: 'traffic', title: 'Send traffic', run: () => sendTraffic(target) },
    target && { title: 'Send traffic with options…', run: () => openTrafficDialog({ target }) },
    isOffered('routing.test') &&
      hasRoutes(reference) && {
        title: 'Test reachability',
        run: () => navigation.go('network', 'routes', kind, namespace, name),
      },
    rehearsed && canRehearse(rehearsed) && { title: 'Rehearse…', run: () => openRehearseDialog(rehearsed) },
    debug.state.available && { title: 'Breakpoint…', run: () => debug.editBreakpoints({ reference, object }) },
  ]
  return actions.flatMap((action) => action || [])
}
