/** The values of flags that need no cluster: fixed words, and files. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import type { Candidate, Choices } from '../../../api/machinery/flags/candidate.ts'
import type { Flag } from '../../../api/machinery/flags/flag.ts'
import { anyFile, described, folders } from './choices.ts'

/** By flag name, the commonest first. Commands give one name different values, so each flag's help picks its own. */
const meanings: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  cascade: {
    background: 'delete the object now, and its dependents afterwards',
    foreground: 'delete the dependents first',
    orphan: 'leave the dependents in place',
  },
  'dry-run': {
    client: 'build the objects without sending them',
    server: 'let the API server check them, but store nothing',
    none: 'really make the change',
  },
  'image-pull-policy': {
    IfNotPresent: 'pull only if the node lacks the image',
    Always: 'ask the registry at every start',
    Never: 'use only an image that the node has',
  },
  'load-restrictor': { LoadRestrictionsNone: 'allow files outside the directory' },
  output: {
    wide: 'the table with more columns',
    yaml: 'everything, as YAML',
    json: 'everything, as JSON',
    name: 'only the names',
    'jsonpath=': 'the fields that you choose',
    'custom-columns=': 'a table of the fields that you choose',
    table: 'a table',
    plaintext: 'plain text',
    kyaml: 'YAML with braces and quoted strings',
    'jsonpath-as-json=': 'the fields that you choose, as JSON',
    'go-template=': 'the result of a Go template',
    'jsonpath-file=': 'the fields that a file chooses',
    'custom-columns-file=': 'a table whose columns a file chooses',
    'go-template-file=': 'the result of a Go template in a file',
  },
  'override-type': { merge: 'a JSON merge patch', strategic: 'a strategic merge patch', json: 'a JSON patch' },
  'preemption-policy': { PreemptLowerPriority: 'evict pods of lower priority', Never: 'wait for room' },
  profile: {
    general: 'suits most debugging',
    baseline: 'meets the baseline Pod Security Standard',
    restricted: 'meets the restricted Pod Security Standard',
    netadmin: 'may configure the network',
    sysadmin: 'a privileged container',
    cpu: 'where kubectl spends its time',
    heap: 'what kubectl keeps in memory',
  },
  protocol: { TCP: 'the default, which HTTP uses', UDP: 'datagrams, which DNS uses', SCTP: 'used in telecoms' },
  restart: {
    Never: 'leave the container stopped',
    OnFailure: 'restart the container if it fails',
    Always: 'restart the container whenever it stops',
  },
  'session-affinity': { ClientIP: 'keep each client on one pod', None: 'spread connections over the pods' },
  'sort-by': { cpu: 'most CPU first', memory: 'most memory first', name: 'by name', kind: 'by kind' },
  type: {
    ClusterIP: 'an address inside the cluster',
    NodePort: 'also a port on every node',
    LoadBalancer: 'also an address outside the cluster',
    ExternalName: 'a DNS alias',
    merge: 'replaces lists whole',
    json: 'a list of operations, such as add and remove',
    strategic: 'merges lists by their keys, and is the default',
  },
  types: { Warning: 'events about problems', Normal: 'all other events' },
  validate: { strict: 'fail on unknown fields', warn: 'warn of unknown fields', ignore: 'drop unknown fields' },
}

/** A clause for each fixed word of a flag. */
export function valueMeanings({ name, help }: Pick<Flag, 'name' | 'help'>): Map<string, string> {
  const named = new Set(help.split(/[^\w-]+/))
  return new Map(Object.entries(meanings[name] ?? {}).filter(([word]) => named.has(word.replace(/=$/, ''))))
}

export function fixedValues(flag: Pick<Flag, 'name' | 'help' | 'type'>): Candidate[] {
  if (flag.type === 'bool') return described({ true: 'Turn it on', false: 'Turn it off' })
  return described(
    Object.fromEntries(Array.from(valueMeanings(flag), ([word, meaning]) => [word, capitalized(meaning)])),
  )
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
