/** What Orrery takes on trust because of a placeholder or an imitation. Nothing is excused without one of these records. */
export interface Assumption {
  readonly kind: AssumptionKind
  readonly object: { readonly group: string; readonly kind: string; readonly namespace: string; readonly name: string }
  /** A path in the object, or in `container` if that is set. */
  readonly field: string
  readonly container?: string | undefined
  /** The placeholder's workload, if `object` is something that it uses. */
  readonly usedBy?: Assumption['object']
  /** The placeholder's image. */
  readonly image: string
  /** What the kind's text needs, such as a port or a program. */
  readonly detail: string
  /** What happens in place of a feature that is not simulated. */
  readonly instead?: string | undefined
  readonly lacks?: Lack | undefined
  /** Requests that need the feature get status 501. */
  readonly failsRequests?: boolean | undefined
}

/** The part of a real program that its imitation lacks. An option has its dashes, and a route only its fixed start. */
export interface Lack {
  readonly type: 'option' | 'variable' | 'route'
  readonly name: string
}

/** One that a node's runtime made. */
export type PodAssumption = Assumption & { readonly podUid: string }

interface Declaration {
  /** Completes "it runs as a placeholder, so …". `it` is how to call the placeholder. */
  readonly text: (detail: string, it: string) => string
  /** Set if a mistake would explain it too. Completes "On a real cluster, …". */
  readonly otherwise?: string
  /** Set if it needs no placeholder. Its text is then a whole clause, and Assumed lists its details after this label. */
  readonly label?: string
}

const table = {
  image: { text: () => 'its application does not run' },
  unread: { text: () => 'the application has not tried this' },
  unset: { text: () => 'the application has not tried to run without this' },
  skipped: { text: (program) => `${program} did nothing` },
  takeover: { text: (reason, it) => `${it} goes on, although ${reason}` },
  probe: { text: () => 'a failed probe or hook counts as passed' },
  answer: { text: () => 'a placeholder accepted its requests, whatever they asked' },
  call: { text: () => 'a call that it failed is not reported' },
  webhook: { text: () => 'its webhook accepts every object unchanged' },
  'not-simulated': { text: (feature) => `${feature} is not simulated`, label: 'Not simulated' },
  imitation: {
    text: (program) => `Orrery's imitation of ${program} was not checked against its source`,
    label: 'Imitated without its source',
  },
  tag: { text: (image) => `Orrery assumes that the tag of ${image} exists`, label: 'Assumed to exist' },
  'unknown-command': {
    text: (command) => `the command “${command}” counts as found`,
    otherwise: 'it fails unless the image has a file of exactly that name',
  },
  'failed-script': {
    text: (reason, it) => `${it} goes on, although ${reason}`,
    otherwise: 'the script fails unless the image has what it lacks here',
  },
  'ignored-exit': {
    text: (exit) => `exit code ${exit} is ignored`,
    otherwise: 'the command fails unless the application gives the answer that it expects',
  },
  'ended-wait': {
    text: (_, it) => `this step stops waiting for ${it}`,
    otherwise: 'the pod waits until the application gives the answer that it expects',
  },
  'probe-port': {
    text: (port) => `a probe passes on the undeclared port ${port}`,
    otherwise: 'the pod stays unready or restarts, unless the application listens there',
  },
  'probe-protocol': {
    text: (probe, it) => `${it} passes ${probe}`,
    otherwise: 'the pod stays unready or restarts, unless that port speaks both protocols',
  },
  'target-port': {
    text: (port, it) => `${it} answers on the undeclared port ${port}`,
    otherwise: 'connections are refused unless the application listens there',
  },
  'other-port': {
    text: (ports, it) => `${it} answers on the declared ports, although the real image exposes ${ports}`,
    otherwise: 'connections are refused unless a setting moves the application there',
  },
  memory: {
    text: (limit, it) => `${it} fits in ${limit}`,
    otherwise: 'the container is OOMKilled unless the application is that small',
  },
  'missing-file': {
    text: (path, it) => `${it} runs without ${path}, which the mounted volume lacks`,
    otherwise: 'the application fails if it needs that file',
  },
  'blocked-call': {
    text: (reason, it) => `${it} does not make a call that it is set up for: ${reason}`,
    otherwise: 'that call fails',
  },
  'untried-call': {
    text: (reason, it) => `${it} looks healthy, although a call to it is set up wrongly: ${reason}`,
    otherwise: 'that call fails, as it will here',
  },
  'made-up-secret': {
    text: (name, it) => `Orrery made up Secret ${name}, which ${it} may be meant to create`,
    otherwise: 'the pod does not start until that Secret exists',
  },
  'missing-object': {
    text: (what, it) => `Orrery assumes that ${it} was meant to create ${what}`,
    otherwise: 'this is an error unless the application creates that',
  },
  certificate: {
    text: (_, it) => `the API server trusts ${it} without checking its certificate`,
    otherwise: 'every call fails until caBundle holds the CA that signed it',
  },
  api: {
    text: (name) => `the API ${name} counts as available, and serves nothing`,
    otherwise: 'it is available only if the application serves it',
  },
} satisfies Record<string, Declaration>

export type AssumptionKind = keyof typeof table
export const assumptionKinds: Readonly<Record<AssumptionKind, Declaration>> = table

export const assumptionText = ({ kind, detail, instead }: Pick<Assumption, 'kind' | 'detail' | 'instead'>): string =>
  `${assumptionKinds[kind].text(detail, 'it')}${instead ? `: ${instead}` : ''}`

/** Whether it is about a simulated program or a tag, and so needs no placeholder. */
export const isOfImitation = ({ kind }: Pick<Assumption, 'kind'>): boolean => assumptionKinds[kind].label !== undefined

/** Holds the image for which a Secret was made up, so that the record lasts as long as the Secret. */
export const madeUpAnnotation = 'orrery.example/placeholder-for'
