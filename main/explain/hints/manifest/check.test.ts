import { describe, expect, test } from 'vitest'
import type { ManifestMistake } from '../../../../preload/contract/manifest-check.ts'
import { parseYamlDocuments } from '../../../api/machinery/codec/yaml.ts'
import { Random } from '../../../kernel/random.ts'
import { deploymentText, emptyCluster, fixed } from '../testing/editor-texts.ts'
import { checkManifest } from './check.ts'
import { documentsOf, manifestBytesMax } from './manifests.ts'
import { mistakesMax } from './mistake.ts'
import { limitedSearch } from './mistakes.ts'

const cluster = emptyCluster()
const check = (text: string, more: { syntaxOnly?: boolean; base?: string } = {}): ManifestMistake[] =>
  checkManifest(cluster, { text, namespace: 'default', ...more })
const lineOf = (text: string, offset: number): number => text.slice(0, offset).split('\n').length
/** Each mistake's line and marked text. A warning has a `?`. */
const marks = (text: string, more?: Parameters<typeof check>[1]): string[] =>
  check(text, more).map(
    ({ from, to, severity }) => `${lineOf(text, from)}${severity === 'warning' ? '?' : ''} ${text.slice(from, to)}`,
  )

const web = deploymentText()
const map = (rest: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n${rest}`
const pod = (rest: string): string =>
  `apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n  - name: a\n    image: nginx\n${rest}`
const asItem = (text: string): string => `- ${text.trimEnd().replaceAll('\n', '\n  ')}\n`
const list = (...items: string[]): string => `apiVersion: v1\nkind: List\nitems:\n${items.map(asItem).join('')}`
const nestedAliases = (depth: number): string =>
  Array.from({ length: depth }, (_, at) => `x${at}: &a${at} [${(at ? `*a${at - 1},` : 'a,').repeat(9)}]\n`).join('')
const json = (text: string): string => JSON.stringify(parseYamlDocuments(text)[0], null, '\t')

describe('one mistake, whose fix restores the manifest', () => {
  test.each<[string, string | RegExp, string, string]>([
    ['a field', 'imagePullPolicy', 'imagePulPolicy', '17 imagePulPolicy'],
    ['a field with children', 'containers', 'contaners', '14 contaners'],
    ['a kind', 'Deployment', 'Deploymnet', '2 Deploymnet'],
    ['an API version', 'apps/v1', 'v1', '1 v1'],
    ['the key apiVersion', 'apiVersion', 'apiversion', '1 apiversion'],
    ['no API version', 'apiVersion: apps/v1\n', '', '1 kind'],
    ['a quoted number', 'replicas: 2', 'replicas: "2"', '6 "2"'],
    ['a number as a word', 'replicas: 2', 'replicas: two', '6 two'],
    ['a quantity', '128Mi', '128MB', '21 128MB'],
    ['a line too far left', '  image:', ' image:', '16 image: nginx:1.27'],
    ['a line too far right', '  image:', '    image:', '16 image: nginx:1.27'],
    ['a block', /^ {2}(?= {6}(?:image|args|resources|env|-| ))/gm, '', '16 image: nginx:1.27'],
    ['the first line', 'apiVersion', '  apiVersion', '1 apiVersion: apps/v1'],
    ['a block that takes in its sibling', /^ {2}(?=selector| {2}matchLabels)/gm, '', '7 selector:'],
    ['a block too far right', /^(?= *(?:resources|limits|memory))/gm, '  ', '19 resources:'],
    ['a colon after a plain value', 'Policy:', 'Policy', '17 imagePullPolicy Always'],
    ['a dash', '- name: web', '  name: web', '15 name: web'],
    ['a dash too many', '  image:', '- image:', '16 - image: nginx:1.27'],
    ['a tab in the first line', 'apiVersion', '\tapiVersion', '1 \t'],
    ['a colon', 'replicas:', 'replicas', '6 replicas 2 # at least'],
    ['a space', 'replicas: ', 'replicas:', '6 replicas:2 # at least'],
    ['a space in braces', '{app: web}', '{app:web}', '8? app:web'],
    ['tabs', /(?<=^ *) {2}/gm, '\t', '4 \t'],
    ['no-break spaces', /(?<=^ *) /gm, '\u00a0', '4 \u00a0\u00a0'],
    ['typographic quotes', '"fast 0"', '“fast 0”', '24? “fast 0”'],
    ['a quote', '"fast 0"', '"fast 0', '24 "fast 0'],
    ['a quote in brackets', 'off;"]', 'off;]', '18 "daemon off;]'],
    ['a quote before a comma', '"-g",', '"-g,', '18 args: ["-g, "daemon off;"]'],
    ['a bracket', 'off;"]', 'off;"', '18 ["-g", "daemon off;"'],
    ['a brace', '{app: web}', '{app: web', '8 {app: web'],
    ['a code fence', /^(.*)$/s, '```yaml\n$1```\n', '1 ```yaml'],
  ])('%s', (_, pattern, replacement, mark) => {
    const text = web.replace(pattern, replacement)
    expect(marks(text)).toEqual([mark])
    expect(fixed(text, check(text)[0]!.fix!)).toBe(web)
  })
})

