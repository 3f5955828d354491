import { describe, expect, test } from 'vitest'
import { lineAnatomy } from './line.ts'
import type { ShellNames } from './words.ts'

const aliases = new Map(Object.entries({ kg: 'kubectl get', kgp: 'kg pods', ls: 'ls -l', both: 'ls; rm x' }))
const variables = new Map(Object.entries({ do: '--dry-run=client -o yaml', NS: 'shop', TOKEN: 'hunter2-hunter2' }))
const names: ShellNames = {
  alias: (name) => aliases.get(name),
  variable: (name) => variables.get(name),
  isFunction: (name) => name === 'deploy',
  program: (name) => (name === 'k' ? 'kubectl' : name.includes('/') ? null : name === 'stern' ? undefined : name),
}
const explain = (text: string, earlier = '') => lineAnatomy(earlier, text, names, (each) => each)
const shown = (text: string) => explain(text).parts.map((part) => part.text ?? part.words.join(' '))
const problems = (text: string) => explain(text).parts.flatMap(({ problem }) => problem ?? [])
const manifest = 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: hunter2-hunter2}\n'

describe('parts', () => {
  test.each([
    ['k get pods -n shop -o wide', ['k', 'get', 'pods', '-n shop', '-o wide']],
    ['sudo -u root kubectl get po', ['sudo', '-u root', 'kubectl', 'get', 'po']],
    ['kgp -A', ['kgp', 'kg', 'kubectl', 'get', 'pods', '-A']],
    ['k run a --image=b $do', ['k', 'run', 'a', '--image=b', '--dry-run=client', '-o yaml']],
    [
      "k get po | grep -iA3 'a b' >out 2>&1 && ls",
      ['k', 'get', 'po', '|', 'grep', '-iA3', "'a b'", '>out', '2>&1', '&&', 'ls', 'ls', '-l'],
    ],
    ['k get \\\n  pods # all\npwd', ['k', 'get', 'pods', '# …', 'pwd']],
    ['k exec web -- ls -l /', ['k', 'exec', 'web', '-- ls -l /']],
    ['A=1 helm list', ['A=1', 'helm', 'list']],
    ['k logs $(k get po | head -1)', ['k', 'logs', '$(k get po | head -1)', 'k', 'get', 'po', '|', 'head', '-1']],
    ['for n in a b; do echo $n; done', ['for n in a b', ';', 'do', 'echo', '$n', ';', 'done']],
    [`k apply -f - <<EOF\n${manifest}EOF`, ['k', 'apply', '-f -', '<<EOF', '4 lines', 'EOF']],
  ])('%j', (line, expected) => expect(shown(line)).toEqual(expected))

  test('each part knows its place, also after the earlier lines of a command', () => {
    const places = explain('-n shop', 'k get po \\\n').parts.map(({ start, end }) => [start, end])
    expect(places).toEqual([
      [-11, -10],
      [-9, -6],
      [-5, -3],
      [0, 7],
    ])
  })

  test.each([
    ['k get po --wide', ['not a flag of kubectl get']],
    ['k get po -n', ['needs a value']],
    ['k gte po', ['not a built-in command of kubectl']],
    ['k create deployment web', ['required, but missing']],
    ['k scale deploy web --replicas=three', ['needs a value of type int']],
    ['k scale deploy web --replicas=$N', []],
    ['k get certificates', []],
    ['k create deployment --help', []],
    ['k create deployment web $(cat flags)', []],
    ['grep --nonsense a', ['not an option of grep']],
    ['stern web', [expect.stringContaining('kubectl logs')]],
    ['./script.sh -x; sudo !!', []],
  ])('%j has the problems %j', (line, expected) => expect(problems(line)).toEqual(expected))
})

test('an operand is named only while its place is certain', () => {
  const helpOf = (line: string) => explain(line).parts.at(-1)?.help
  expect(helpOf('grep -i a')).toContain('pattern')
  expect(helpOf('grep a b')).toContain('file')
  expect(helpOf('grep -e a b')).not.toContain('pattern')
})

test.each([
  ['k get po -o wide', 'Print the table with more columns'],
  ['k get po -oyaml', 'Print everything, as YAML'],
  ['k get po -o wid', expect.stringContaining('custom-columns')],
  ['k run a --image=b --restart=Never', expect.stringMatching(/\. With Never: leave the container stopped$/)],
  ["k get po -o jsonpath='{.items[0'", 'Print the fields that you choose'],
  [
    `k get no -o jsonpath='{.items[*].status.conditions[?(@.type=="Ready")].status}'`,
    'Print the fields that you choose: items → every item → status → conditions → the items whose type is "Ready" → status',
  ],
  [
    `k get po -o jsonpath='{range .items[*]}{.kind}{" "}{.spec.containers[0].name}{end}'`,
    expect.stringContaining('every item, and for each (kind, then spec → containers → the first item → name)'),
  ],
])('%s says what its value does', (line, help) => expect(explain(line).parts.at(-1)?.help).toEqual(help))

