import { noDebugger } from '../../preload/contract/debugger.ts'
import { BridgeError } from '../../preload/contract/bridge.ts'
import type { FramePort, LabFrame } from '../../preload/contract/frames.ts'
import type { LabState } from '../../preload/contract/lab.ts'
import type { MachineryView, MessageBatch, MessageFlow, PathEnd } from '../../preload/contract/observe.ts'
import { serveWindow } from '../../preload/contract/serve.ts'
import type { LabServices } from '../../preload/contract/services.ts'
import { changedSettings, type Settings } from '../../preload/contract/settings.ts'
import type { TerminalEvent, TerminalSession, TerminalTarget } from '../../preload/contract/terminal.ts'
import type { TimeState } from '../../preload/contract/time.ts'
import type { FakeCluster } from './fake-cluster.ts'
import { FakeShell } from './fake-shell.ts'
import { startOfTime } from './scenarios.ts'
import { fakeTopics } from './topics.ts'
import { fakeTraces } from './traces.ts'

const noRemote = (): Promise<never> => Promise.reject(new Error('the fake lab connects to no cluster'))

/** A fake lab for window tests and screenshots. */
export interface FakeLab {
  readonly port: FramePort
  readonly cluster: FakeCluster
  /** Sends one batch of synthetic traffic. */
  traffic(step: number): void
  setSettings(settings: Settings): void
  /** A log of the window's requests. */
  readonly requestLog: string[]
  disconnect(): void
}

const controlPlane = ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager']
const topicsOf: Readonly<Record<string, readonly string[]>> = {
  'kube-apiserver': ['requests'],
  etcd: ['etcd'],
  'kube-scheduler': ['queues', 'decisions'],
  'kube-controller-manager': [
    'deployment-controller',
    'replicaset-controller',
    'endpointslice-controller',
    'namespace-controller',
    'node-lifecycle-controller',
    'serviceaccount-controller',
  ]
    .map((name) => `controller/${name}`)
    .concat('controllers'),
  kubelet: ['pods', 'workers', 'probes'],
  containerd: ['cri'],
  'kube-proxy': ['rules'],
}

