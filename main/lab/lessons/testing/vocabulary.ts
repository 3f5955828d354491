/**
 * Finds the terms and commands in a lesson's Markdown. A page introduces a term by printing it in bold. It introduces a
 * command or a shell operator in the same way, or by naming it as code in a sentence, apart from a command line.
 */

/** Words in CamelCase, such as ReplicaSet, are terms without being listed. */
const terms = `cluster, node, control plane, worker, pod, container, image, tag, registry, Deployment, replica, Service,
  endpoint, namespace, label, selector, annotation, object, manifest, YAML, JSON, component, API server, etcd, scheduler,
  controller, controller manager, kubelet, kube-proxy, container runtime, containerd, load balancer, port,
  IP address, cluster IP, node port, rollout, rollback, revision, pod template, desired state, event, log, flag, verb,
  terminal, prompt, directory, environment variable, static pod, taint, toleration, sandbox, heartbeat, evicted, Secret,
  volume, Job, Ingress, Gateway, DNS, probe, quota, limit, claim, kernel, socket, CRI, TLS, gRPC, HTTPS, RBAC, kubeadm,
  iptables, metrics, exit code, story, API`.split(/,\s+/)

/** Programs whose first word is a command of its own. */
const withVerbs = ['kubectl', 'crictl']
/** Recognised in a sentence. In a block or a button, any first word is a program. */
const program = /^(\w+ctl|curl|wget|ssh|docker|iptables-save|ls|cat|mv|echo|touch|nano|sed|grep) /
const code = /```(\w*)\n([^]*?)```(?:\{\{.*?\}\})?|`([^`]+)`(\{\{exec\}\})?/g
const operators = /(?<=^| )[|>](?= |$)|\$\(/g

function termsIn(prose: string): string[] {
  const text = prose.replace(/\s+/g, ' ')
  const listed = terms.filter((term) => new RegExp(`\\b${term}(e?s)?\\b`, /^[A-Z]/.test(term) ? '' : 'i').test(text))
  const names = text.match(/\b[A-Z][a-z]+(?:[A-Z][a-z]*)+\b/g) ?? []
  return [...listed, ...names.map((name) => name.replace(/(?<!s)s$/, ''))]
}

function commandsIn(line: string): string[] {
  const bare = line.replace(/ -n \S+/g, '').replace(/^\w+=|'\{.*'/g, '')
  const words = bare.split(/ \| | -- |\$\(|(?<=^ssh \S+) '?/).flatMap((command) => {
    const [name = '', verb = ''] = command.trim().split(' ')
    return withVerbs.includes(name) ? [name, verb] : [name]
  })
  return [...words.filter((word) => /^[a-z]/.test(word)), ...(bare.match(operators) ?? [])]
}

export interface Vocabulary {
  readonly used: readonly string[]
  readonly introduced: readonly string[]
}

/** Commands are in backticks, so that the term "label" and the command `label` differ. */
export function vocabularyOf(markdown: string): Vocabulary {
  const text = markdown.split('## Documentation')[0]!
  const prose = text.replace(code, ' ')
  const bold = [...prose.matchAll(/\*\*([^*]+)\*\*/g)].map(([, words]) => words!)
  const lines: string[] = []
  const named = bold.filter((word) => !terms.includes(word))
  for (const [, language, block, span = '', isButton] of text.matchAll(code)) {
    const isForm = / [A-Z]{3,}\b/.test(span) && !span.startsWith('kubectl')
    if (block) lines.push(...(language === 'yaml' ? [] : block.trim().split('\n')))
    else if (isButton || (program.test(span) && span.split(' ').length > 2 && !isForm)) lines.push(span)
    else named.push(...span.split(' '), ...(span.match(operators) ?? []))
  }
  const quoted = (word: string): string => `\`${word}\``
  return {
    used: [...termsIn(prose), ...lines.flatMap(commandsIn).map(quoted)],
    introduced: [...bold.flatMap(termsIn), ...named.map(quoted)],
  }
}