describe('effects', () => {
  const kinds = (line: string) => explain(line).effects.map(({ kind }) => kind)

  test.each([
    'k get po -n $NS -o json | jq . | sort | uniq -c 2>/dev/null',
    'kgp',
    'k run a --image=b $do',
    'k delete po a --dry-run=server',
    'k delete --help',
    'watch -n1 kubectl get po',
    'ssh worker-1 systemctl status kubelet',
    "sed 's/a/b/' file",
    'helm template x ./chart',
    'kubens -c',
  ])('%j only reads', (line) => expect(kinds(line)).toEqual(['reads']))

  test.each([
    ['k delete po a b -n shop', ['Pod `a`', 'Pod `b`', '`shop`']],
    ['k delete po a --dry-run=none', ['Pod `a`']],
    ['k delete pods --all -A', ['all pods', 'all namespaces']],
    ['k delete pods -l app=web', ['`app=web`']],
    ['k create deploy web --image=nginx', ['Deployment `web`']],
    ['k set image deploy/web nginx=nginx:1', ['`deploy/web`']],
    ['k drain worker-1', ['Node `worker-1`']],
    ['k run a --image=b $do > pod.yaml', ['`pod.yaml`']],
    ['do=; k run a --image=b $do', ['Pod `a`']],
    ['echo "$(k delete ns shop)"', ['Namespace `shop`']],
    ['alias d="kubectl delete"\nd po a', ['Pod `a`']],
    [`cat <<EOF | k apply -f -\n${manifest}EOF`, ['Secret `db`']],
    ['sudo rm -rf /tmp/a', ['`/tmp/a`']],
    ['sed -i s/a/b/ file', []],
    ['kubens shop', ['kubeconfig']],
  ])('%j changes %j', (line, named) => {
    expect(new Set(kinds(line))).toEqual(new Set(['changes']))
    for (const name of named) expect(JSON.stringify(explain(line).effects)).toContain(name)
  })

  test.each([
    'k exec web -- ls',
    'k $VERB pods',
    'k neat',
    './script.sh',
    'deploy now',
    'both',
    'curl http://web',
    "watch 'k get po; rm a'",
    'ssh worker-1 ls "$NS; rm a"',
    'find . -delete',
    'sort $FLAGS a',
    "sed 'w out' file",
    'bash -c "rm a"',
  ])('%j is not guessed', (line) => expect(kinds(line)).toEqual(['unknown']))
})

test.each([
  'k create secret generic db --from-literal=password=hunter2-hunter2',
  'k get po --token hunter2-hunter2',
  'k get po --token=$TOKEN',
  'PASSWORD=hunter2-hunter2 psql',
  'curl -u admin:hunter2-hunter2 http://web',
  `k apply -f - <<EOF\n${manifest}EOF`,
])('%j does not repeat its secret', (line) => expect(JSON.stringify(explain(line))).not.toContain('hunter2'))

test.each([
  'k get po -l "app',
  'k get po |',
  'k get po \\',
  'k apply -f - <<EOF\nkind: Pod',
  'k get po )',
  'k delete po a --wide',
])('%j is explained with a remark', (line) => {
  expect(explain(line).remark).toBeDefined()
  expect(shown(line)[0]).toBe('k')
})

test('every beginning of a line can be explained, and a huge line is bounded', () => {
  const line = `f() { case $1 in a) ((i++));; esac; }; if [[ -f \`ls\` ]]; then k apply -f <(cat <<'E'\n${manifest}E\n); fi &`
  for (let length = 0; length <= line.length; length++)
    for (const { start, end } of explain(line.slice(0, length)).parts) expect(start).toBeLessThanOrEqual(end)
  expect(explain(`k delete po ${'a '.repeat(5_000)}`).parts.length).toBeLessThanOrEqual(400)
  expect(explain(`grep ${'a '.repeat(1_000)}`).parts).toHaveLength(400)
})

test.each([
  ['many words', `echo ${'a '.repeat(40_000)}`],
  ['many wrappers', `${'sudo '.repeat(1_000)}ls`],
  ['deep nesting', `echo ${'$('.repeat(3_000)}`],
  ['a run of dashes', `uniq ${'-'.repeat(80)} a b`],
  ['a dry run that a variable decides', 'k delete po a --dry-run=$MODE'],
])('the effect of a line with %s is not known', (_, line) =>
  expect(explain(line).effects.map(({ kind }) => kind)).toEqual(['unknown']),
)