test.each<[string, string, string[]]>([
  ['an empty text', '', []],
  ['only comments', '# a\n---\n\n# b\n---\nnull\n', []],
  ['a byte order mark', `\ufeff${map('dta: {}')}`, ['5 dta']],
  ['documents after one that does not parse', `${map('data: {\n')}---\n${map('dta: {}\n')}`, ['5 {', '11 dta']],
  ['text after a separator', `${map('')}--- x\n`, ['5 --- x']],
  ['two objects without a separator', web + map(''), ['25 apiVersion']],
  ["a List's items", list(map('dta: {}'), pod('    tty: 1')), ['8 dta', '17 1']],
  ['layout in a List', list(map(''), web.replace('  image:', 'image:')), ['23 image: nginx:1.27']],
  ['JSON', json(map('dta: {a: "\\\\/"}\nimmutable: 1')).replace('"a"', '"\\u0061"'), ['7 "dta"', '10 1']],
  ['an escape that only JSON has', json(map('dta: {a: x}')).replace('x', '\\/\\ud83d\\ude00'), ['7 "dta"']],
  ['JSON without a comma', json(map('')).replace(',', ''), ['2 "apiVersion": "v1"']],
  ['JSON without a quote', json(map('')).replace('v1"', 'v1'), ['2 "v1,']],
  ['a stream of JSON', `${json(map(''))}\n${json(map('dta: {}'))}`, ['14 "dta"']],
  ['a merged typo', pod('    <<: &c {tyy: true}\n  - {name: b, image: a, <<: *c}'), ['9 tyy']],
  ['an alias', pod('    tty: &t true\n    workingDir: *t'), ['10 *t']],
  ['a merged value that is overridden', pod('    <<: {tty: 1}\n    tty: true'), []],
  ['an unknown anchor', pod('    tty: *t'), ['9 *t']],
  ['an anchor that contains itself', map('data: &d {a: *d}'), ['5 data: &d {a: *d}']],
  ['aliases that kubectl refuses to expand', map(nestedAliases(9)), ['1? apiVersion: v1']],
  ['aliases that expand too far to be checked', map(nestedAliases(4)), ['1? apiVersion: v1']],
  ['a namespace that kubectl takes for none', map('  namespace: no'), ['5? no']],
  ['a repeated key', pod('    tty: 1\n    tty: true'), ['10? tty']],
  ['two items as one', pod('    name: b\n    image: b'), ['9? name']],
  ['a quote in braces', pod("    ports: [{name: 'http, containerPort: 80}]"), ["9 'http, containerPort: 80}]"]],
  [
    'a typo beside an invalid value',
    web.replace('replicas: 2', 'replicas: -1').replace('args', 'arsg'),
    ['6 -1', '18 arsg'],
  ],
  ['what kubectl replaces', map('  annotations: [a]\n  resourceVersion: 5'), ['5? annotations', '6? 5']],
  ['nulls', pod('    tty:\n    nothing: null\n    env: ~'), ['10? nothing']],
  ['1.0 for an integer', web.replace('replicas: 2', 'replicas: 1.0'), []],
  ['too large a number', web.replace('replicas: 2', 'replicas: 9999999999'), ['6 9999999999']],
  ['a kind that is not a name', map('').replace('ConfigMap', '5'), ['2 5']],
  ['a kind far inside', pod('    kind: Pod\n    tty: true').replace('kind: Pod\n', ''), ['8 kind']],
  ['a status', `${web}status: {replicas: 1}`, []],
  ['a template', map('data:\n  a: {{ .Values.a }}'), ['6 a: {{ .Values.a }}']],
  ['infinity', map('data:\n  a: .inf'), ['6 a: .inf']],
  ['a quote that a later one closes', map('data:\n  a: "x\n  b: y"'), ['6? "x']],
  ['a block scalar', map('data:\n  a: |\n    "x [\n    \t“y”\nbinaryData: {'), ['9 {']],
  [
    'mistakes before and behind syntax errors',
    web.replace('replicas', 'replica').replace('web}', 'web').replace('  args', ' args').replace('"fast 0"', '5'),
    ['6 replica', '8 {app: web', '18 args: ["-g", "daemon off;"]', '24 5'],
  ],
])('%s', (_, text, expected) => expect(marks(text)).toEqual(expected))