export function fakeLab(
  cluster: FakeCluster,
  options: { readonly paused?: boolean; readonly phase?: LabState['phase'] } = {},
): FakeLab {
  let toWindow: (frame: LabFrame) => void = () => {}
  let tellState: (state: 'open' | 'closed') => void = () => {}
  const requestLog: string[] = []
  let settings: Settings = {}
  const settingsListeners = new Set<(settings: Settings) => void>()
  const batchListeners = new Set<(batch: MessageBatch) => void>()
  const sessions: TerminalSession[] = []
  const shells = new Map<string, FakeShell>()
  const outputs = new Map<string, (event: TerminalEvent) => void>()
  let time: TimeState = {
    now: cluster.now,
    epoch: startOfTime,
    paused: options.paused ?? false,
    speed: 1,
    behindMs: 0,
    executed: 48_211,
  }
  const timeListeners = new Set<(state: TimeState) => void>()
  const changeTime = (change: Partial<TimeState>): TimeState => {
    time = { ...time, ...change }
    for (const listener of timeListeners) listener(time)
    return time
  }

  const nodes = cluster.list('', 'Node').map((node) => node.metadata.name)
  const machinery: MachineryView = {
    partitions: [],
    machines: nodes.map((name, index) => ({
      name,
      address: `192.168.64.${10 + index}`,
      poweredOn: true,
      processes: [...(index === 0 ? controlPlane : []), 'kubelet', 'containerd', 'kube-proxy'].map((process) => ({
        id: `${process}@${name}`,
        name: process,
        startedAt: startOfTime,
        topics: topicsOf[process] ?? [],
      })),
    })),
  }
  const labState: LabState = {
    name: 'standard',
    phase: options.phase ?? 'ready',
    version: '0.1.0',
    kubernetesVersion: 'v1.36.2',
    host: 'server',
    platform: 'linux',
    server: 'https://127.0.0.1:41231',
    kubeconfigPath: '~/.orrery/standard/kubeconfig',
    nodes,
    startupMs: 842,
    seed: 7,
    ephemeral: false,
  }
  const topics = fakeTopics(cluster)
  const traces = fakeTraces(cluster)

  function openTerminal(target: TerminalTarget): TerminalSession {
    const title =
      target.kind === 'shell'
        ? 'shell'
        : target.kind === 'node'
          ? target.machine || 'controlplane'
          : `${target.namespace}/${target.pod}`
    const session: TerminalSession = { id: `t${shells.size + 1}`, target, title }
    sessions.push(session)
    shells.set(session.id, new FakeShell(target.kind === 'node'))
    return session
  }
  function typeKeys(id: string, keys: string): void {
    requestLog.push(`type ${keys}`)
    const printed = shells.get(id)?.type(keys)
    if (printed) outputs.get(id)?.({ type: 'data', ...printed })
  }

  const once =
    <T>(value: T) =>
    (_: unknown, emit: (event: T) => void) => {
      emit(value)
      return () => {}
    }
  const unsupported = () => {
    throw new BridgeError({ code: 'unsupported', message: 'the fake lab does not do that' })
  }
  const services: LabServices = {
    calls: {
      'api.request': ({ method, path, headers, body }) => {
        requestLog.push(`${method} ${path}`)
        const answer = cluster.request(
          method,
          path,
          headers?.['accept'] ?? '',
          body === undefined ? undefined : parseBody(body),
        )
        return { status: answer.status, headers: {}, body: JSON.stringify(answer.body) }
      },
      'etcd.range': ({ prefix, values }) => {
        const keys = etcdKeys(cluster).filter((key) => key.startsWith(prefix))
        return {
          revision: cluster.revision,
          count: keys.length,
          keys: keys.map((key) => ({
            key,
            createRevision: 900,
            modRevision: 1_012,
            version: 3,
            lease: '0',
            valueBytes: 812,
            ...(values && {
              value: '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"nginx","namespace":"default"}}',
            }),
          })),
        }
      },
      'observe.noteList': () => ({ entries: [], dropped: 0 }),
      'observe.callStory': () => null,
      'observe.line': () => null,
      'manifest.check': () => [],
      'manifest.placeRefusal': () => [],
      'observe.rootOf': ({ spanId }) => ({ rootId: spanId }),
      'packet.trace': ({ machine, pod, name, port, protocol }) => {
        requestLog.push(`packet ${protocol} ${pod ?? machine} ${name}:${port}`)
        return {
          outcome: 'connected',
          steps: [],
          preview: {
            title: `Connected to ${name}`,
            sentence: 'Pod web-1 accepted it.',
            picture: { parties: [], rows: [], notes: [] },
          },
        }
      },
      'time.pause': () => changeTime({ paused: true }),
      'time.resume': () => changeTime({ paused: false }),
      'time.step': (by) =>
        changeTime({ now: time.now + ('durationMs' in by ? by.durationMs : 1), executed: time.executed + 1 }),
      'time.stepToChange': unsupported,
      'time.skipTo': ({ at }) => changeTime({ now: at }),
      'time.findChange': unsupported,
      'time.listAt': unsupported,
      'time.range': unsupported,
      'time.life': () => null,
      'time.usageChart': () => ({ from: 0, at: 0, state: 'no-api', samples: [], bounds: [], marks: [] }),
      'time.usageAt': () => [],
      'time.workloadHistory': () => null,
      'time.inventory': unsupported,
      'time.objectsAt': unsupported,
      'time.healthAt': () => null,
      'time.machineryAt': unsupported,
      'time.setSpeed': ({ speed }) => changeTime({ speed }),
      'terminal.open': ({ target }) => openTerminal(target),
      'terminal.list': () => sessions,
      'terminal.write': ({ id, data }) => (typeKeys(id, data), null),
      'terminal.enter': ({ text, runs, activeId, staysInActive }) => {
        const free = sessions.filter(({ id, target }) => target.kind === 'node' && shells.get(id)?.line === '')
        const active = free.find(({ id }) => id === activeId)
        if (staysInActive && !active) throw new BridgeError({ code: 'unavailable', message: 'no empty prompt' })
        const session = active ?? free[0] ?? openTerminal({ kind: 'node', machine: '' })
        typeKeys(session.id, text.replaceAll('\n', '\r') + (runs ? '\r' : ''))
        return { session, machine: session.title }
      },
      'terminal.acknowledge': () => null,
      'terminal.resize': () => null,
      'terminal.writeBinary': () => null,
      'terminal.programs': () => [],
      'terminal.close': ({ id }) => {
        sessions.splice(
          sessions.findIndex((session) => session.id === id),
          1,
        )
        return null
      },
      'remote.contexts': () => ({ files: [], contexts: [] }),
      'remote.connect': noRemote,
      'remote.retry': noRemote,
      'remote.setNamespace': noRemote,
      'remote.setWritable': noRemote,
      'remote.disconnect': noRemote,
      'remote.copyNamespace': noRemote,
      'lab.safeStart': () => labState,
      'lab.restart': () => labState,
      'lab.list': () => [{ name: labState.name }],
      'lab.create': () => labState,
      'lab.switch': () => labState,
      'lab.rename': () => labState,
      'lab.duplicate': () => labState,
      'lab.delete': () => labState,
      'lab.addWorker': () => labState,
      'lab.removeWorker': () => labState,
      'checkpoint.list': () => [],
      'checkpoint.save': () => ({ skipped: [], notes: [] }),
      'checkpoint.restore': () => null,
      'checkpoint.delete': () => null,
      'checkpoint.trust': () => null,
      'checkpoint.export': () => null,
      'checkpoint.download': () => ({ data: '' }),
      'lab.reset': () => labState,
      'exercise.markStart': unsupported,
      'exercise.propose': unsupported,
      'exercise.resume': unsupported,
      'exercise.discard': unsupported,
      'exercise.pack': unsupported,
      'drafts.write': () => null,
      'drafts.discard': () => null,
      'drafts.remove': () => null,
      'files.choose': unsupported,
      'files.open': unsupported,
      'files.openText': unsupported,
      'files.beginUpload': unsupported,
      'files.upload': unsupported,
      'files.finishUpload': unsupported,
      'files.allowOutside': unsupported,
      'files.importLab': unsupported,
      'files.placeChart': unsupported,
      'files.installChart': unsupported,
      'files.openLesson': unsupported,
      'files.restoreProgress': unsupported,
      'files.save': unsupported,
      'files.classCsv': unsupported,
      'files.close': () => null,
      'forward.open': () => 0,
      'forward.start': unsupported,
      'forward.stop': unsupported,
      'example.editedFiles': unsupported,
      'example.restoreFiles': unsupported,
      'nodeFile.read': unsupported,
      'nodeFile.write': unsupported,
      'nodeFile.endWait': unsupported,
      'workspace.list': unsupported,
      'workspace.read': unsupported,
      'workspace.write': unsupported,
      'branch.create': unsupported,
      'lesson.goBack': unsupported,
      'branch.commands': () => [],
      'branch.cancel': unsupported,
      'branch.show': unsupported,
      'branch.keep': unsupported,
      'branch.discard': unsupported,
      'branch.compare': unsupported,
      'rehearsal.preview': unsupported,
      'rehearsal.start': unsupported,
      'rehearsal.cancel': unsupported,
      'replay.export': unsupported,
      'replay.open': unsupported,
      'replay.cancel': unsupported,
      'replay.show': unsupported,
      'replay.close': unsupported,
      'cards.overview': unsupported,
      'cards.list': () => [],
      'cards.start': unsupported,
      'cards.giveUp': unsupported,
      'cards.reveal': unsupported,
      'cards.next': unsupported,
      'cards.close': unsupported,
      'quiz.state': unsupported,
      'quiz.start': unsupported,
      'quiz.answer': unsupported,
      'quiz.next': unsupported,
      'quiz.close': unsupported,
      'quiz.show': unsupported,
      'lesson.list': () => ({ lessons: [], warnings: [] }),
      'lesson.open': () => null,
      'lesson.plan': unsupported,
      'lesson.setGoal': unsupported,
      'lesson.saved': () => [],
      'lesson.next': () => null,
      'lesson.openSubject': () => null,
      'lesson.continue': () => null,
      'lesson.reopen': () => null,
      'lesson.discard': () => null,
      'lesson.addCourse': () => null,
      'lesson.removeCourse': () => null,
      'lesson.reveal': () => null,
      'lesson.predict': () => null,
      'lesson.startOver': () => null,
      'lesson.picture': () => '',
      'lesson.trafficUrl': () => '',
      'lesson.openDrill': () => null,
      'exam.list': () => ({ results: [], unfinished: [], warnings: [] }),
      'progress.save': unsupported,
      'progress.reset': unsupported,
      'results.export': unsupported,
      'exam.review': unsupported,
      'exam.start': () => null,
      'exam.resume': () => null,
      'exam.discard': () => null,
      'exam.open': () => null,
      'exam.flag': () => null,
      'exam.setNotes': () => null,
      'exam.resetTask': () => null,
      'exam.skipTime': () => null,
      'exam.close': () => null,
      'exam.retry': () => null,
      'exam.submit': () => null,
      'exam.postpone': () => null,
      'exam.finish': () => null,
      'lesson.chooseFolder': () => null,
      'lesson.restart': () => null,
      'lesson.close': () => null,
      'lesson.goTo': () => null,
      'lesson.check': () => null,
      'lesson.skipTime': () => null,
      'lab.openExternal': () => null,
      'help.diagnostics': unsupported,
      'downloads.answer': unsupported,
      'downloads.allow': () => null,
      'downloads.revoke': unsupported,
      'downloads.cacheUsage': () => ({ bytes: 0, bytesMax: 2 ** 29 }),
      'downloads.clearCache': unsupported,
      'images.findMissing': () => [],
      'images.setPlaceholder': unsupported,
      'picture.correct': unsupported,
      'picture.takeBack': unsupported,
      'picture.keepLook': () => null,
      'traffic.start': unsupported,
      'traffic.change': unsupported,
      'traffic.stop': unsupported,
      'traffic.remove': unsupported,
      'traffic.stateAt': ({ at }) => ({ now: at, runs: [] }),
      'traffic.results': () => [],
      'routing.test': () => ({
        client: '192.168.0.1',
        filters: [],
        end: { type: 'no-proxy' },
        others: [],
        moreOthers: 0,
      }),
      'settings.set': (change) => {
        settings = changedSettings(settings, change)
        for (const listener of settingsListeners) listener(settings)
        return settings
      },
      'faults.powerOff': unsupported,
      'faults.powerOn': unsupported,
      'faults.partition': unsupported,
      'faults.heal': unsupported,
      'assistant.configuration': () => ({ clients: [], isTranslocated: false }),
      'assistant.reply': unsupported,
      'faults.kill': unsupported,
      'faults.freeze': unsupported,
      'faults.thaw': unsupported,
      'faults.terminateInstance': unsupported,
      'faults.cloudTrouble': unsupported,
    },
    streams: {
      'api.watch': ({ path, accept }, emit, end) => {
        requestLog.push(`WATCH ${path}`)
        const stop = cluster.watch(path, accept ?? '', emit)
        if (!stop) end(new BridgeError({ code: 'not-found', message: 'no such resource', status: { code: 404 } }))
        return stop ?? (() => {})
      },
      'api.stream': ({ path }, emit, end) => {
        if (path.includes('follow=true')) return () => {}
        emit(
          '2027/03/01 09:03:14 [notice] 1#1: using the "epoll" event method\n2027/03/01 09:03:14 [notice] 1#1: nginx/1.14.2\n2027/03/01 09:03:14 [notice] 1#1: start worker processes\n10.244.2.5 - - [01/Mar/2027:09:03:58 +0000] "GET / HTTP/1.1" 200 612 "-" "curl/8.5.0" "-"\n',
        )
        end()
        return () => {}
      },
      'observe.machinery': once(machinery),
      'assistant.state': once({ clients: [], log: [] }),
      'assistant.requests': () => () => {},
      'observe.countdowns': once([]),
      'observe.summary': once(''),
      'observe.evidence': () => () => {},
      'observe.calls': () => () => {},
      'observe.writes': () => () => {},
      'hints.state': () => () => {},
      'nodeFile.waits': () => () => {},
      'observe.components': () => () => {},
      'observe.instance': once({ log: [] }),
      'observe.instanceSetup': once({ settings: [], files: [], certificates: [] }),
      'debugger.state': once(noDebugger),
      'observe.notes': once({ entries: [], dropped: 0 }),
      'observe.messages': (_, emit) => {
        batchListeners.add(emit)
        return () => batchListeners.delete(emit)
      },
      'observe.topic': ({ processId, topic }, emit, end) => {
        const value = topics(processId, topic)
        if (value === undefined) end(new BridgeError({ code: 'not-found', message: `${processId} shows no ${topic}` }))
        else emit({ time: cluster.now, value })
        return () => {}
      },
      'observe.journal': ({ processId }, emit) => {
        emit([
          {
            time: cluster.now - 9_000,
            level: 'info',
            text: `"Starting" component="${processId.split('@')[0]}" version="v1.36.2"`,
          },
          {
            time: cluster.now - 6_200,
            level: 'info',
            text: '"Attempting to acquire leader lease" lock="kube-system/kube-scheduler"',
          },
          {
            time: cluster.now - 6_100,
            level: 'info',
            text: '"Successfully acquired lease" lock="kube-system/kube-scheduler"',
          },
          {
            time: cluster.now - 1_400,
            level: 'warning',
            text: '"Unable to fetch pod log stats" err="path does not exist" pod="default/nginx"',
          },
          {
            time: cluster.now - 700,
            level: 'error',
            text: '"Error syncing pod, skipping" err="failed to \\"StartContainer\\" with CrashLoopBackOff" pod="default/payments"',
          },
        ])
        return () => {}
      },
      'observe.traces': (_, emit) => {
        emit(traces.summaries)
        return () => {}
      },
      'observe.request': () => () => {},
      'observe.reconcileWrites': () => () => {},
      'observe.pod': (_, __, end) => (end(), () => {}),
      'observe.files': (_, emit) => (emit(null), () => {}),
      'observe.path': (_, emit) => (emit(null), () => {}),
      'observe.nodeRules': () => () => {},
      'observe.service': once(null),
      'observe.dns': () => () => {},
      'observe.use': () => () => {},
      'observe.tally': () => () => {},
      'observe.metrics': () => () => {},
      'observe.anatomy': () => () => {},
      'observe.commands': once([]),
      'observe.work': once({ groups: [], steps: [], partial: false }),
      'observe.records': once({ records: [], focus: [], total: 0, partial: false }),
      'observe.keys': once({ changed: [], changedCount: 0 }),
      'observe.story': once({
        chapters: [],
        outcome: { type: 'done', state: 'done', title: 'Done', sentence: '', isDiagnosis: false },
        watched: [],
        components: [],
        lead: undefined,
        pods: [],
        partial: true,
      }),
      'observe.trace': ({ rootId }, emit, end) => {
        const spans = traces.spans.get(rootId)
        if (spans) emit(spans)
        else end(new BridgeError({ code: 'not-found', message: 'that trace was forgotten' }))
        return () => {}
      },
      'time.timeline': once({ from: time.now, marks: [] }),
      'time.state': (_, emit) => {
        emit(time)
        timeListeners.add(emit)
        return () => timeListeners.delete(emit)
      },
      'terminal.output': ({ id }, emit) => {
        outputs.set(id, emit)
        emit({ type: 'data', data: '', ...shells.get(id)?.output() })
        return () => outputs.delete(id)
      },
      'picture.state': once({ corrections: [] }),
      'forward.ports': once([]),
      'forward.state': once([]),
      'branch.state': once({ allowed: true }),
      'rehearsal.state': once({}),
      'replay.state': once({}),
      'exercise.state': once(null),
      'drafts.changes': once({ type: 'all', drafts: [] }),
      'files.state': once(null),
      'cards.state': once(null),
      'lesson.state': once(null),
      'exam.state': once(null),
      'lab.state': once(labState),
      'downloads.state': once({ prompts: [], rules: [], untrusted: false }),
      'traffic.state': once({ now: 0, runs: [] }),
      'routing.state': once({ entries: [], routes: [] }),
      'images.state': once({ missing: [], placeholders: [], assumptions: [] }),
      'settings.state': (_, emit) => {
        emit(settings)
        settingsListeners.add(emit)
        return () => settingsListeners.delete(emit)
      },
    },
  }

  const served = serveWindow(services, (frame) => {
    const copy = JSON.parse(JSON.stringify(frame)) as LabFrame
    queueMicrotask(() => toWindow(copy))
  })
  return {
    cluster,
    requestLog,
    port: {
      send: (frame) => served.receive(JSON.parse(JSON.stringify(frame))),
      onFrame: (handler) => (toWindow = handler),
      onState: (handler) => {
        tellState = handler
        handler('open')
      },
    },
    traffic: (step) => {
      const flows = syntheticTraffic(cluster, nodes, step)
      for (const listener of batchListeners) listener({ time: cluster.now + step * 100, flows, dropped: 0 })
    },
    setSettings: (next) => {
      settings = next
      for (const listener of settingsListeners) listener(settings)
    },
    disconnect: () => tellState('closed'),
  }
}

