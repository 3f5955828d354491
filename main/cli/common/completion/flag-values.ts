/** The values of flags that need no cluster: fixed words, and files. */
import type { Candidate, Choices } from '../../../api/machinery/flags/candidate.ts'
import type { Flag } from '../../../api/machinery/flags/flag.ts'
import { anyFile, described, folders } from './choices.ts'

/** By flag name, the commonest first. Commands give one name different values, so each flag's help picks its own. */
const meanings: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  cascade: {
    background: 'Delete the object now, and its dependents afterwards',
    foreground: 'Delete the dependents first',
    orphan: 'Leave the dependents in place',
  },
  'dry-run': {
    client: 'Build the objects without sending them',
    server: 'Let the API server check them, but store nothing',
    none: 'Really make the change',
  },
  'image-pull-policy': {
    IfNotPresent: 'Pull only if the node lacks the image',
    Always: 'Ask the registry at every start',
    Never: 'Use only an image that the node has',
  },
  'load-restrictor': { LoadRestrictionsNone: 'Allow files outside the directory' },
  output: {
    wide: 'The table with more columns',
    yaml: 'Everything, as YAML',
    json: 'Everything, as JSON',
    name: 'Only the names',
    'jsonpath=': 'The fields that you choose',
    'custom-columns=': 'A table of the fields that you choose',
    table: 'A table',
    plaintext: 'Plain text',
    kyaml: 'YAML with braces and quoted strings',
    'jsonpath-as-json=': 'The fields that you choose, as JSON',
    'go-template=': 'The result of a Go template',
    'jsonpath-file=': 'The fields that a file chooses',
    'custom-columns-file=': 'A table whose columns a file chooses',
    'go-template-file=': 'The result of a Go template in a file',
  },
  'override-type': { merge: 'A JSON merge patch', strategic: 'A strategic merge patch', json: 'A JSON patch' },
  'preemption-policy': { PreemptLowerPriority: 'Evict pods of lower priority', Never: 'Wait for room' },
  profile: {
    general: 'Suits most debugging',
    baseline: 'Meets the baseline Pod Security Standard',
    restricted: 'Meets the restricted Pod Security Standard',
    netadmin: 'May configure the network',
    sysadmin: 'A privileged container',
    cpu: 'Where kubectl spends its time',
    heap: 'What kubectl keeps in memory',
  },
  protocol: { TCP: 'The default, which HTTP uses', UDP: 'Datagrams, which DNS uses', SCTP: 'Used in telecoms' },
  restart: {
    Never: 'Leave the container stopped',
    OnFailure: 'Restart the container if it fails',
    Always: 'Restart the container whenever it stops',
  },
  'session-affinity': { ClientIP: 'Keep each client on one pod', None: 'Spread connections over the pods' },
  'sort-by': { cpu: 'Most CPU first', memory: 'Most memory first', name: 'By name', kind: 'By kind' },
  type: {
    ClusterIP: 'An address inside the cluster',
    NodePort: 'Also a port on every node',
    LoadBalancer: 'Also an address outside the cluster',
    ExternalName: 'A DNS alias',
    merge: 'Replaces lists whole',
    json: 'A list of operations, such as add and remove',
    strategic: 'Merges lists by their keys. The default.',
  },
  types: { Warning: 'Events about problems', Normal: 'All other events' },
  validate: { strict: 'Fail on unknown fields', warn: 'Warn of unknown fields', ignore: 'Drop unknown fields' },
}

export function fixedValues({ name, help, type }: Pick<Flag, 'name' | 'help' | 'type'>): Candidate[] {
  if (type === 'bool') return described({ true: 'Turn it on', false: 'Turn it off' })
  const named = new Set(help.split(/[^\w-]+/))
  return described(meanings[name] ?? {}).filter(({ text }) => named.has(text.replace(/=$/, '')))
}

const folderFlags = /^(?:kustomize|destination|repository-cache)$|dir(?:ectory)?$/
const fileFlags =
  /file$|config$|^(?:cert|key|custom|kuberc|certificate-authority|client-.*|unix-socket|profile-output)$/

/** Returns undefined if the flag takes no file. */
export function fileValues({ name }: Flag): Choices | undefined {
  if (name === 'filename' || name === 'values') return { candidates: [], fileEndings: ['.yaml', '.yml', '.json'] }
  if (folderFlags.test(name)) return folders
  return fileFlags.test(name) ? anyFile : undefined
}