const policy = (selector: string): string =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: a}\nspec:\n  podSelector:${selector}\n  policyTypes: [Ingress]\n`
const operator = (word: string): string => policy(` {matchExpressions: [{key: a, operator: ${word}, values: [b]}]}`)
const service = (address: string): string =>
  `apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec:\n  clusterIP: ${address}\n  ports: [{port: 80}]\n`
const preference = (...lines: string[]): string =>
  pod(
    `  affinity:\n    podAntiAffinity:\n      preferredDuringSchedulingIgnoredDuringExecution:\n      - ${lines.join('\n        ')}\n`,
  )
const term = ['labelSelector:', '  matchLabels: {a: b}', 'topologyKey: zone']
const claims = (indent: number): string =>
  web.replace('Deployment', 'StatefulSet') +
  'volumeClaimTemplates:\n- metadata:\n    name: data\n  spec:\n    accessModes: [ReadWriteOnce]\n    resources:\n      requests:\n        storage: 1Gi\n'.replace(
    /^(?=.)/gm,
    ' '.repeat(indent),
  )

test.each<[string, string, string]>([
  ['labels', policy('\n    app: a\n    name: b'), policy('\n    matchLabels:\n      app: a\n      name: b')],
  ['labels in braces', policy(' {app: a, b: "c"}'), policy(' {matchLabels: {app: a, b: "c"}}')],
  [
    "a Deployment's labels",
    web.replace('matchLabels: {app: web}', 'app: web'),
    web.replace(' {app: web}', '\n      app: web'),
  ],
  [
    'fields that start a list item',
    preference(...term, 'weight: 1'),
    preference('podAffinityTerm:', ...term.map((line) => `  ${line}`), 'weight: 1'),
  ],
  ['a word without its capital', service('none'), service('None')],
  ['an operator', operator('notin'), operator('NotIn')],
  ...[6, 8, 12].map((indent): [string, string, string] => [`a block at ${indent} spaces`, claims(indent), claims(2)]),
])('one fix repairs %s', (_, text, repaired) => {
  expect(check(text).map(({ fix }) => fix && fixed(text, fix))).toEqual([repaired])
  expect(check(repaired)).toEqual([])
})

test('a block with a mistake of its own moves out to its place, unless it would take in what follows', () => {
  const faulty = (indent: number): string => claims(indent).replace('1Gi', '1GB')
  const [move, quantity] = check(faulty(6))
  expect([fixed(faulty(6), move!.fix!), quantity?.type]).toEqual([faulty(2), 'wrong-type'])
  expect(check(`${faulty(6)}      hostname: a\n`).map(({ fix }) => fix)).toEqual([undefined])
})

test('no fix repeats a key, or moves a field that is in its place', () => {
  const texts = [policy('\n    app: a\n    matchLabels: {b: c}'), preference(...term.toSpliced(2, 0, 'weight: 1'))]
  expect(texts.map((text) => check(text).map(({ fix }) => fix))).toEqual([[undefined], [undefined]])
})

test('wording of selectors and long paths', () => {
  const texts = [
    policy('\n    app: a'),
    policy('\n    app: [a]'),
    service('none'),
    service('nothing'),
    operator('Equals'),
    preference('weight: 1', ...term),
    preference('weight: 1', 'podAffinityTerm:', '  labelSelector: {}'),
    claims(6),
  ]
  expect(texts.flatMap((text) => check(text).map((mistake) => mistake.text))).toMatchInlineSnapshot(`
    [
      "\`spec.podSelector\` has no field \`app\`. Put it under \`matchLabels\`.",
      "\`spec.podSelector\` has no field \`app\`. Its fields are \`matchLabels\` and \`matchExpressions\`.",
      "\`spec.clusterIP\` cannot be \`none\`. Did you mean \`None\`?",
      "\`spec.clusterIP\` cannot be \`nothing\`. It must be a valid IP address.",
      "\`spec.podSelector.matchExpressions[0].operator\` cannot be \`Equals\`. It must be \`DoesNotExist\`, \`Exists\`, \`In\` or \`NotIn\`.",
      "\`preferredDuringSchedulingIgnoredDuringExecution[0]\` has no field \`labelSelector\`. Put it under \`podAffinityTerm\`.",
      "\`podAffinityTerm.topologyKey\` is required. Add it.",
      "\`volumeClaimTemplates\` is indented by 6 spaces. Indent it by 2 spaces in total, and move the 7 lines below it by the same amount.",
    ]
  `)
})

test('a password that reads as an alias is not repeated', () => {
  const mistakes = check(map('stringData:\n  password: *hunter2').replace('ConfigMap', 'Secret'))
  expect(mistakes.map(({ text }) => text.includes('hunter2'))).toEqual([false])
})

test('fields that lack one parent are one mistake', () => {
  const text = web.replace('    spec:\n', '').replace(/^ {6}containers:.*/ms, '    containers: []\n    volumes: []\n')
  expect(check(text).filter(({ type }) => type === 'unknown-field')).toHaveLength(1)
})

test('a long document has its mistakes on their own lines', () => {
  const long = deploymentText('web', 500)
  expect(marks(long.replace('"fast 5"', '"fast 5'))).toEqual(['34 "fast 5'])
  expect(marks(long.replace('  value: "fast 400"', ' value: "fast 400"'))).toEqual(['824 value: "fast 400"'])
})

test('a very long document uses up the searches for layout sooner', () => {
  const searchesIn = (variables: number): number => {
    const [document] = documentsOf(cluster, '-', deploymentText('web', variables).replace('  image:', ' image:'))
    const search = limitedSearch()
    return Array.from({ length: 12 }, () => search(document!, 15)).filter(Boolean).length
  }
  expect([searchesIn(1), searchesIn(5_000)]).toEqual([10, 2])
})

test('a kind is checked against the definition in front of it', () => {
  const definition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: pets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Pet, plural: pets}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          age: {type: integer}
          port: {x-kubernetes-int-or-string: true}
          free: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {a: {type: string}}}
          inner: {type: object, x-kubernetes-embedded-resource: true, properties: {spec: {type: string}}}
          status: {type: object, properties: {a: {type: string}}}
---
`
  const pet = (rest: string): string =>
    `${definition}apiVersion: example.com/v1\nkind: Pet\nmetadata: {name: a}\n${rest}`
  expect(marks(pet('port: http\nfree: {b: 1}\ninner: {apiVersion: v1, kind: A, metadata: {name: a}}'))).toEqual([])
  expect(marks(pet('aeg: 1\nfree: {a: 1}\nstatus: {a: 2}'))).toEqual(['26 aeg', '27 1', '28? 2'])
  expect(marks(definition.replace('age: {type: integer}', 'age: {type: array, items: {type: 5}}'))).toEqual(['17 5'])
  expect(marks(pet('on: 1').replace(' age:', ' "on":'))).toEqual(['26 on'])
  expect(marks(pet('').slice(definition.length))).toEqual(['2 Pet'])
})