function etcdKeys(cluster: FakeCluster): string[] {
  return (['Namespace', 'Node', 'Pod', 'Service'] as const)
    .flatMap((kind) =>
      cluster
        .list('', kind)
        .map(
          (object) =>
            `/registry/${kind === 'Node' ? 'minions' : `${kind.toLowerCase()}s`}/${object.metadata.namespace ? `${object.metadata.namespace}/` : ''}${object.metadata.name}`,
        ),
    )
    .sort()
}

function parseBody(body: string): unknown {
  try {
    return JSON.parse(body)
  } catch {
    return { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'x', resourceVersion: '0' } }
  }
}

function syntheticTraffic(cluster: FakeCluster, nodes: readonly string[], step: number): MessageFlow[] {
  const api: PathEnd = { machine: 'controlplane', process: 'kube-apiserver' }
  const etcd: PathEnd = { machine: 'controlplane', process: 'etcd' }
  const flow = (
    from: PathEnd,
    to: PathEnd,
    kind: MessageFlow['kind'],
    label: string,
    user = false,
    count = 1,
  ): MessageFlow => ({
    from,
    to,
    kind,
    label,
    count,
    bytes: 900,
    sentAt: cluster.now + step * 37,
    transitMs: 0.3,
    spanId: 1,
    user,
  })
  const flows: MessageFlow[] = []
  const worker = nodes[1 + (step % Math.max(1, nodes.length - 1))]
  if (!worker) return flows
  flows.push(
    flow(
      { machine: worker, process: 'kubelet' },
      api,
      'heartbeat',
      `PUT /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${worker}`,
    ),
  )
  if (step % 2 === 0)
    flows.push(
      flow(
        { machine: '', process: 'kubectl' },
        api,
        'write',
        'POST /apis/apps/v1/namespaces/default/deployments',
        true,
      ),
      flow(api, etcd, 'storage', 'txn /registry/deployments/default/nginx', true),
    )
  if (step % 3 === 0)
    flows.push(
      flow(api, { machine: 'controlplane', process: 'kube-controller-manager' }, 'watch', 'ADDED Deployment', true),
      flow(
        { machine: 'controlplane', process: 'kube-controller-manager' },
        api,
        'write',
        'POST /api/v1/namespaces/default/pods',
        true,
      ),
    )
  if (step % 3 === 1)
    flows.push(
      flow(api, { machine: 'controlplane', process: 'kube-scheduler' }, 'watch', 'ADDED Pod', true),
      flow(
        { machine: 'controlplane', process: 'kube-scheduler' },
        api,
        'write',
        'POST /api/v1/namespaces/default/pods/nginx/binding',
        true,
      ),
    )
  flows.push(
    flow(api, { machine: worker, process: 'kubelet' }, 'watch', 'MODIFIED Pod', true),
    flow({ machine: worker, process: 'kubelet' }, { machine: worker, process: 'containerd' }, 'cri', 'RunPodSandbox'),
  )
  flows.push(
    flow(
      { machine: worker, process: 'kubelet' },
      api,
      'read',
      'GET /api/v1/namespaces/default/configmaps/kube-root-ca.crt',
    ),
    flow(api, { machine: worker, process: 'kube-proxy' }, 'watch', 'MODIFIED EndpointSlice'),
  )
  const pods = cluster
    .list('', 'Pod')
    .filter((pod) => pod.metadata.namespace === 'default')
    .slice(0, 40)
  const a = pods[step % Math.max(1, pods.length)]
  const b = pods[(step * 5 + 3) % Math.max(1, pods.length)]
  if (a && b && a !== b) flows.push(flow(podEnd(a), podEnd(b), 'traffic', 'GET /'))
  return flows
}

function podEnd(pod: {
  readonly metadata: { readonly name: string; readonly namespace?: string }
  readonly [field: string]: unknown
}): PathEnd {
  return {
    machine: (pod['spec'] as { nodeName?: string }).nodeName ?? '',
    process: '',
    pod: `${pod.metadata.namespace}/${pod.metadata.name}`,
  }
}