test("fields follow the cluster's release", () => {
  const text = pod('  workloadRef: {name: a, podGroup: b}')
  const unknown = (release: '1.35' | '1.36'): ManifestMistake[] =>
    checkManifest(emptyCluster(release), { text, namespace: 'default' }).filter(({ type }) => type === 'unknown-field')
  expect([unknown('1.35').length, unknown('1.36').length]).toEqual([0, 1])
})

test('syntaxOnly finds only what is not YAML', () => {
  const valid = [
    'a: .inf',
    '- {{ a }}',
    '--- |\n a\n--- b',
    '%YAML 1.2\n---\na: 1',
    'a: 1\na: “b”',
    map('dta: 1'),
    '---a: 1',
  ]
  expect(valid.flatMap((text) => marks(text, { syntaxOnly: true }))).toEqual([])
  expect(marks('a: "b\nc: 1\n---\nd:\n\te: 1\n', { syntaxOnly: true })).toEqual(['1 "b', '5 \t'])
})

test('the limits', () => {
  expect(check(map(`data:\n${Array.from({ length: 99 }, (_, at) => `  a${at}: 1\n`).join('')}`))).toHaveLength(
    mistakesMax,
  )
  expect(marks(`a: [\n${'#'.repeat(manifestBytesMax)}`)).toEqual(['1? a: ['])
})

test('wording', () => {
  const sentences = ['three', 'many', '1.5', 'yes', '[1]'].map(
    (value) => check(web.replace('replicas: 2', `replicas: ${value}`))[0]?.text,
  )
  expect(sentences).toMatchInlineSnapshot(`
    [
      "\`spec.replicas\` must be a whole number, but \`three\` is text. Write \`3\`.",
      "\`spec.replicas\` must be a whole number, but \`many\` is text. Write only digits, without a unit.",
      "\`spec.replicas\` must be a whole number, but \`1.5\` has a fraction. Round it.",
      "\`spec.replicas\` must be a whole number, but YAML reads \`yes\` as \`true\`. Write a number.",
      "\`spec.replicas\` must be a whole number, not a list. Give it a single value.",
    ]
  `)
})

test('in a damaged manifest, each range is in one line, and each fix removes its mistake', () => {
  const random = new Random(Number(process.env['EDITOR_SEED'] ?? 1))
  const anywhere = (line: string, change: (at: number) => string): string => change(random.below(line.length))
  const damages: ((line: string) => string)[] = [
    (line) => ' '.repeat(1 + random.below(4)) + line,
    (line) => line.replace(new RegExp(`^ {1,${1 + random.below(4)}}`), ''),
    (line) => line.replace(/^ +/, '\t'),
    (line) => line.replace(random.pick(['- ', ':', /(?<=:) /, /["\]}]$/, '"']), ''),
    (line) =>
      line.replace(/: .*/, `: ${random.pick(['5', '"5"', 'yes', 'ten', '1GB', '“a”', '[a', 'a: b', '*a', '{}'])}`),
    (line) => anywhere(line, (at) => line.slice(0, at) + line.slice(at + 1)),
    (line) => anywhere(line, (at) => line.slice(0, at) + random.pick([...'"\'[{:#-x\u00a0\t\\']) + line.slice(at)),
    () => '',
  ]
  const texts = [deploymentText('web', 3), list(map('data:\n  a: |\n    b\n    c'), pod('')), json(pod(''))]
  let fixes = 0
  for (let round = 0; round < Number(process.env['EDITOR_COUNT'] ?? 120); round++) {
    const lines = random.pick(texts).split('\n')
    for (let left = 1 + random.below(2); left > 0; left--) {
      const at = random.below(lines.length - 1)
      lines[at] = random.pick(damages)(lines[at] || ' ')
    }
    const text = lines.join('\n')
    for (const { from, to, fix, text: sentence } of check(text)) {
      expect(text.slice(from, to), text).toMatch(/^.+$/)
      expect(sentence).toMatch(/^[A-Z`].*[.?]$/)
      if (!fix) continue
      fixes++
      const after = fixed(text, fix)
      const isSame = (each: ManifestMistake): boolean =>
        each.text === sentence && lineOf(after, each.from) === lineOf(text, from)
      expect.soft(check(after).filter(isSame), text).toEqual([])
    }
  }
  expect(fixes).toBeGreaterThan(50)
}, 60_000)
